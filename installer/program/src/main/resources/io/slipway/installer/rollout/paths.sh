# shellcheck shell=sh disable=SC2154
# Prints "host PLACE ANSWER" and "container PLACE ANSWER" for what this host and a container on its bridge reach, or
# "skipped WHY" if no container starts; and "resolver ANSWER" for a look-up as programs make it.
# Requires: the function reach, from_host, from_container.
PATH=$PATH:/usr/local/sbin:/usr/sbin:/sbin:/usr/local/bin:/usr/bin:/bin
name=slipway-postflight

ask() { # WHO PREFIX PLACES: a daemon may have just started
  for _ in 1 2 3; do
    # shellcheck disable=SC2086
    said=$(reach "$2" $3 2>/dev/null </dev/null) || said="the probe does not run"
    printf '%s\n' "$said" | grep -qv ' ok$' || break
    sleep 1
  done
  printf '%s\n' "$said" | sed "s/^/$1 /"
}
by_address() { # PLACE...: the host's resolver may be on its loopback address
  for place; do
    host=$(printf '%s\n' "$place" | sed 's#^[a-z]*:/*##; s#[:/].*##')
    address=$(getent ahostsv4 "$host" | sed -n '1s/ .*//p')
    case $address in
      127.*) ;;
      *) printf '%s\n' "$place" | sed "s#\([:/]\)$host#\1${address:-$host}#" ;;
    esac
  done
}
start() { # an empty image with the host's programs needs no registry
  set --
  for folder in /usr /bin /lib /lib64; do [ ! -e $folder ] || set -- "$@" --volume $folder:$folder:ro; done
  tar -cf - -T /dev/null | $engine import - localhost/$name &&
    $engine run --detach --rm --name $name --network bridge --security-opt label=disable --stop-signal KILL "$@" \
      localhost/$name /bin/sleep 120
}
clean() { { $engine rm --force $name; $engine rmi --force localhost/$name; } </dev/null >/dev/null 2>&1; }

resolve() {
  for _ in 1 2 3 4 5; do
    getent hosts leader.mesos >/dev/null && { echo 'resolver ok'; return; }
    sleep 1
  done
  echo "resolver leader.mesos is unknown; /etc/resolv.conf has $(grep -s -m 1 ^nameserver /etc/resolv.conf || echo no server) first"
}

[ -z "$from_host" ] || { ask host '' "$from_host"; resolve; }

engine=$(command -v docker || command -v podman) || exit 0
# shellcheck disable=SC2086
places=$(by_address $from_container)
[ -n "$places" ] || exit 0
clean
if said=$(start 2>&1 </dev/null) && pid=$($engine inspect --format '{{.State.Pid}}' $name) && [ "$pid" != 0 ]; then
  ask container "nsenter --target $pid --net" "$places"
else
  echo "skipped $(printf '%s\n' "$said" | tail -n 2 | tr '\n' ' ')"
fi
clean
exit 0
