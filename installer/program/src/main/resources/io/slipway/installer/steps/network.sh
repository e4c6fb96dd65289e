# Functions that prepare a host for the container network, and remove that network. They follow steps.sh.
# shellcheck shell=sh disable=SC2154

# A profile for all interfaces would otherwise take the addresses and routes of the agent's devices.
each_device_setting() { # COMMAND: called with the program's folder, a file in it, and its text
  "$1" /etc/NetworkManager conf.d/zz-slipway-devices.conf \
    '[keyfile]\nunmanaged-devices+=interface-name:slipvx;interface-name:slipwg;interface-name:br-slipway' &&
    "$1" /etc/systemd/network 00-slipway.network '[Match]\nName=slipvx slipwg br-slipway\n\n[Link]\nUnmanaged=yes'
}
add_device_setting() {
  has_setting "$1" "$2" && return 0
  printf '# Written by slipway install: the agent manages these devices.\n%b\n' "$3" | base64 | make_file "$1/$2" root 644 &&
    reload_settings "$1"
}

lacking() { for program; do command -v "$program" >/dev/null 2>&1 || echo "$program"; done; }
# shellcheck disable=SC2046
prepare_network() { # PROGRAM...: prints those that it has installed
  each_device_setting add_device_setting >&2 || return 1
  wanted=$(lacking "$@")
  [ -n "$wanted" ] || return 0
  packages=$(echo "$wanted" | sed 's/^nft$/nftables/; s/^wg$/wireguard-tools/')
  if command -v apt-get >/dev/null 2>&1; then
    timeout 60 apt-get -q -o Acquire::Retries=0 update
    DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=120 -o Acquire::Retries=0 --no-install-recommends \
      install $(echo "$packages" | sed 's/^ip$/iproute2/')
  elif command -v dnf >/dev/null 2>&1; then
    dnf -q -y install $(echo "$packages" | sed 's/^ip$/iproute/; s/^conntrack$/conntrack-tools/')
  fi </dev/null >/dev/null 2>&1
  [ -z "$(lacking "$@")" ] || { echo 'its package manager did not install' $(lacking "$@") >&2; return 1; }
  echo "$wanted"
}

# The network outlasts its agent. Kernel settings stay until the next boot, because the engine needs them too.
remove_network() { # HOME of the agent, whose containers are gone
  each_device_setting remove_setting || return 1
  [ -z "$R" ] && [ -e "$1/network.key" ] || return 0
  {
    nft delete table inet slipnet
    for table in 4799 4798; do
      while ip rule del priority $table lookup $table; do :; done
      ip route flush table $table
    done
    ip route flush type unreachable metric 4799
    ip link del slipvx
    ip link del slipwg
    while iptables -w -D FORWARD -m connmark --mark 0x1000000/0x1000000 -j ACCEPT; do :; done
  } >/dev/null 2>&1
  [ -s "$1/agents/0/meta/engine-socket" ] || return 0
  read -r socket <"$1/agents/0/meta/engine-socket"
  if command -v docker >/dev/null 2>&1; then set -- docker --host "unix://$socket"; else set -- podman --url "unix://$socket"; fi
  ! "$@" network inspect slipway >/dev/null 2>&1 || "$@" network rm slipway >/dev/null
}
