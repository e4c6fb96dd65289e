#!/bin/sh
# Starts the container's own engine if SLIPWAY_ENGINE is set, and then 'slipway up' with the arguments.
set -eu
if [ -n "${SLIPWAY_ENGINE:-}" ]; then
  groups=/sys/fs/cgroup
  for folder in /proc/sys "$groups" "$groups"/*; do
    if mountpoint -q "$folder"; then mount -o remount,bind,rw "$folder"; fi
  done
  if [ -f $groups/cgroup.controllers ]; then
    # With cgroup v2 only a group without processes can pass on its controllers.
    mkdir -p $groups/slipway-up
    echo 1 >$groups/slipway-up/cgroup.procs
    echo $$ >$groups/slipway-up/cgroup.procs
    read -r controllers <$groups/cgroup.controllers
    for controller in $controllers; do echo "+$controller" >$groups/cgroup.subtree_control || true; done
  fi
  dockerd --log-level warn &
  until docker version >/dev/null 2>&1; do
    kill -0 $! 2>/dev/null || { echo 'The engine in the container has ended; see its output above.' >&2; exit 1; }
    sleep 0.2
  done
fi
export SLIPWAY_JDK_COPIES="${SLIPWAY_JDK_COPIES:-none}" # nothing updates the JDK of an image
exec sh /opt/slipway/bin/slipway up --home /var/lib/slipway --host 0.0.0.0 "$@"
