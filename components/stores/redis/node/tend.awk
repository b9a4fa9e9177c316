# Prints what keeps this node connected to its peers: `save` if nodes.conf lacks a peer's name, `meet HOST IP` for each peer
# that was lost at that address, and `follow ID` for a replica that asks at another address than that of its shard's master.
# Before it `behind` for a replica that has not followed its master since its start, unless nothing came from there for
# `patience` seconds: the rollout that repairs a master must not wait for it.
# Input: nodes.conf with from=saved, then the answers to INFO and CLUSTER NODES with from=server.

from == "server" && match($0, /^[a-z_]+:/) {
  sub(/\r$/, "")
  info[substr($0, 1, RLENGTH - 1)] = substr($0, RLENGTH + 1)
  next
}

{ split($2, at, ",") }

# Peers that have not announced their name yet, and other lines
at[2] == "" { next }

from == "saved" { saved[$1] = at[2]; next }

{ known[$1] = at[2]; ip = at[1]; sub(/:[0-9]*(@[0-9]*)?$/, "", ip) }

$3 ~ /myself/ { master = $4; next }

$3 ~ /fail|noaddr/ || $8 != "connected" { meet = meet "meet " at[2] " " ip "\n"; next }

{ reached[$1] = ip }

$3 ~ /slave/ { master_of[$1] = $4 }

END {
  if (info["role"] ~ /^slave/) {
    # A first copy of a large master takes long.
    if (info["master_link_status"] ~ /^down/ &&
      info["uptime_in_seconds"] + 0 < patience * (info["master_sync_in_progress"] + 0 ? 60 : 1)) print "behind"
    # A replica that was away during a failover can stay with the former master, which is a replica now.
    if (master in master_of) master = master_of[master]
    # Also if the link is up: another node may have the master's former address.
    if (master in reached && info["master_host"] != reached[master]) print "follow", master
  }
  printf "%s", meet
  for (id in saved) if (!(id in known)) differ = 1
  for (id in known) if (!(id in saved) || saved[id] != known[id]) differ = 1
  if (differ) print "save"
}
