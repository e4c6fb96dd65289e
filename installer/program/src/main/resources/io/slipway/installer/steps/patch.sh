# shellcheck shell=sh
# Functions for 'slipway install patch'. The command runs in a session of its own, so that it outlives the connection,
# and leaves its result in files, so that an installer that continues does not run it twice. ID names one attempt.
patch=$R/var/lib/slipway/patch
same_boot=$R/run/slipway-patch-boot # /run is empty after a boot

patch_runs() { [ -e "$patch/lock" ] && ! flock -n "$patch/lock" true; }

patch_run() { # ID <BASE64: starts it once; prints "running", "lost", or its exit code
  if patch_runs; then echo running; return 0; fi
  if [ "$(cat "$patch/id" 2>/dev/null)" = "$1" ]; then
    grep -s . "$patch/status" || echo lost
    return 0
  fi
  rm -rf "$patch" && (umask 077; mkdir -p "$patch" && base64 -d >"$patch/command") && echo "$1" >"$patch/id" &&
    sync "$patch/id" || return 1
  (
    flock 8 && cd / || exit 1
    # shellcheck source=/dev/null
    if [ -f "$R/etc/slipway/proxy.env" ]; then set -a; . "$R/etc/slipway/proxy.env"; set +a; fi
    # shellcheck disable=SC2016
    setsid sh -c 'sh "$1/command" 8>&-; echo $? >"$1/status"; sync "$1/status"' sh "$patch" </dev/null >"$patch/output" 2>&1 &
  ) 8>"$patch/lock" && echo running
}

patch_output() { tail -c 1000000 "$patch/output" 2>/dev/null; true; }

patch_reboot() { # reboots once; prints "rebooted" after that
  if [ -e "$patch/reboot" ] && [ ! -e "$same_boot" ]; then echo rebooted; return 0; fi
  mkdir -p "$patch" "${same_boot%/*}" && : >"$same_boot" && : >"$patch/reboot" && sync "$patch/reboot" || return 1
  is_stopping || systemctl reboot || is_stopping
}

is_stopping() { [ "$(systemctl is-system-running 2>/dev/null)" = stopping ]; }

patch_missing() { # UNIT...: prints what does not run
  if is_stopping; then echo "the host is shutting down"; return 0; fi
  for unit; do
    state=$(systemctl is-active "$unit") || echo "$unit is $state, see 'journalctl -u $unit' there"
  done
}

patch_forget() { rm -rf "$patch" "$same_boot"; }
