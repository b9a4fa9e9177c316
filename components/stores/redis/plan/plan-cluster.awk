# Prints the next step towards the declared cluster. It is stateless: it decides only by its input, so whoever carries
# out the steps can be stopped and started at any point. It never assigns a slot that a node holds to another one, and
# never has nodes forget a node that may come back. placement.awk has the functions that decide which node replicates which.
#
# Variables: masters, replicas (of each master), port, bus (its port, if not the default); lost: 1 if masters that do not answer will never come back.
# Input:   `-` stands for a value that is not available.
#          node HOST IP MACHINE STATE LINK DOWN OFFSET KEYS
#                                             one line per node, numbered from 0; MACHINE is ZONE/NAME, or NAME if the
#                                             zone is not known; of a replica, LINK to its master (up or down), DOWN for
#                                             so many seconds, and the OFFSET that it has received; KEYS is `-` if it has none
#          view LINE-OF-CLUSTER-NODES         a line of CLUSTER NODES from the preceding node
# Output:  refuse REASON | wait REASON | done | fix IP:PORT | rebalance IP:PORT | promote NUMBER |
#          run NUMBER COMMAND (one or more lines)

$1 == "node" {
  n = nodes++
  host[n] = $2; ip[n] = $3; machine[n] = $4; state[n] = $5; link[n] = $6; down[n] = $7; offset[n] = $8; keys[n] = $9
  zone[n] = $4; sub(/\/?[^\/]*$/, "", zone[n])
  declared[$2] = 1
}

$1 == "view" {
  n = nodes - 1; id = $2; flags = $4
  # Redis removes a handshake that does not complete.
  if (flags ~ /handshake/) next
  split($3, at, ",")
  seen_ip[n, id] = at[1]; sub(/:[0-9]*(@[0-9]*)?$/, "", seen_ip[n, id])
  seen_host[n, id] = at[2]
  seen_master[n, id] = $5
  for (i = 10; i <= NF; i++) {
    if ($i ~ /^\[/) moving = 1
    else seen_slots[n, id] = seen_slots[n, id] " " $i
  }
  if (flags ~ /myself/) {
    self[n] = id; number[id] = n
    slots[n] = seen_slots[n, id]; master[n] = $5
  }
  else {
    acquainted = 1; meets[n]
    unreachable[n, id] = (flags ~ /fail|noaddr/ || $9 == "disconnected")
  }
  sees[n, id] = 1; ids[id] = 1
}

END {
  if (masters * (1 + replicas) != nodes) finish("refuse " masters " masters with " replicas " replicas each are not " nodes " nodes")
  if (lost) { replace_lost(); exit }
  await_answers()
  claim_slots()
  # Assign slots before the nodes meet: otherwise they take five seconds longer to become available.
  if (!acquainted && !claimed) { choose_masters(); assign_slots() }
  forget_gone()
  meet()
  await_agreement()
  choose_masters()
  assign_slots()
  if (moving) finish("fix " ip[0] ":" port)
  spread_masters()
  place_replicas()
  rebalance()
  await_health()
  print "done"
}

function finish(text) { if (!planned) print text; exit }

# Exits if any step was printed.
function finish_planned() { if (planned) exit }

function run(n, command) { print "run " n " " command; planned = 1 }

# Waits for every node: a node that does not answer proves nothing.
function await_answers(  n) {
  for (n = 0; n < nodes; n++) {
    if (ip[n] == "-" || machine[n] == "-" || state[n] == "-" || self[n] == "") finish("wait " host[n] " does not answer")
  }
}

# Finds the holder of each slot from each node's view of itself.
function claim_slots(  n, i, count, ranges, ends, slot) {
  for (n = 0; n < nodes; n++) {
    held[n] = 0
    count = split(slots[n], ranges, " ")
    for (i = 1; i <= count; i++) {
      if (split(ranges[i], ends, "-") == 1) ends[2] = ends[1]
      for (slot = ends[1] + 0; slot <= ends[2] + 0; slot++) {
        if (slot in holder && !sees[n, self[holder[slot]]]) {
          finish("refuse " host[holder[slot]] " and " host[n] " both hold slot " slot " and do not know each other: as one cluster, one " \
            "of them would lose its data. Decide which, and empty the other with FLUSHALL and CLUSTER RESET HARD")
        }
        holder[slot] = n; held[n]++; claimed = 1
      }
    }
  }
}

# A pod that lost its volume comes back with a new node id: the old node will never return.
function forget_gone(  id, n, name, has_slots, successor) {
  for (id in ids) {
    if (id in number) continue
    name = ""; has_slots = 0; successor = -1
    for (n = 0; n < nodes; n++) if (sees[n, id]) {
      if (!unreachable[n, id]) finish("wait a node " id " (" seen_host[n, id] ", " seen_ip[n, id] ") belongs to the cluster but is not one of its pods")
      if (master[n] == id) successor = newer(n, successor)
      if (seen_host[n, id] != "") name = seen_host[n, id]
      if (seen_slots[n, id] != "") has_slots = 1
    }
    if (has_slots && !(name in declared)) {
      finish("refuse the node " id " (" name ") holds slots, does not answer and is not a declared pod. Bring it back, or, if its data may be " \
        "lost, let every node forget it with CLUSTER FORGET " id)
    }
    if (successor >= 0) take_over(successor, id, name)
    for (n = 0; n < nodes; n++) if (sees[n, id]) run(n, "cluster forget " id)
  }
  finish_planned()
}

# Replicas elect a successor of their master within seconds. They cannot if a majority of the masters is gone, or if they
# have been without their master for a minute. A replica that was restarted since then reports -1 seconds.
function take_over(n, id, name) {
  if (!(name in declared) || down[n] !~ /^-?[0-9]+$/ || (down[n] >= 0 && down[n] < 30)) {
    finish("wait " host[n] " has not taken over from its master " id " (" name "), which is gone")
  }
  run(n, "cluster failover takeover")
  exit
}

# Of two replicas, the one with the newest data of their master; -1 stands for none. A replica without keys has not been
# given any yet: its offset is one of another master.
function newer(a, b) {
  if (b < 0 || (keys[a] != "-") != (keys[b] != "-")) return b < 0 || keys[a] != "-" ? a : b
  return offset[a] + 0 > offset[b] + 0 ? a : b
}

# Without a majority of the masters there is no election. Has the newest replica of each lost master take over.
function replace_lost(  id, n, m, successor) {
  for (id in ids) {
    successor = -1
    for (n = 0; n < nodes; n++) if (sees[n, id]) {
      if (id in number || !unreachable[n, id] || seen_slots[n, id] == "") break
      if (master[n] == id) successor = newer(n, successor)
    }
    if (n == nodes && successor >= 0) run(successor, "cluster failover takeover")
  }
  if (!planned) print "refuse no master is lost that has a replica"
}

function meet(  n, m) {
  for (n = 0; n < nodes; n++) for (m = n + 1; m < nodes; m++) {
    # A node that was reset knows nobody, and is known.
    if (!reaches(n, m) || !(m in meets)) run(n, "cluster meet " ip[m] " " port (bus ? " " bus : ""))
  }
  finish_planned()
}

function reaches(n, m,  id) {
  id = self[m]
  return sees[n, id] && !unreachable[n, id] && seen_ip[n, id] == ip[m]
}

function await_agreement(  n, m, id, what) {
  for (n = 0; n < nodes; n++) for (m = 0; m < nodes; m++) if (n != m) {
    id = self[m]
    what = ""
    if (!sees[n, id]) what = "does not know"
    else if (unreachable[n, id]) what = "does not reach"
    else if (seen_ip[n, id] != ip[m]) what = "has another address of"
    else if (seen_host[n, id] != host[m]) what = "has not heard the name of"
    else if (seen_slots[n, id] != slots[m] || seen_master[n, id] != master[m]) what = "does not agree about the slots of"
    if (what != "") finish("wait " host[n] " " what " " host[m])
  }
}

# The masters are the nodes that hold slots. If more are declared, picks nodes in the zones, and there on the machines,
# with the fewest masters.
function choose_masters(  n) {
  for (n = 0; n < nodes; n++) if (held[n] > 0) appoint(n)
  if (appointed > masters) {
    finish("refuse " appointed " nodes hold slots and only " masters " masters are declared: no node is emptied. Set redis.masters to " appointed)
  }
  pick_masters()
  if (appointed < masters) {
    finish("refuse " masters " masters are declared, " appointed " are available: the other nodes are replicas and stay replicas. " \
      "Add as many pods: with more masters, leave redis.replicasPerMaster as it was")
  }
}

function appoint(n) { is_master[n] = 1; appointed++; masters_on[machine[n]]++; masters_in[zone[n]]++ }

function masters_near(n) { return 1000 * masters_in[zone[n]] + masters_on[machine[n]] }

function pick_masters(  n, best) {
  while (appointed < masters) {
    best = -1
    for (n = 0; n < nodes; n++) {
      if (!is_master[n] && (master[n] == "-" || master[n] == "") && (best < 0 || masters_near(n) < masters_near(best))) best = n
    }
    if (best < 0) return
    appoint(best)
  }
}

# Assigns free slots to masters that hold none, or to all masters if each holds some. In an existing cluster to one at a
# time: then a step that was planned before another one was carried out is refused, and cannot assign a slot twice.
function assign_slots(  slot, total, n, count, takers, taker, quota, given, first, ranges) {
  for (slot = 0; slot < 16384; slot++) if (!(slot in holder)) total++
  if (total == 0) return
  for (n = 0; n < nodes; n++) if (is_master[n] && held[n] == 0) takers[count++] = n
  if (count == 0) for (n = 0; n < nodes; n++) if (is_master[n]) takers[count++] = n
  quota = int((total + count - 1) / count)
  taker = 0; given = 0; first = -1; ranges = ""
  for (slot = 0; slot <= 16384; slot++) {
    if (first >= 0 && (slot == 16384 || slot in holder || given == quota)) { ranges = ranges " " first " " slot - 1; first = -1 }
    if (ranges != "" && (slot == 16384 || given == quota)) {
      run(takers[taker++], "cluster addslotsrange" ranges)
      if (claimed) exit
      ranges = ""; given = 0
    }
    if (slot < 16384 && !(slot in holder)) { if (first < 0) first = slot; given++ }
  }
  finish_planned()
}

# A new master has no slots yet; a master whose rebalancing was interrupted has too few.
function rebalance(  n) {
  for (n = 0; n < nodes; n++) if (is_master[n] && held[n] < 0.95 * int(16384 / masters)) finish("rebalance " ip[0] ":" port)
}

function await_health(  n) {
  for (n = 0; n < nodes; n++) {
    if (state[n] != "ok") finish("wait for " host[n] " the cluster is in state " state[n])
    if (!is_master[n] && link[n] != "up") finish("wait the replica " host[n] " does not have its master's data yet")
  }
}
