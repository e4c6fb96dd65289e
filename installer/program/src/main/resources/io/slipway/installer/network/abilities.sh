# Prints what an agent's host lacks for the container network, as lines of key=value. The kernel may load modules for the
# devices, which end with their namespace. Requires: wireguard.
# shellcheck shell=sh disable=SC2154
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin:/usr/local/bin:/usr/bin:/bin
have() { command -v "$1" >/dev/null 2>&1; }

for program in nft ip conntrack ${wireguard:+wg}; do have "$program" || echo "no-program=$program"; done
if have ip && unshare --net true 2>/dev/null; then
  unshare --net ip link add trial type vxlan id 1 dstport 4799 gbp 2>/dev/null || echo no-module=vxlan
  [ -z "$wireguard" ] || have wireguard-go || unshare --net ip link add trial type wireguard 2>/dev/null || echo no-module=wireguard
fi
[ -d /proc/sys/net/bridge ] || modprobe -n br_netfilter 2>/dev/null || echo no-module=br_netfilter

# Under firewalld the engines open their bridges themselves.
rules=$(nft --terse list ruleset 2>/dev/null; ! grep -qsx filter /proc/net/ip_tables_names || iptables -S 2>/dev/null)
if printf '%s\n' "$rules" | grep -qE 'hook input .*policy drop|^-P INPUT DROP' &&
  ! printf '%s\n' "$rules" | grep -qE 'br-[*+]|br-slipway.* (--)?dport 53 '; then
  echo bridges=closed
fi
