# Removes everything that is listed in installed.json on this host, in reverse order of creation, and then the list
# itself. Stops all tasks. Requires steps.sh and network.sh.
record=$R/var/lib/slipway/installed.json
cgroups=$R/sys/fs/cgroup

listed() { # KIND
  sed -n "s/^\"$1 \\([^\"]*\\)\",\\{0,1\\}\$/\\1/p" "$record"
}

# Kills the processes that survive their daemon: tasks keep running without their agent, some in their own cgroups.
end_processes() { # UNIT
  for scope in "$cgroups"/slipway*.slice/slipway*.scope; do
    if [ -d "$scope" ] && systemctl show --property Before "${scope##*/}" | grep -qF "$1"; then
      systemctl kill --signal KILL "${scope##*/}" 2>/dev/null
      systemctl stop "${scope##*/}" 2>/dev/null
    fi
  done
  names=
  for found in $(grep -lsz "^MESOS_SANDBOX=$R/var/lib/slipway/agent/" /proc/[0-9]*/environ); do
    process=${found%/environ}
    names="$names $(sed -n 's#.*/slipway[_a-z]*/\([0-9a-f]\{8\}\)/.*#\1#p' "$process/cgroup" 2>/dev/null | sort -u)"
    kill -KILL "${process#/proc/}" 2>/dev/null
  done
  for name in $(printf '%s\n' $names | sort -u); do
    set -- "$@" "slipway/$name" "slipway_lent/$name"
  done
  for name in "$@"; do
    left=$(find "$cgroups" -type f -path "*/$name/*" -name cgroup.procs -exec cat {} + 2>/dev/null | sort -u)
    # shellcheck disable=SC2086
    [ -z "$left" ] || kill -KILL $left 2>/dev/null
    tries=0
    while find "$cgroups" -depth -type d -path "*/$name*" -exec rmdir {} + 2>/dev/null; [ $tries -lt 20 ] &&
      [ -n "$(find "$cgroups" -type d -path "*/$name*" 2>/dev/null | head -n 1)" ]; do
      tries=$((tries + 1))
      sleep 0.1
    done
  done
  [ -z "$names" ] || rmdir "$cgroups"/slipway "$cgroups"/*/slipway "$cgroups"/slipway_lent "$cgroups"/*/slipway_lent 2>/dev/null
  return 0
}

# Slices and their weights stay until the next boot. Those with tasks of other agents on this host are kept.
remove_slices() {
  for slice in "$cgroups"/slipway*.slice/slipway*.slice "$cgroups"/slipway*.slice; do
    grep -qs '^populated 0' "$slice/cgroup.events" || continue
    systemctl stop "${slice##*/}" 2>/dev/null
    rm -rf "$R/run/systemd/system.control/${slice##*/}.d"
  done
}

# Containers outlast their agent, which has noted its engine and its label. Images and named volumes stay.
remove_containers() { # FOLDER
  [ -s "$1/engine-label" ] && [ -s "$1/engine-socket" ] || return 0
  read -r label <"$1/engine-label"
  read -r socket <"$1/engine-socket"
  if command -v docker >/dev/null 2>&1; then
    set -- docker --host "unix://$socket"
  elif command -v podman >/dev/null 2>&1; then
    set -- podman --url "unix://$socket"
  elif [ -S "$socket" ]; then
    echo "the containers with the label $label need the program docker or podman to be removed; install one" >&2
    return 1
  else
    return 0 # the engine was uninstalled
  fi
  # More than once: Podman keeps a container until those that have joined its network are gone.
  for _ in 1 2 3; do
    if ! containers=$("$@" ps --all --quiet --filter "label=$label"); then
      echo "the engine at $socket does not answer, and may still have containers of the cluster; start it" >&2
      return 1
    fi
    [ -n "$containers" ] || return 0
    # shellcheck disable=SC2086
    said=$("$@" rm --force --volumes $containers 2>&1)
  done
  echo "the engine at $socket keeps containers of the cluster: $said" >&2
  return 1
}

# The rules of virtual IPs outlast their agent. Those of other nodes on this host have other ports, and stay.
remove_vip_rules() { # CONFIGURATION
  port=$(sed -n 's/^port = \([0-9][0-9]*\)$/\1/p' "$1" 2>/dev/null)
  [ -z "$port" ] || nft delete table ip "slipway_$port" 2>/dev/null
  return 0
}

remove_all() {
  if ! [ -f "$record" ]; then
    echo "nothing here"
    return 0
  fi
  restore_resolver && remove_address || return 1
  listed service | while read -r unit; do
    systemctl disable "$unit" 2>/dev/null
    systemctl stop "$unit" 2>/dev/null
    end_processes "$unit"
  done
  remove_containers "$R/var/lib/slipway/agent/agents/0/meta" || return 1
  remove_network "$R/var/lib/slipway/agent" || return 1
  remove_slices
  rm -f "$R$engine_proxy" "$R$engine_proxy.started" "$R$engine_drop_in"
  [ -n "$R" ] || remove_vip_rules /etc/slipway/agent.conf
  listed file | while read -r path; do rm -f "$R$path"; done
  listed link | while read -r path; do rm -f "$R$path" "$R${path%/*}/previous"; done
  systemctl daemon-reload
  listed service | while read -r unit; do systemctl reset-failed "$unit" 2>/dev/null; done
  listed file | grep -q journald && systemctl try-restart systemd-journald 2>/dev/null
  listed release | while read -r path; do rm -rf "${R}$path"; done
  listed folder | sort -r | grep -v '^/var/lib/slipway$' | while read -r path; do rm -rf "${R}$path"; done
  listed user | while read -r user; do
    getent passwd "$user" >/dev/null && userdel "$user"
    if getent group "$user" >/dev/null; then groupdel "$user"; fi
  done
  rmdir "$R/etc/systemd/journald.conf.d" 2>/dev/null
  left=
  for path in $(listed file; listed link; listed release; listed folder); do
    if [ "$path" != /var/lib/slipway ] && { [ -e "$R$path" ] || [ -h "$R$path" ]; }; then left="$left $path"; fi
  done
  for user in $(listed user); do getent passwd "$user" >/dev/null && left="$left user:$user"; done
  if [ -n "$left" ]; then
    echo "could not be removed:$left" >&2
    return 1
  fi
  rm -rf "$R/var/lib/slipway-jdk" "$R/var/lib/slipway-master-jdk" "$R/var/lib/slipway"
  echo "removed"
}
remove_all && rm -f "$lock"
