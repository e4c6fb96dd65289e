# Functions for steps. Each look_ function prints the fingerprint of an item, or "absent". Each make_ function creates the
# item atomically and can be repeated. R is a folder that replaces / in tests: file owners are not set or checked there.
LC_ALL=C; export LC_ALL
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin:/usr/local/bin:/usr/bin:/bin
R=${R:-}
umask 022

owner_of() { # PATH WANTED
  if [ -n "$R" ]; then echo "$2"; else stat -c %U "$1"; fi
}
give() { # PATH OWNER
  [ -n "$R" ] || chown "$2:$2" "$1"
}
digest() { sha256sum | while read -r sum _; do echo "$sum"; done; }

# A step outlives an installer that is killed or loses its connection, and must not run beside those of the next one.
lock=$R/run/slipway-install.lock
wait_for_lock() { # SECONDS, with the lock file as descriptor 9
  flock -w "$1" 9 && return 0
  echo "a step of another or an interrupted installer still runs after $1 s; 'fuser -v $lock' shows its process" >&2
  return 1
}
alone() { # SECONDS COMMAND: programs that it starts do not inherit the lock
  mkdir -p "${lock%/*}" && (umask 077; : >>"$lock") || return 1
  { wait_for_lock "$1" && "$2" 9<&-; } 9<"$lock"
}
wait_for_steps() { # SECONDS
  [ ! -e "$lock" ] || wait_for_lock "$1" 9<"$lock"
}

installed_cluster() { # prints the id of the cluster that this host belongs to; nothing if there is none
  [ -f "$R/var/lib/slipway/installed.json" ] || return 0
  sed -n 's/.*"cluster"[^"]*"\([^"]*\)".*/\1/p' "$R/var/lib/slipway/installed.json" | sed -n 1p
}

look_user() { if getent passwd "$1" >/dev/null; then echo user; else echo absent; fi; }
make_user() { # NAME HOME
  getent passwd "$1" >/dev/null && return 0
  if getent group "$1" >/dev/null; then group="-g $1"; else group=-U; fi
  # shellcheck disable=SC2086
  useradd --system $group --home-dir "$2" --no-create-home --shell /usr/sbin/nologin "$1"
}

look_folder() { # PATH OWNER
  if [ -d "$R$1" ] && ! [ -h "$R$1" ]; then echo "$(owner_of "$R$1" "$2") $(stat -c %a "$R$1")"; else echo absent; fi
}
make_folder() { # PATH OWNER MODE
  mkdir -p "$R$1" && give "$R$1" "$2" && chmod "$3" "$R$1"
}

look_file() { # PATH OWNER
  if [ -f "$R$1" ]; then
    echo "$(owner_of "$R$1" "$2") $(stat -c %a "$R$1") $(digest <"$R$1")"
  else
    echo absent
  fi
}
make_file() { # PATH OWNER MODE <BASE64
  mkdir -p "$R${1%/*}" || return 1
  fresh=$R$1.slipway-new
  (umask 077; base64 -d >"$fresh") && give "$fresh" "$2" && chmod "$3" "$fresh" && sync "$fresh" && mv -f "$fresh" "$R$1"
}

unseal() { systemd-creds decrypt --name=log-key "$R$1" -; }
has_tpm() { [ -e "$R/dev/tpmrm0" ]; }
look_sealed() { # PATH: PATH.tpm has the digest of a file that was sealed with the TPM
  if [ ! -f "$R$1" ]; then
    echo absent
  elif has_tpm && [ "$(digest <"$R$1")" != "$(cat "$R$1.tpm" 2>/dev/null)" ]; then
    echo "sealed without the TPM"
  else
    echo "sealed $(unseal "$1" 2>/dev/null | digest)"
  fi
}
seal() { # PATH OPTION... <BASE64: replaces the file only by one that can be opened
  sealed=$1; shift
  (umask 077; base64 -d | systemd-creds encrypt --name=log-key - "$R$sealed.slipway-new" "$@") &&
    unseal "$sealed.slipway-new" >/dev/null && sync "$R$sealed.slipway-new" && mv -f "$R$sealed.slipway-new" "$R$sealed"
}
# Left to itself, systemd does without a TPM that it cannot use, and binds the key to PCR 7, which updates of Secure Boot
# change. systemd 252 cannot open a key that is bound to no PCR, so it gets PCR 16, which nothing extends.
seal_with_tpm() { printf '%s\n' "$2" | seal "$1" --with-key=host+tpm2 --tpm2-pcrs=16 && digest <"$R$1" >"$R$1.tpm"; }
provide_tpm_libraries() ( # PROXY_FILE: their packages have other names in each release, but the tools need them all
  if [ -f "$R$1" ]; then set -a; . "$R$1"; set +a; fi
  if command -v apt-get >/dev/null 2>&1; then
    apt-get -q update &&
      DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 --no-remove --no-install-recommends install tpm2-tools
  elif manager=$(command -v dnf || command -v yum); then
    "$manager" -y install tpm2-tools
  fi </dev/null
)
make_sealed() { # PATH PROXY_FILE <BASE64
  version=$(systemctl --version | sed -n '1s/^systemd \([0-9]*\).*/\1/p')
  if [ "${version:-0}" -lt 250 ] || ! command -v systemd-creds >/dev/null 2>&1; then
    echo "'seal-log-key: true' needs systemd 250 or later with systemd-creds, and this host has systemd ${version:-of an unknown version};" \
      "upgrade it, or remove that line from cluster.yaml" >&2
    return 1
  fi
  has_tpm || { seal "$1" --with-key=host; return; }
  keys=$(cat)
  seal_with_tpm "$1" "$keys" 2>/dev/null && return
  provide_tpm_libraries "$2"
  seal_with_tpm "$1" "$keys" && return
  echo "cannot seal the key of the log with this host's TPM; install tpm2-tools and check the TPM with 'tpm2_getrandom 1'," \
    "or remove 'seal-log-key: true' from cluster.yaml" >&2
  return 1
}
log_keys() { # prints the keys of the log that this host has
  cat "$R/var/lib/slipway/master/log.key" "$R/etc/slipway/log.key" 2>/dev/null
  [ ! -f "$R/etc/slipway/log.key.sealed" ] || unseal /etc/slipway/log.key.sealed 2>/dev/null
  true
}
earlier_logs() { # prints the copies of the log that replacements, restores and upgrades have set aside
  for copy in "$R"/var/lib/slipway/master.replaced "$R"/var/lib/slipway/master/before-* \
    "$R"/var/lib/slipway/master/backups/format-level-*.backup; do
    [ ! -e "$copy" ] || echo "${copy#"$R"}"
  done
}

look_release() { # FOLDER
  if ! [ -f "$R$1/.archive" ]; then
    echo absent
  elif [ -n "$(find "$R$1/bin" -prune ! -perm -o=rx)" ]; then
    echo unreadable
  else
    cat "$R$1/.archive"
  fi
}
# An archive has the modes of the machine that packed it, but masters and tasks run as other users. Whatever else was in
# the packed folder, such as a key, keeps its mode.
open_release() { # FOLDER
  for name in bin lib jre repository universe packages sample ci-sample delivery schemas commit release \
    format-level manual docs completion README.md CHANGELOG.md LICENSE; do
    [ ! -e "$1/$name" ] || [ -h "$1/$name" ] || chmod -R u+rwX,go=rX "$1/$name" || return 1
  done
}
archive_of() { # DIGEST
  echo "$R/opt/slipway/releases/.$1.tar.gz"
}
look_archive() { # DIGEST
  if [ -f "$(archive_of "$1")" ]; then echo there; else echo absent; fi
}
receive_archive() { # DIGEST <ARCHIVE: without the lock, because a transfer over a broken connection can hang for hours
  target=$(archive_of "$1")
  mkdir -p "${target%/*}" || return 1
  rm -f "$target".part*
  part=$target.part$$
  cat >"$part" || { rm -f "$part"; return 1; }
  sum=$(digest <"$part")
  if [ "$sum" != "$1" ]; then
    rm -f "$part"
    echo "the received archive has the digest $sum; expected $1" >&2
    return 1
  fi
  mv -f "$part" "$target"
}
make_release() { # FOLDER DIGEST
  [ "$(look_release "$1")" = "$2" ] && return 0
  archive=$(archive_of "$2")
  [ -f "$archive" ] || { echo "the archive $archive is missing" >&2; return 1; }
  part=$R$1.part
  rm -rf "$part"
  mkdir -p "$part" || return 1
  tar -xzf "$archive" -C "$part" --strip-components=1 --no-same-owner || { rm -rf "$part"; return 1; }
  open_release "$part" && echo "$2" >"$part/.archive" && sync -f "$part" && rm -rf "${R}$1.old" || return 1
  if [ -e "$R$1" ]; then mv "$R$1" "$R$1.old" || return 1; fi
  mv "$part" "$R$1" && rm -rf "$R$1.old" && rm -f "$archive"
}

is_used() { # FOLDER: whether a process runs from it or has it in its environment or arguments
  printf '%s/\n' "$1" | grep -lsF -f - /proc/[0-9]*/environ /proc/[0-9]*/cmdline /proc/[0-9]*/maps | grep -q .
}
forget_release() { # PATH
  record=$R/var/lib/slipway/installed.json
  (umask 077; sed "\\#^\"release $1\",\$#d" "$record" >"$record.slipway-new") && sync "$record.slipway-new" &&
    mv -f "$record.slipway-new" "$record"
}
delete_releases() { # deletes all but the current one, the previous one, and those in use; prints the deleted ones
  [ -h "$R/opt/slipway/current" ] || return 0
  rm -f "$R"/opt/slipway/releases/.*.tar.gz "$R"/opt/slipway/releases/.*.tar.gz.part*
  for folder in "$R"/opt/slipway/releases/*; do
    path=${folder#"$R"}
    if [ ! -d "$folder" ] || [ "$path" = "$(look_link /opt/slipway/current)" ] ||
      [ "$path" = "$(look_link /opt/slipway/previous)" ] || is_used "$folder"; then continue; fi
    rm -rf "$folder" && forget_release "$path" || return 1
    echo "${path##*/}"
  done
}

look_link() { # PATH
  if [ -h "$R$1" ]; then readlink "$R$1"; else echo absent; fi
}
make_link() { # PATH TARGET
  before=$(look_link "$1")
  if [ "$before" != absent ] && [ "$before" != "$2" ]; then
    ln -sfn "$before" "$R${1%/*}/previous.slipway-new" && mv -fT "$R${1%/*}/previous.slipway-new" "$R${1%/*}/previous" || return 1
  fi
  rm -f "$R$1.slipway-new"
  ln -s "$2" "$R$1.slipway-new" && mv -fT "$R$1.slipway-new" "$R$1"
}

owns_engine_settings() { # whether there are none, or they are still those that make_engine wrote
  [ ! -e "$R/etc/docker/daemon.json" ] || cmp -s "$R/etc/docker/daemon.json" "$R/etc/docker/daemon.json.slipway"
}
engine_proxy=/etc/docker/slipway-proxy.env
engine_drop_in=/etc/systemd/system/docker.service.d/slipway-proxy.conf
owns_engine_proxy() { # others may have given it one, and only its own settings let containers survive a restart
  owns_engine_settings && ! grep -qsi '_proxy=' "$R${engine_drop_in%/*}"/*.conf
}
engine_needs_restart() {
  owns_engine_proxy && [ "$(sed -n 1p "$R$engine_proxy" 2>/dev/null)" != "$(cat "$R$engine_proxy.started" 2>/dev/null)" ]
}
look_engine() { # SETTINGS_DIGEST PROXY_DIGEST
  command -v dockerd >/dev/null 2>&1 || { echo absent; return 0; }
  systemctl is-active docker.service >/dev/null 2>&1 || { echo stopped; return 0; }
  if owns_engine_settings && [ "$(cat "$R/etc/docker/daemon.json" 2>/dev/null | digest)" != "$1" ]; then
    echo outdated
  elif [ "$(cat "$R$engine_proxy" 2>/dev/null | digest)" != "$2" ] || engine_needs_restart; then
    echo outdated
  else
    echo running
  fi
}
install_engine() {
  if [ -f "$R$engine_proxy" ]; then set -a; . "$R$engine_proxy"; set +a; fi
  if command -v apt-get >/dev/null 2>&1; then
    apt-get -q update && DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 install docker.io
    return
  fi
  manager=$(command -v dnf || command -v yum) &&
    for package in docker-ce moby-engine docker; do
      # By its name only: Podman's imitation provides "docker" too.
      "$manager" -q -y list "$package" >/dev/null || continue
      "$manager" -y install "$package" && command -v dockerd && return 0
    done
  echo "this system has no package with Docker; add Docker's repository to it, or install the engine yourself" >&2
  return 1
}
make_engine() { # PROXY_BASE64 <BASE64: a reload applies the settings, a restart the proxy; both leave containers running
  if [ -n "$1" ]; then printf %s "$1" | make_file "$engine_proxy" root 600; else rm -f "$R$engine_proxy"; fi || return 1
  if owns_engine_settings; then
    settings=$(cat)
    for file in daemon.json.slipway daemon.json; do
      printf '%s\n' "$settings" | make_file "/etc/docker/$file" root 644 || return 1
    done
  fi
  command -v dockerd >/dev/null 2>&1 || (install_engine) </dev/null || return 1
  systemctl enable docker.service && systemctl reload-or-restart docker.service || return 1
  engine_needs_restart || return 0
  printf '[Service]\nEnvironmentFile=-%s\n' "$engine_proxy" | base64 | make_file "$engine_drop_in" root 644 &&
    systemctl daemon-reload && systemctl try-restart docker.service &&
    sed -n 1p "$R$engine_proxy" 2>/dev/null | base64 | make_file "$engine_proxy.started" root 600
}

# Docker's own packages have a runc too, and conflict with that of the system.
missing_for_builds() { for program in buildah runc; do command -v "$program" >/dev/null 2>&1 || echo "$program"; done; }
look_buildah() { if [ -z "$(missing_for_builds)" ]; then echo installed; else echo absent; fi; }
make_buildah() ( # PROXY_FILE
  if [ -f "$R$1" ]; then set -a; . "$R$1"; set +a; fi
  # shellcheck disable=SC2046 # one word for each package
  set -- $(missing_for_builds)
  [ $# -gt 0 ] || exit 0
  if command -v apt-get >/dev/null 2>&1; then
    apt-get -q update && DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 --no-remove install "$@"
  elif manager=$(command -v dnf || command -v yum); then
    "$manager" -y install "$@"
  fi </dev/null
  [ -n "$(missing_for_builds)" ] || exit 0
  echo "cannot install $* from the packages of this system; install that yourself, or remove 'buildah: true'" >&2
  exit 1
)

has_registry() { command -v docker-registry >/dev/null 2>&1; }
look_registry() { if has_registry; then echo installed; else echo absent; fi; }
make_registry() ( # PROXY_FILE: the package would start a registry of its own, at port 5000 of all addresses
  if [ -f "$R$1" ]; then set -a; . "$R$1"; set +a; fi
  has_registry && exit 0
  if command -v apt-get >/dev/null 2>&1; then
    systemctl mask docker-registry.service && apt-get -q update &&
      DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 --no-remove install docker-registry
  fi </dev/null
  has_registry && exit 0
  echo "cannot install docker-registry from the packages of this system; install Distribution yourself, and remove 'docker-registry: true'" >&2
  exit 1
)

has_haproxy() { command -v haproxy >/dev/null 2>&1 || [ -x "$R/usr/sbin/haproxy" ]; }
old_haproxy() { # prints its version if edge cannot use that
  { "$R/usr/sbin/haproxy" -v || haproxy -v; } 2>/dev/null | sed -En 's/^HA-?Proxy version (1\.[0-9]+|2\.[0-5])[^0-9].*/\1/p' | grep .
}
check_haproxy() {
  old=$(old_haproxy) || return 0
  echo "this host has HAProxy $old, but edge needs 2.6 or later; install that from haproxy.debian.net or HAProxy's own packages, or remove 'haproxy: true'" >&2
  return 1
}
look_haproxy() { if has_haproxy && [ -z "$(old_haproxy)" ]; then echo installed; else echo absent; fi; }
make_haproxy() ( # PROXY_FILE: edge runs the program itself
  if [ -f "$R$1" ]; then set -a; . "$R$1"; set +a; fi
  if has_haproxy; then check_haproxy; exit; fi
  if command -v apt-get >/dev/null 2>&1; then
    systemctl mask haproxy.service && apt-get -q update &&
      DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 --no-remove install haproxy
  elif manager=$(command -v dnf || command -v yum); then
    "$manager" -y install haproxy
  fi </dev/null
  if has_haproxy; then check_haproxy; exit; fi
  echo "cannot install haproxy from the packages of this system; install it yourself, or remove 'haproxy: true'" >&2
  exit 1
)

install_packages() { # PACKAGE...: gives up soon on a host without a mirror
  if command -v apt-get >/dev/null 2>&1; then
    timeout 60 apt-get -q -o Acquire::Retries=0 update
    DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=120 -o Acquire::Retries=0 \
      --no-remove --no-install-recommends install "$@"
  elif command -v dnf >/dev/null 2>&1; then
    dnf -q -y install "$@"
  fi </dev/null
}

# The floating address of the masters. Its unit starts and stops with the master's.
address_unit=slipway-address.service
address_config=/etc/slipway/address.conf
selinux_stops_check() { # keepalived may otherwise not connect to the master, and would never take the address
  getsebool keepalived_connect_any 2>/dev/null | grep -q 'off$'
}
look_address() {
  [ -f "$R$address_config" ] || { echo absent; return 0; }
  if selinux_stops_check; then echo stopped; return 0; fi
  if systemctl is-active --quiet slipway-master.service && ! systemctl is-active --quiet $address_unit; then echo stopped; return 0; fi
  sed -n '1s/^# //p' "$R$address_config"
}
neighbour() { # ADDRESS DEVICE: prints the MAC address that answers for it
  ip neighbour delete "$1" dev "$2" 2>/dev/null
  timeout 2 bash -c "echo >/dev/udp/$1/9; sleep 1.3" 2>/dev/null
  ip neighbour show to "$1" dev "$2" | sed -n 's/.*lladdr \([^ ]*\).*/\1/p'
}
address_user() { # ADDRESS DEVICE MASTER...: prints who has it, unless that is one of the masters
  floating=$1 device=$2
  shift 2
  grep -qsF " $floating/32" "$R$address_config" && return 0
  [ -z "$(ip -o address show to "$floating")" ] || { echo 'this host itself'; return 0; }
  found=$(neighbour "$floating" "$device")
  [ -n "$found" ] || return 0
  for master; do [ "$(neighbour "$master" "$device")" != "$found" ] || return 0; done
  echo "the machine with the MAC address $found"
}
make_address() ( # PROXY_FILE UNIT_BASE64 ADDRESS OWN MASTER... <BASE64
  if [ -f "$R$1" ]; then set -a; . "$R$1"; set +a; fi
  unit=$2 floating=$3 own=$4
  shift 4
  has_keepalived() { for program in keepalived curl ip; do command -v $program >/dev/null 2>&1 || return 1; done; }
  has_keepalived || install_packages keepalived curl
  has_keepalived || { echo "cannot install keepalived and curl from the packages of this system; install them yourself, or remove 'masters-address'" >&2; exit 1; }
  network=$(ip -o -4 address show to "$own" | sed -n '1s/^[0-9]*: \([^ ]*\) *inet \([^ ]*\).*/\1 \2/p')
  device=${network% *}
  if [ -z "$device" ] || [ -z "$(ip -o -4 route show match "$floating" dev "$device" scope link)" ]; then
    echo "masters-address is $floating; expected a free address in this master's network ${network#* }" >&2
    exit 1
  fi
  user=$(address_user "$floating" "$device" "$@")
  [ -z "$user" ] || { echo "masters-address is $floating, which $user has; choose a free address" >&2; exit 1; }
  ! selinux_stops_check || setsebool -P keepalived_connect_any on </dev/null || exit 1
  base64 -d | sed "s/@DEVICE@/$device/" | base64 | make_file $address_config root 644 &&
    printf %s "$unit" | make_file /etc/systemd/system/$address_unit root 644 &&
    systemctl daemon-reload && systemctl enable $address_unit || exit 1
  ! systemctl is-active --quiet slipway-master.service || systemctl reload-or-restart $address_unit
)
remove_address() {
  [ -f "$R$address_config" ] || return 0
  systemctl disable $address_unit 2>/dev/null
  systemctl stop $address_unit 2>/dev/null
  rm -f "$R/etc/systemd/system/$address_unit" "$R$address_config" && systemctl daemon-reload
}

# The daemons forward other names to the servers in the saved file, so it exists before anything leads to them.
resolv=$R/etc/resolv.conf
resolv_before=$R/etc/resolv.conf.before-slipway
resolv_link=$R/etc/resolv.conf.link-before-slipway
resolved_drop_in=$R/etc/systemd/resolved.conf.d/slipway.conf
resolv_mark='# Written by slipway install, for the name servers '
first_server() { sed -n 's/^nameserver[[:space:]]*\([^[:space:]]*\).*/\1/p' "$resolv" 2>/dev/null | head -n 1 | grep . || echo none; }

# Network managers and DHCP clients write resolv.conf at each boot and lease. Each that is installed is told not to.
# NetworkManager's dns=none would also stop its dnsmasq, which may be the host's earlier server.
each_resolver_setting() { # COMMAND: called with the program's folder, a file in it, and its text
  "$1" /etc/NetworkManager conf.d/zz-slipway.conf '[main]\nrc-manager=unmanaged' &&
    "$1" /etc/dhcp/dhclient-enter-hooks.d zz-slipway 'make_resolv_conf() { :; }' || return 1
  for hooks in /usr/lib/dhcpcd/dhcpcd-hooks /usr/libexec/dhcpcd-hooks; do
    # shellcheck disable=SC2016
    "$1" "$hooks" 00-slipway 'skip_hooks="$skip_hooks resolv.conf"' || return 1
  done
}
has_setting() { [ ! -d "$R$1" ] || [ -f "$R$1/$2" ]; }
add_setting() {
  [ -d "$R$1" ] || return 0
  printf '# Written by slipway install, which manages /etc/resolv.conf.\n%b\n' "$3" | base64 | make_file "$1/$2" root 644 &&
    reload_settings "$1"
}
remove_setting() { [ ! -f "$R$1/$2" ] || { rm "$R$1/$2" && reload_settings "$1"; }; }
reload_settings() { # FOLDER
  if [ "$1" = /etc/NetworkManager ] && systemctl is-active --quiet NetworkManager.service; then
    systemctl reload NetworkManager.service
  elif [ "$1" = /etc/systemd/network ] && systemctl is-active --quiet systemd-networkd.service; then
    networkctl reload 2>/dev/null || true # before systemd 244 the file counts from the next boot
  fi
}

look_resolver() {
  if ! [ -f "$resolv_before" ]; then
    echo absent
  elif [ -f "$resolved_drop_in" ] && [ "$(first_server)" = 127.0.0.53 ]; then
    grep -qx 'DNS=' "$resolved_drop_in" && sed -n 's/^DNS=\(.\)/\1/p' "$resolved_drop_in" || echo 'other servers'
  elif [ -h "$resolv" ] || ! each_resolver_setting has_setting; then
    echo 'servers that another program can replace'
  else
    sed -n "s/^$resolv_mark//p" "$resolv" 2>/dev/null | grep -Fw -- "$(first_server)" || echo 'other servers'
  fi
}
save_resolver() { # FILE
  { [ ! -e "$1" ] || cat "$1"; } >"$resolv_before.new" && mv -f "$resolv_before.new" "$resolv_before"
}
make_resolver() { # SERVER...
  if [ -f "$R/run/systemd/resolve/resolv.conf" ] && [ "$(first_server)" = 127.0.0.53 ]; then
    [ -f "$resolved_drop_in" ] || save_resolver "$R/run/systemd/resolve/resolv.conf" || return 1
    # The empty line drops the host's global servers, which would be asked first, also for the cluster's domains.
    printf '[Resolve]\nDNS=\nDNS=%s\nDomains=~mesos ~thisdcos.directory ~thisdcos.global\n' "$*" | base64 | make_file "${resolved_drop_in#"$R"}" root 644 &&
      systemctl restart systemd-resolved.service
    return
  fi
  rm -f "$resolved_drop_in"
  grep -qs "^$resolv_mark" "$resolv" || save_resolver "$resolv" || return 1
  each_resolver_setting add_setting || return 1
  {
    echo "$resolv_mark$*"
    printf 'nameserver %s\n' "$@"
    echo 'options timeout:2'
    sed '/^options/s/[[:space:]]rotate//' "$resolv_before" # it would send the cluster's names to the earlier servers
  } >"$resolv_before.new" || return 1
  if [ -h "$resolv" ]; then # to the file of another program, usually in /run
    ln -sfn "$(readlink "$resolv")" "$resolv_link" && mv -f "$resolv_before.new" "$resolv" || return 1
    ! command -v restorecon >/dev/null 2>&1 || restorecon "$resolv"
  else
    cat "$resolv_before.new" >"$resolv" && rm -f "$resolv_before.new" # it may be a mount
  fi
}
restore_resolver() {
  [ -f "$resolv_before" ] || return 0
  if [ -h "$resolv_link" ] && grep -qs "^$resolv_mark" "$resolv"; then mv -f "$resolv_link" "$resolv" || return 1; fi
  if [ -f "$resolved_drop_in" ]; then
    rm -f "$resolved_drop_in" && systemctl try-restart systemd-resolved.service || return 1
    rmdir "${resolved_drop_in%/*}" 2>/dev/null
  elif grep -qs "^$resolv_mark" "$resolv"; then
    cat "$resolv_before" >"$resolv" || return 1
  fi
  each_resolver_setting remove_setting && rm -f "$resolv_link" "$resolv_before"
}

started_of() { echo "$R/var/lib/slipway/started/$1"; }
look_service() { # UNIT
  [ -f "$R/etc/systemd/system/$1" ] || { echo absent; return 0; }
  active=$(systemctl is-active "$1" 2>/dev/null)
  enabled=$(systemctl is-enabled "$1" 2>/dev/null)
  started=none
  [ -f "$(started_of "$1")" ] && read -r started <"$(started_of "$1")"
  echo "${active:-unknown} ${enabled:-disabled} $started"
}
log_of() { # UNIT SINCE: prints the last log lines of the daemon; only its error message if there is one
  journalctl --sync >/dev/null 2>&1
  said=$(journalctl --no-pager -o cat --since "@$2" "_SYSTEMD_UNIT=$1" 2>/dev/null | tail -n 25)
  [ -n "$said" ] || said=$(journalctl --no-pager -o cat -u "$1" -n 10 2>/dev/null)
  reason=$(printf '%s\n' "$said" | grep '^slipway [a-z]*: ' | uniq)
  printf '%s\n' "${reason:-$said}"
}
make_service() { # UNIT INPUTS
  started=none
  [ -f "$(started_of "$1")" ] && read -r started <"$(started_of "$1")"
  systemctl daemon-reload && systemctl enable --quiet "$1" || return 1
  systemctl reset-failed "$1" 2>/dev/null
  if [ "$started" = "$2" ]; then way=start; else way=restart; fi
  begun=$(date +%s)
  if ! said=$(systemctl "$way" "$1" 2>&1); then
    # The daemon's log lines follow, so the hints of systemctl are not needed.
    printf '%s\n' "$said" | grep -v -e '^Job for .* failed because' -e '^See "systemctl status' >&2
    case $said in
      *'a timeout was exceeded'*) echo "$1 has timed out while it started; if the host is busy, run the installer again:" ;;
      *) echo "$1 does not start:" ;;
    esac >&2
    log_of "$1" "$begun" >&2
    # A daemon exits with 2 if its settings are invalid. 78 distinguishes this from exit codes of other programs.
    [ "$(systemctl show -p ExecMainStatus --value "$1" 2>/dev/null)" = 2 ] && return 78
    return 1
  fi
  mkdir -p "$R/var/lib/slipway/started" && echo "$2" >"$(started_of "$1")"
}

exit_of() { # UNIT: prints its last log lines if the daemon has ended since make_service; systemd restarts it forever
  restarts=$(systemctl show -p NRestarts --value "$1" 2>/dev/null)
  if [ "$(systemctl is-active "$1")" = active ] && [ "${restarts:-0}" = 0 ]; then return 0; fi
  echo "$1 has started, but does not stay up:"
  log_of "$1" "$(($(date +%s) - 120))"
}

format_level() { # of the master's log; nothing if there is none
  [ ! -f "$R/var/lib/slipway/master/log/format" ] || sed -n 's/^slipway-log //p' "$R/var/lib/slipway/master/log/format"
}

# The inputs of a daemon are kept until it runs with new ones, so that an invalid setting can be rolled back.
kept_of() { echo "$R/var/lib/slipway/started/${1%.service}.kept"; }
keep_inputs() { # UNIT FILE...
  kept=$(kept_of "$1")
  started=
  [ -f "$(started_of "$1")" ] && read -r started <"$(started_of "$1")"
  [ -n "$started" ] || return 0
  [ "$(cat "$kept/started" 2>/dev/null)" != "$started" ] || return 0 # an interrupted run has changed them since
  shift
  rm -rf "$kept.new" && (umask 077 && mkdir -p "$kept.new") || return 1
  for path; do
    [ ! -f "$R$path" ] || cp -p "$R$path" "$kept.new/${path##*/}" || return 1
  done
  echo "$started" >"$kept.new/started" && rm -rf "$kept" && mv "$kept.new" "$kept"
}
restore_inputs() { # UNIT FILE...: restores them and starts the daemon with them
  unit=$1
  kept=$(kept_of "$unit")
  [ -f "$kept/started" ] || { echo "there is no previous configuration" >&2; return 1; }
  shift
  for path; do
    [ ! -f "$kept/${path##*/}" ] ||
      { cp -p "$kept/${path##*/}" "$R$path.slipway-new" && mv -f "$R$path.slipway-new" "$R$path"; } || return 1
  done
  rm -f "$(started_of "$unit")"
  make_service "$unit" "$(cat "$kept/started")"
}

# Prints why the daemon of a release would refuse these settings; without any, the current ones.
check_settings() { # ROLE RELEASE JAVA_HOME <BASE64
  program=$R$2/bin/slipway
  [ -x "$program" ] || return 0
  trial=$(mktemp -d) && (umask 077; base64 -d >"$trial/$1.conf"; : >"$trial/token") || return 1
  [ -s "$trial/$1.conf" ] || cat "$R/etc/slipway/$1.conf" >"$trial/$1.conf" || return 1
  # An agent gets its token immediately before its first start.
  [ -f "$R/etc/slipway/join-token" ] || export SLIPWAY_JOIN_TOKEN_FILE="$trial/token"
  # With that token it replaces a certificate that has expired or is for an earlier address.
  if grep -qx 'tls-folder = /etc/slipway/tls/agent' "$trial/$1.conf" && [ -f "$R/etc/slipway/tls/agent/node.pem" ]; then
    cp -pR "$R/etc/slipway/tls/agent" "$trial/tls" && rm "$trial/tls/node.pem" && export SLIPWAY_TLS_FOLDER="$trial/tls"
  fi
  JAVA_HOME=$3 "$program" config check --role "$1" "$trial/$1.conf" >"$trial/said" 2>&1
  [ $? != 2 ] || sed "s#$trial/##g; s/^slipway config check: //" "$trial/said"
  rm -rf "$trial"
}

empty_master() { # first|again: its old state is kept in a folder next to its home until the next replacement
  home=$R/var/lib/slipway/master
  [ "$1" = again ] || rm -rf "$home.replaced"
  [ ! -e "$home.replaced" ] || return 0
  systemctl stop slipway-master.service 2>/dev/null
  mkdir -p "$home" && mv "$home" "$home.replaced"
}
remove_master() { # removes the master from a host that keeps its agent
  remove_address || return 1
  systemctl disable slipway-master.service 2>/dev/null
  systemctl stop slipway-master.service 2>/dev/null
  rm -rf "$R/etc/systemd/system/slipway-master.service" "$R/etc/slipway/master.conf" "$R/etc/slipway/initial-admin" \
    "$R/etc/slipway/tls/master" "$R/var/lib/slipway/master" "$R/var/lib/slipway/master.replaced" \
    "$R/var/lib/slipway-master-jdk" "$R/etc/slipway/log.key" "$R/etc/slipway/log.key.sealed" "$R/etc/slipway/log.key.sealed.tpm" \
    "$(started_of slipway-master.service)" "$(kept_of slipway-master.service)" || return 1
  systemctl daemon-reload
}
