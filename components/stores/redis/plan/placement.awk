# Functions of plan-cluster.awk: which nodes are masters, and which replica belongs to which master. Masters are kept apart,
# since the cluster stops without a majority of them, and so are the nodes that have the same keys.

# Has a replica take over if that puts masters that share a zone, or a machine, further apart. Only a replica that has all of
# its master's keys.
function spread_masters(  n, m, gain, best, most) {
  best = -1; most = 0
  for (n = 0; n < nodes; n++) if (!is_master[n] && link[n] == "up" && master[n] in number) {
    m = number[master[n]]
    if (!is_master[m]) continue
    gain = 1000 * fewer(masters_in, zone[m], zone[n]) + fewer(masters_on, machine[m], machine[n])
    if (gain > most) { best = n; most = gain }
  }
  if (best >= 0) finish("promote " best)
}

# How many masters a master has beside it at `from`, more than it would have at `to`.
function fewer(count, from, to) { return from == to ? 0 : count[from] - 1 - count[to] }

# Gives each master the declared number of replicas, on other machines and in other zones than its own and each other's,
# with as few changes as possible.
function place_replicas(  n, m, better) {
  for (n = 0; n < nodes; n++) if (!is_master[n]) {
    of[n] = -1
    if (master[n] in number && is_master[number[master[n]]]) was[n] = number[master[n]]
    else was[n] = -1
    if (was[n] >= 0 && replicas_of[was[n]] < replicas) { of[n] = was[n]; replicas_of[of[n]]++ }
  }
  for (n = 0; n < nodes; n++) if (!is_master[n] && of[n] < 0) {
    for (m = 0; m < nodes; m++) if (is_master[m] && replicas_of[m] < replicas) {
      if (of[n] < 0 || cost(n, m) < cost(n, of[n])) of[n] = m
    }
    replicas_of[of[n]]++
  }
  do {
    better = 0
    for (n = 0; n < nodes; n++) if (!is_master[n] && rotate(n, n, 0, 1)) { better = 1; split("", changes) }
  } while (better)
  for (n = 0; n < nodes; n++) if (!is_master[n] && !replicates(n)) run(n, "cluster replicate " self[of[n]])
  finish_planned()
  for (n = 0; n < nodes; n++) if (!is_master[n] && of[n] != was[n]) move_replica(n)
}

# A replica that only changes its master could be elected, and empty the whole shard, before it has any of the new master's
# keys. One that was reset cannot. The next steps join it again, as a new node. One at a time: its former master has a
# replica less meanwhile.
function move_replica(n) {
  await_health()
  run(n, "cluster reset soft")
  exit
}

function replicates(n) { return master[n] != "-" && master[n] != "" }

# The cost of node n as a replica of m: highest if both are on one machine and would be lost together.
function cost(n, m,  other, sum) {
  sum = (was[n] == m ? 0 : 1) + nearness(n, m, 10000, 1000)
  for (other = 0; other < nodes; other++) {
    if (other != n && !is_master[other] && of[other] == m) sum += nearness(n, other, 100, 10)
  }
  return sum
}

function nearness(a, b, on_one_machine, in_one_zone) {
  if (machine[a] == machine[b]) return on_one_machine
  return zone[a] != "" && zone[a] == zone[b] ? in_one_zone : 0
}

# Looks for replicas of different masters that cost less if each takes the place of the next, and the last that of the first,
# and moves them. Swaps of two are not enough: three shards on three machines may need all three to give way. `n` is the last
# of `count` replicas so far, and `sum` what their moves change. Every such ring has a start from which the sum stays negative.
function rotate(first, n, sum, count,  own, other, found) {
  if (count > 1 && sum + change(n, first) < 0) { of[n] = of[first]; return 1 }
  # The search grows exponentially.
  if (count == (nodes > 18 ? 3 : masters)) return 0
  own = of[n]; in_ring[own] = 1
  for (other = 0; other < nodes && !found; other++) {
    if (is_master[other] || in_ring[of[other]] || sum + change(n, other) >= 0) continue
    next_master[n] = of[other]
    found = rotate(first, other, sum + change(n, other), count + 1)
  }
  in_ring[own] = 0
  if (found) of[n] = next_master[n]
  return found
}

# How the cost of a shard changes if replica n takes the place of its replica `other`.
function change(n, other) {
  if (!((n, other) in changes)) {
    changes[n, other] = cost(n, of[other]) - nearness(n, other, 100, 10) - cost(other, of[other])
  }
  return changes[n, other]
}
