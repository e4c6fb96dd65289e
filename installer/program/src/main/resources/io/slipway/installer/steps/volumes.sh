# shellcheck shell=sh
# Prints the volumes of this host's agent, whether it runs or not, as lines of "PLACE NAME". Changes nothing, and fails
# if it cannot tell. Requires steps.sh.
work=$R/var/lib/slipway/agent/agents/0

folders_in() { # PLACE ROOT
  for folder in "$2"/volumes/*/* "$2"/volumes-lost/*/*/*; do
    [ ! -d "$folder" ] || printf '%s %s\n' "$1" "${folder#"$R"}"
  done
}
further_disks() {
  grep -s '^resources *=' "$R/etc/slipway/agent.conf" | grep -ioE '\[(PATH|MOUNT):[^]]+' | cut -d: -f2- | sort -u
}
engine() {
  if command -v docker >/dev/null 2>&1; then docker --host "unix://$socket" "$@"; else podman --url "unix://$socket" "$@"; fi
}
# An engine does not know who has created a volume. So only these are left out: anonymous ones, those with storage
# elsewhere, and those that only foreign containers use.
engine_volumes() {
  [ -s "$work/meta/engine-label" ] && [ -s "$work/meta/engine-socket" ] || return 0
  read -r label <"$work/meta/engine-label"
  read -r socket <"$work/meta/engine-socket"
  command -v docker >/dev/null 2>&1 || command -v podman >/dev/null 2>&1 || [ -S "$socket" ] || return 0
  names=$(engine volume ls --quiet --filter driver=local) || return 1
  for name in $(printf '%s\n' "$names" | grep -vxE '[0-9a-f]{64}'); do
    options=$(engine volume inspect --format '{{.Options}}' "$name") &&
      users=$(engine ps --all --quiet --filter "volume=$name") &&
      ours=$(engine ps --all --quiet --filter "volume=$name" --filter "label=$label") || return 1
    case $options in *type:nfs* | *type:cifs* | *type:tmpfs*) continue ;; esac
    if [ -z "$users" ] || [ -n "$ours" ]; then echo "ENGINE $name"; fi
  done
}

folders_in HOME "$work"
further_disks | while read -r disk; do folders_in DISK "$R$disk"; done
engine_volumes </dev/null || { echo "the engine at $socket does not answer the program docker or podman" >&2; exit 1; }
