#!/bin/sh
# Creates the cgroup /NODE in every hierarchy and moves process PID to /NODE/system, the cgroup of all node processes
# except pods. The kubelet creates /NODE/kubepods for pods. /NODE and /NODE/system have four times the usual weight. On
# a busy machine, a node would otherwise get no more than each other session, whatever its `nice`, until probes fail and
# primaries fail over; and pods that start together would make requests to the API server time out.
# Usage: cgroups.sh NODE PID (PID in this PID namespace)
set -eu
node=$1
pid=$2

if [ -e /sys/fs/cgroup/cgroup.controllers ]; then
  # cgroup v2: every level must delegate its controllers, and only leaf cgroups may contain processes.
  mkdir -p "/sys/fs/cgroup/$node/system"
  for controller in cpu cpuset memory pids io hugetlb; do
    grep -qw "$controller" /sys/fs/cgroup/cgroup.controllers || continue
    echo "+$controller" > /sys/fs/cgroup/cgroup.subtree_control
    echo "+$controller" > "/sys/fs/cgroup/$node/cgroup.subtree_control"
  done
  for group in "$node" "$node/system"; do
    [ ! -e "/sys/fs/cgroup/$group/cpu.weight" ] || echo 400 > "/sys/fs/cgroup/$group/cpu.weight"
  done
  echo "$pid" > "/sys/fs/cgroup/$node/system/cgroup.procs"
  exit
fi

# cgroup v1: one hierarchy per controller.
for hierarchy in /sys/fs/cgroup/*/; do
  [ -e "${hierarchy}cgroup.procs" ] || continue
  for group in "$node" "$node/system"; do
    mkdir -p "$hierarchy$group"
    # A new cpuset is empty and accepts no process until CPUs and memory nodes are set.
    for file in cpuset.cpus cpuset.mems; do
      [ -e "$hierarchy$file" ] || continue
      cat "$hierarchy$file" > "$hierarchy$group/$file"
    done
    [ ! -e "${hierarchy}cpu.shares" ] || echo 4096 > "$hierarchy$group/cpu.shares"
  done
  echo "$pid" > "$hierarchy$node/system/cgroup.procs"
done
