# Prints facts about a host, as lines of key=value. Changes nothing. Requires: others, folders, detect, java_home,
# engine, proxy, programs.
LC_ALL=C; export LC_ALL
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin:/usr/local/bin:/usr/bin:/bin
say() { printf '%s=%s\n' "$1" "$2"; }
have() { command -v "$1" >/dev/null 2>&1; }
within() { seconds=$1; shift; if have timeout; then timeout "$seconds" "$@"; else "$@"; fi; }

say clock "$(date +%s.%N)"
say uid "$(id -u)"
if [ -r /etc/os-release ]; then say os "$(. /etc/os-release; printf '%s %s' "${ID:-unknown}" "${VERSION_ID:-}")"; fi
say kernel "$(uname -sr)"
say arch "$(uname -m)"
say hostname "$(uname -n)"
[ -r /etc/machine-id ] && say machine-id "$(cat /etc/machine-id)"
[ -r /proc/1/comm ] && say init "$(cat /proc/1/comm)"
if have systemctl; then
  say systemd "$(systemctl --version 2>/dev/null | sed -n '1s/^systemd \([0-9]*\).*/\1/p')"
  say systemd-state "$(within 5 systemctl is-system-running 2>/dev/null)"
  units="firewalld ufw dcos-mesos-master dcos-mesos-slave dcos-mesos-slave-public mesos-master mesos-slave"
  units="$units marathon kubelet slipway-master slipway-agent"
  # shellcheck disable=SC2086
  states=$(within 5 systemctl is-active $units 2>/dev/null)
  for unit in $units; do
    state=${states%%"
"*}
    states=${states#*"
"}
    case $unit:$state in
      slipway-*:active | slipway-*:*ing) say own-unit "$unit" ;; # a starting daemon may already have its ports
      ufw:active) grep -qsi '^ENABLED=.\{0,1\}no' /etc/ufw/ufw.conf || say unit ufw ;; # its unit is active either way
      *:active) say unit "$unit" ;;
    esac
  done
fi
for folder in /opt/mesosphere /etc/mesosphere; do [ -e "$folder" ] && say leftover "$folder"; done

say cpus "$(getconf _NPROCESSORS_ONLN 2>/dev/null)"
while read -r name value _; do [ "$name" = MemTotal: ] && say memory-kib "$value"; done </proc/meminfo
[ -r /proc/sys/kernel/random/entropy_avail ] && say entropy "$(cat /proc/sys/kernel/random/entropy_avail)"
for folder in $folders; do
  there=$folder
  while [ ! -d "$there" ]; do there=${there%/*}; [ -n "$there" ] || there=/; done
  free=$(df -Pk "$there" 2>/dev/null | sed 1d | while read -r _ _ _ available _; do echo "$available"; done)
  writes=no; mark=$there/.slipway-write-test-$$
  if (: >"$mark") 2>/dev/null; then writes=yes; rm -f "$mark"; fi
  say disk "$folder ${free:-0} $(stat -f -c %T "$there" 2>/dev/null || echo unknown) $writes"
done

if [ -f /sys/fs/cgroup/cgroup.controllers ]; then
  say cgroup 2
  say controllers "$(cat /sys/fs/cgroup/cgroup.controllers)"
elif [ -d /sys/fs/cgroup/memory ]; then
  say cgroup 1
  say controllers "$(cd /sys/fs/cgroup && echo *)"
else
  say cgroup 0
fi
have getenforce && say selinux "$(getenforce 2>/dev/null)"
[ -r /sys/module/apparmor/parameters/enabled ] && say apparmor "$(cat /sys/module/apparmor/parameters/enabled)"
if have docker; then
  docker=$(within 5 docker version --format '{{.Server.Version}}' 2>/dev/null) || docker='not running'
  say docker "$docker"
  say docker-settings "$(within 5 docker info --format '{{.LiveRestoreEnabled}} {{.CgroupDriver}} {{.Plugins.Log}}' 2>/dev/null)"
fi
if [ -n "$engine" ] && ! have dockerd && ! have apt-get; then
  if ! have dnf && ! have yum; then
    say docker-package none
  elif names=$(eval "$proxy"; within 20 dnf -q repoquery --qf '%{name}\n' docker-ce moby-engine docker </dev/null 2>/dev/null); then
    say docker-package "$(printf '%s\n' "$names" | grep -x -m 1 -e docker-ce -e moby-engine -e docker || echo none)"
  else
    say docker-package unknown
  fi
fi
[ ! -e /etc/docker/daemon.json ] || cmp -s /etc/docker/daemon.json /etc/docker/daemon.json.slipway || say docker-file own
if have resolvectl && grep -qs '^nameserver 127\.0\.0\.53' /etc/resolv.conf; then
  within 5 resolvectl dnsovertls 2>/dev/null | grep -q '^Global: yes' && say resolved-requires DNSOverTLS
  within 5 resolvectl dnssec 2>/dev/null | grep -q '^Global: yes' && say resolved-requires DNSSEC
fi
have timedatectl && say ntp "$(within 5 timedatectl show -p NTPSynchronized --value 2>/dev/null)"

for tool in tar gzip sha256sum base64 stat df install mktemp readlink sed find getent useradd userdel setsid setpriv flock; do
  have "$tool" || say missing "$tool"
done
for tool in $programs; do have "$tool" || say lacks "$tool"; done
for server in /usr/lib/postgresql/*/bin/postgres /usr/pgsql-*/bin/postgres; do [ -x "$server" ] && say elsewhere postgres; done
if have apt-get; then say package-manager apt-get; elif have dnf; then say package-manager dnf; fi
closed() { # whether only root gets to the program or folder $1, as after umask 027
  [ -e "$1" ] && setpriv --reuid 65534 --regid 65534 --clear-groups test ! -x "$1" 2>/dev/null
}
for folder in /opt /var/lib; do closed "$folder" && say closed "$folder"; done
java_at() { # prints the Java in the folder $1 with its major version
  [ -x "$1/bin/java" ] || return 0
  version=
  [ -r "$1/release" ] && version=$(sed -n 's/^JAVA_VERSION="\(1\.\)\{0,1\}\([0-9]*\).*/\2/p' "$1/release")
  [ -n "$version" ] || version=$("$1/bin/java" -version 2>&1 | sed -n 's/.*version "\(1\.\)\{0,1\}\([0-9]*\).*/\2/p')
  say java "${version:-0} $1"
  if closed "$1/bin/java"; then say closed "$1"; fi
}
for home in ${JAVA_HOME:-} /usr/lib/jvm/* /opt/java/* /opt/jdk*; do
  [ -h "$home" ] || java_at "$home"
done
[ -z "$java_home" ] || java_at "$java_home" # may be a link that stays valid when Java is updated
if have java; then
  home=$(readlink -f "$(command -v java)")
  java_at "${home%/bin/java}"
fi

for file in /proc/net/tcp /proc/net/tcp6; do
  [ -r "$file" ] || continue
  while read -r _ local _ state _; do
    [ "$state" = 0A ] && say listen "$(printf '%d' "0x${local##*:}")"
  done <"$file"
done
for table in tcp tcp6 udp udp6; do # the sockets at port 53: address as in /proc, process, its unit and its name
  [ -r "/proc/net/$table" ] || continue
  while read -r _ local _ state _ _ _ _ _ inode _; do
    case $table:${local##*:}:$state in tcp*:0035:0A | udp*:0035:*) ;; *) continue ;; esac
    # The last one, because systemd also holds the sockets that it opens for a service.
    pid=$(within 10 find /proc/[0-9]*/fd -lname "socket:\[$inode\]" 2>/dev/null | cut -d/ -f3 | sort -n | sed -n '$p')
    unit=$(sed -n 's|.*/\([^/ ]*\.service\).*|\1|p' "/proc/${pid:-none}/cgroup" 2>/dev/null | sed -n 1p)
    say dns-socket "${local%:*} ${pid:--} ${unit:--} $(cat "/proc/${pid:-none}/comm" 2>/dev/null || echo -)"
  done <"/proc/net/$table"
done
for card in /sys/class/net/*; do
  name=${card##*/}
  [ "$name" = lo ] || say mtu "$name $(cat "$card/mtu" 2>/dev/null)"
done
if have ip; then
  ip -4 -o route show table all 2>/dev/null | grep -vE ' (dev (slipvx|slipwg|br-slipway)|table 479[89])( |$)|^(broadcast|unreachable|blackhole|prohibit|throw) ' |
    sed -n 's/^local //; s/^\([0-9][0-9./]* .*dev [^ ]*\).*/route=\1/p'
  ip -4 -o address show 2>/dev/null | while read -r _ device _ address _; do say device "${address%/*} $device"; done
fi
grep -qsE '^ *[0-9]+: [0-9A-F]+:12BF ' /proc/net/udp /proc/net/udp6 && say udp 4799
grep -qsE '^ *[0-9]+: [0-9A-F]+:12BE ' /proc/net/udp /proc/net/udp6 && say udp 4798
[ -e /var/lib/slipway/started/slipway-agent.service ] && say agent-installed yes
have hostname && say addresses "$(hostname -I 2>/dev/null)"
while read -r word value _; do [ "$word" = nameserver ] && say nameserver "$value"; done </etc/resolv.conf 2>/dev/null
say own-name "$(getent hosts "$(uname -n)" 2>/dev/null | sed -n '1s/ .*//p')"
for other in $others; do
  say resolved "$other $(within 5 getent ahostsv4 "$other" 2>/dev/null | sed -n '1s/ .*//p')"
done
if [ -n "$detect" ]; then
  shell=sh
  case $(printf '%s\n' "$detect" | sed -n 1p) in '#!'*bash*) have bash && shell=bash ;; esac
  say detected "$(printf '%s\n' "$detect" | within 10 "$shell" -s 2>/dev/null | sed -n 1p)"
fi
[ -e /var/lib/slipway/started/slipway-master.service ] && say master-installed yes
if [ -r /var/lib/slipway/installed.json ]; then
  say installed "$(sed -n 's/.*"cluster"[^"]*"\([^"]*\)".*/\1/p' /var/lib/slipway/installed.json | sed -n 1p)"
fi
say done yes
