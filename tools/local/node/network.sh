#!/bin/sh
# The node's network: loopback and one link to the host, without a route beyond it. For a worker, the control node
# takes the place of the host, and connects the links of all workers with a bridge.
# In: LINK HOST_ADDRESS NODE_ADDRESS PREFIX SERVICE_CIDR API_ADDRESS BRIDGE WORKERS NUMBER (0 unless it is a worker)
#     file descriptor 3: the host's network namespace
set -eu

on_host() {
  nsenter --net=/proc/self/fd/3 -- "$@"
}

# Addresses must match topology.ts. With permanent neighbours a dead node is silent: nobody reports "host unreachable".
join_nodes() { # DEVICE
  ip link set "$1" address "02:ba:00:00:00:1$NUMBER" mtu 65520 up
  ip address add "10.214.0.1$NUMBER/24" dev "$1"
  for other in $(seq 0 "$WORKERS"); do
    [ "$other" != "$NUMBER" ] || continue
    ip neighbour replace "10.214.0.1$other" lladdr "02:ba:00:00:00:1$other" dev "$1" nud permanent
    ip route add "10.244.$other.0/24" via "10.214.0.1$other"
  done
}

# Later interfaces inherit these. The cluster is IPv4-only: IPv6 traffic would bypass NetworkPolicies.
echo 1 > /proc/sys/net/ipv6/conf/all/disable_ipv6 || true
echo 1 > /proc/sys/net/ipv6/conf/default/disable_ipv6 || true
echo 1 > /proc/sys/net/ipv4/conf/all/rp_filter
echo 1 > /proc/sys/net/ipv4/conf/default/rp_filter
echo 1 > /proc/sys/net/ipv4/ip_forward

ip link set lo up

# The previous node's interface remains until the kernel has destroyed its network namespace.
on_host ip link delete "$LINK" 2> /dev/null || true
# PID 1 in this PID namespace is this node's first process.
on_host ip link add "$LINK" type veth peer name eth0 netns 1
on_host ip link set "$LINK" addrgenmode none
if [ "$NUMBER" = 0 ]; then
  on_host ip address add "$HOST_ADDRESS/$PREFIX" dev "$LINK"
  on_host ip link set "$LINK" up
  ip address add "$NODE_ADDRESS/$PREFIX" dev eth0
  ip link set eth0 up
else
  on_host ip link set "$LINK" mtu 65520 master "$BRIDGE" up
  join_nodes eth0
  ip route add "$API_ADDRESS" via "$HOST_ADDRESS"
fi
# For connections of the node itself, DNAT of Service addresses follows the routing decision: they need a route.
ip route add "$SERVICE_CIDR" dev eth0

if [ "$NUMBER" = 0 ] && [ "$WORKERS" != 0 ]; then
  ip link add "$BRIDGE" type bridge
  # Keeps traffic between workers out of this node's packet filter. The setting belongs to this network namespace.
  [ ! -e /proc/sys/net/bridge ] || echo 0 > /proc/sys/net/bridge/bridge-nf-call-iptables
  join_nodes "$BRIDGE"
fi
