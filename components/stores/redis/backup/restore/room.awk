# Exits with 1, and prints why and what helps, if a master has no room for its part of a backup at some point of the restore.
# Variable: limit, the memory of a node's container and of the Job's. All sizes are bytes.
# Input:   master IP                                  the following lines are about this master
#          FIELD:VALUE                                of its INFO
#          keys SLOT LARGEST TOTAL GROWTH SHRINKAGE   from growth.lua, in the order of the restore
#          loaded SIZE                                of the server that has loaded a file

BEGIN { MIB = 1048576 }

$1 == "master" { ip = $2; masters[ip] = 1 }

$1 == "loaded" { fullest = max(fullest, $2) }

split($0, field, ":") == 2 { info[ip, field[1]] = field[2] + 0 }

$1 == "keys" {
  # The keys of a slot are written in any order, so those that shrink make room only for later slots.
  if ($2 != slot[ip]) { change[ip] -= freed[ip]; freed[ip] = 0; slot[ip] = $2 }
  largest[ip] = max(largest[ip], $3)
  total[ip] += $4; change[ip] += $5; freed[ip] += $6
  peak[ip] = max(peak[ip], change[ip])
}

END {
  for (ip in masters) if (total[ip] > 0) {
    allowed = info[ip, "maxmemory"]
    used = info[ip, "used_memory"] - info[ip, "mem_not_counted_for_evict"]
    # For the tables of slots and the estimate's error. A server reads a command into a buffer, and allocates another like it.
    reserve = 2 * MIB + total[ip] / 50 + 2 * largest[ip]
    needed = used + peak[ip] + reserve + max(0, info[ip, "repl_backlog_size"] - info[ip, "repl_backlog_histlen"])
    if (allowed > 0 && needed > allowed) {
      printf "The master at %s needs %d MiB, and its maxmemory is %d MiB. ", ip, mebibytes(needed), mebibytes(allowed)
      maxmemory = max(maxmemory, mebibytes(1.1 * needed))
      if (info[ip, "used_memory_startup"] + info[ip, "repl_backlog_size"] + total[ip] + reserve + MIB > allowed) too_large = 1
    }
    fullest = max(fullest, used + peak[ip])
    command = max(command, largest[ip])
  }
  # The copies of a command for replication and the append-only file count only against the container's limit.
  resident = fullest + 6 * command
  if (!maxmemory && resident <= limit) exit 0
  if (resident > limit) printf "A container needs %d MiB, and its limit is %d MiB. ", mebibytes(resident), mebibytes(limit)
  memory = max(2 * maxmemory, mebibytes(1.25 * resident))
  set = "pulumi config set --path bana-data-layer:redis."
  print "Make room, then repeat the command:"
  if (maxmemory) print "  " set "maxmemory " maxmemory "mb"
  if (memory * MIB > limit) print "  " set "resources.limits.memory " memory "Mi"
  print "  pulumi up"
  if (!too_large && resident <= limit) print "Or delete the cluster's keys (docs/backups.md, \"Redis\"): the backup alone fits."
  exit 1
}

function max(a, b) { return a + 0 > b + 0 ? a + 0 : b + 0 }

function mebibytes(bytes) { return int((bytes + MIB - 1) / MIB) }
