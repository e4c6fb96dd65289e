# shellcheck shell=sh
# Functions for restoring masters. Requires steps.sh. A home that a restore has prepared has the TOKEN of that restore.
home=$R/var/lib/slipway/master

survey() {
  echo "cluster=$(installed_cluster)"
  echo "token=$(cat "$home/restore-token" 2>/dev/null)"
  if [ -f "$home/log/format" ] && ! grep -qx new "$home/log/format"; then echo log=yes; fi
  if [ "$(systemctl is-active slipway-master.service 2>/dev/null)" = active ]; then echo active=yes; fi
  if [ -f "$R/var/lib/slipway/agent/agents/0/meta/agent.json" ]; then echo agent=yes; fi
  echo "epoch=$(cut -d ' ' -f 2 "$R/var/lib/slipway/agent/agents/0/meta/epochs" 2>/dev/null | sort -n | tail -n 1)"
}

set_aside() { # TOKEN: the master must not start by itself with an empty home
  if [ -f "$R/etc/systemd/system/slipway-master.service" ]; then
    systemctl disable slipway-master.service && systemctl stop slipway-master.service || return 1
  fi
  # Within the home, which may be a mount. Backups and bundles stay where the next master finds them.
  for name in restore-token restored restoring.json restore-report.txt log; do
    [ ! -e "$home/$name" ] || { mkdir -p "$home/before-$1" && mv "$home/$name" "$home/before-$1/"; } || return 1
  done
}

# The state in a scheduled backup is plain text. A master with a key gets it in memory, not on its disk.
memory=$R/run/slipway-restore
received() { if [ -n "$(log_keys)" ]; then echo "$memory/master.backup"; else echo "$home.backup"; fi; }
receive_backup() { # <BACKUP
  (umask 077; mkdir -p "$memory" && cat >"$(received)")
}

restore_backup() { # TOKEN RELEASE JAVA_HOME OPTION...
  token=$1 program=$R$2/bin/slipway java=$3
  shift 3
  if grep -qs '^LoadCredentialEncrypted=' "$R/etc/systemd/system/slipway-master.service"; then
    (umask 077; unseal /etc/slipway/log.key.sealed >"$memory/log.key") || { rm -rf "$memory"; return 1; }
    export SLIPWAY_LOG_KEY_FILE="$memory/log.key"
  fi
  JAVA_HOME=$java "$program" restore "$(received)" --config "$R/etc/slipway/master.conf" "$@"
  status=$?
  rm -rf "$home.backup" "$memory"
  [ $status = 0 ] && (umask 077; echo "$token" >"$home/restore-token") && sync "$home/restore-token"
}

restore_report() {
  [ -e "$home/restoring.json" ] || cat "$home/restore-report.txt"
}

backup_folder() { # PATH: one that exists may be a mount, and is left as it is
  [ -d "$R$1" ] || make_folder "$1" slipway 700
}

file_system() { # FILE: prints nothing if it is missing
  [ ! -f "$R$1" ] || stat -f -c %T "$R$1"
}

listens() { # ADDRESS PORT
  # shellcheck disable=SC2016
  if timeout 3 bash -c ': <"/dev/tcp/$0/$1"' "$1" "$2" 2>/dev/null; then echo yes; fi
}
