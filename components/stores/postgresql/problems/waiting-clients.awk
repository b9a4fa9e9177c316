# Reports the pools of one PgBouncer in which a client has waited for 30 seconds, and exits with 1 if one of them is the application's.
# Variables: pod, and other_size (the setting that sizes transaction pools of other databases).
# Input: SHOW POOLS and SHOW CLIENTS, with each column's name and each value on a line of its own, and without double quotes.

# An empty line separates two rows.
$0 == "" { next }
{ column = $0; getline row[column]; pool = row["database"] SUBSEP row["user"] }

column == "pool_mode" { mode[pool] = row[column] }

# This column follows all others that are needed of a client.
column == "link" {
  if (row["request_time"] > now) now = row["request_time"]
  if (row["state"] == "waiting") {
    # `wait` and `maxwait` stay 0 for a client that waits to log in, as it does until its pool gets a first connection.
    if (!waiting[pool]++ || row["request_time"] < since[pool]) since[pool] = row["request_time"]
  } else if (row["link"] != "") {
    held[pool]++
    if (++held_by[pool, row["addr"]] > held_by[pool, top[pool]] + 0) top[pool] = row["addr"]
  }
}

END {
  # The check's own session is a client, and has made the latest request.
  if (now == "") { print "failure: [pooler-not-serving] the admin console of " pod " does not list its clients"; exit 1 }
  for (pool in waiting) report(pool, (seconds(now) - seconds(since[pool]) + 86400) % 86400)
  exit failed
}

function seconds(time,  parts) { split(time, parts, /[ :]/); return (parts[2] * 60 + parts[3]) * 60 + parts[4] }

function name(text) { return text ~ /^[A-Za-z0-9_]+$/ ? text : "\"" text "\"" }

function report(pool, waited,  names, is_main, is_applications) {
  if (waited < 30) return
  split(pool, names, SUBSEP)
  is_main = names[1] ~ /^nx_seller_core(_session)?$/
  is_applications = is_main && names[2] ~ /^nx_seller_operator(\.[ab])?$/
  if (is_applications) failed = 1
  else if (++warnings > 5) return
  print (is_applications ? "failure: [pooler-not-serving] " : "warning: [clients-waiting] ") "on " pod ", " \
    (waiting[pool] == 1 ? "1 client has" : waiting[pool] " clients have") " waited up to " waited " s in the " mode[pool] " pool of " \
    name(names[2]) " for the database " name(names[1]) ". " cause_and_fix(pool, is_main)
}

function cause_and_fix(pool, is_main) {
  if (!held[pool]) return "The pool has no connection in use, so PostgreSQL is down, refuses the login, or other roles' pools have all connections"
  return "Other clients hold its connections: " held[pool] " in all, and " held_by[pool, top[pool]] " from " top[pool] ". " \
    (mode[pool] == "session" ? "Each keeps its connection until it disconnects, even if it only listens. Disconnect some, or raise " \
    "pgbouncer.sessionPoolSize" : "End their long transactions, or raise pgbouncer." (is_main ? "defaultPoolSize" : other_size))
}
