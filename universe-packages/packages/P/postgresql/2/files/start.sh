#!/bin/sh
# Starts a node. PostgreSQL refuses to run as root, so a task of root continues as postgres, or else as nobody.
set -eu
fail() {
  echo "$*" >&2
  exit 1
}
java=$(command -v java) || fail "missing programs: java. Add a JRE of version 17 or later to the image of node.image"
java=$(readlink -f "$java")
volume=$(cd "$POSTGRESQL_VOLUME" && pwd -P)
jars=$MESOS_SANDBOX/node
SLIPWAY_TOKEN=${SLIPWAY_ACCOUNT_TOKEN:-${SLIPWAY_TOKEN:-}}
as=
case $POSTGRESQL_VOLUME:$POSTGRESQL_BACKUP_LOCATION in /*:/*)
  [ "$(stat -c %m "$POSTGRESQL_BACKUP_LOCATION" 2>/dev/null || echo /)" != / ] ||
    fail "backups in $POSTGRESQL_BACKUP_LOCATION would be lost with the container. Set the option backup.mount=true" ;;
esac

if [ "$(id -u)" = 0 ]; then
  command -v setpriv >/dev/null || fail "missing programs: setpriv. Install util-linux"
  user=postgres
  id $user >/dev/null 2>&1 || user=nobody
  owner=$(id -u $user):$(id -g $user)
  as="setpriv --reuid=${owner%:*} --regid=${owner#*:} --clear-groups --no-new-privs"
  chown -hR "$owner" "$volume"
  case $POSTGRESQL_BACKUP_LOCATION in /*)
    backups=$POSTGRESQL_BACKUP_LOCATION$MARATHON_APP_ID
    (umask 022 && mkdir -p "$backups" && chown -h "$owner" "$backups") || echo "$user must be able to write $backups" >&2 ;;
  esac
  if ! $as test -w "$volume" || ! $as test -x "$java"; then
    # They are below a closed folder such as /root, so they get another path, which only this task sees.
    if [ "${1:-}" != private ]; then
      unshare --mount true || fail "the user $user cannot reach $volume or $java. Give Slipway a --home that it can reach"
      exec unshare --mount --propagation slave /bin/sh -c "$POSTGRESQL_START" postgresql private
    fi
    view=/run/slipway-postgresql
    mkdir -p $view
    mount -t tmpfs -o mode=755 view $view
    mkdir $view/data $view/java
    mount --bind "$volume" $view/data
    volume=$view/data
    if ! $as test -x "$java"; then
      mount --bind "${java%/bin/java}" $view/java
      java=$view/java/bin/java
    fi
  fi
else
  id -un >/dev/null 2>&1 || fail "PostgreSQL needs an account for the uid $(id -u). Add one to the agent, or set node.image"
fi

umask 077
cd "$volume"
$as rm -rf run
$as mkdir run
cd run
if [ -n "$as" ]; then
  tar -chf - -C "$MESOS_SANDBOX" node | $as tar -xf -
  jars=node
fi
export POSTGRESQL_VOLUME="$volume" HOME="$volume/run" SLIPWAY_TOKEN
# shellcheck disable=SC2086 # a command with its options
exec $as "$java" -Xmx32m -Xmn4m -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -XX:-UsePerfData -XX:+ExitOnOutOfMemoryError \
  -cp "$jars/*" io.slipway.universe.postgresql.PostgresNode
