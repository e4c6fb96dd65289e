# shellcheck shell=sh
# Functions for what the installers of a team share on a master. Requires steps.sh.
shared=$R/var/lib/slipway/installer

only_in() { # CLUSTER FUNCTION ARGUMENT...
  [ "$(installed_cluster)" = "$1" ] || return 0
  shift
  umask 077
  "$@"
}

stat_field() { sed 's/.*) //' "/proc/$1/stat" 2>/dev/null | cut -d ' ' -f "$2"; } # PID NUMBER, counted from the state
started() { echo "$(stat_field "$1" 20)@$(cat /proc/sys/kernel/random/boot_id)"; } # PID

# The process of this SSH connection. A lock ends with it, so an installer that is killed leaves none behind.
connection() {
  pid=$PPID
  while [ "${pid:-0}" -gt 1 ]; do
    case $(cat "/proc/$pid/comm") in sshd* | dropbear*) echo "$pid" && return ;; esac
    pid=$(stat_field "$pid" 2)
  done
  echo "$PPID"
}

put() { cat >"$shared/$1.new" && sync "$shared/$1.new" && mv -f "$shared/$1.new" "$shared/$1"; } # NAME <CONTENT

take_lock() { # FOLDER-ID DESCRIPTION: prints who has the lock, if another folder does
  mkdir -p "$shared" || return 1
  {
    flock -w 10 8 || return 1
    if [ -f "$shared/holder" ] && read -r pid start folder who <"$shared/holder" &&
      [ "$folder" != "$1" ] && [ "$(started "$pid")" = "$start" ]; then
      echo "$who, through process $pid"
    else
      pid=$(connection)
      echo "$pid $(started "$pid") $1 $2" >"$shared/holder"
    fi
  } 8<"$shared"
}

release_lock() { # FOLDER-ID
  if grep -qsF " $1 " "$shared/holder"; then rm -f "$shared/holder"; fi
}

read_shared() { [ ! -f "$shared/$1" ] || cat "$shared/$1"; } # NAME
write_shared() { mkdir -p "$shared" && printf '%s\n' "$2" | put "$1"; } # NAME CONTENT
