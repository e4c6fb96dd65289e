#!/bin/sh
# Starts Alertmanager. Debian gives it a longer name.
set -eu
cd "$MESOS_SANDBOX"
found=$(command -v "$PROGRAM" || command -v "prometheus-$PROGRAM") || {
  echo "$HOST has no program '$PROGRAM': install Alertmanager there, or set alertmanager.program or service.images=true" >&2
  exit 1
}

# Without the option alertmanager.config it only shows the alerts.
[ -e alertmanager.yml ] || echo '{route: {receiver: nobody}, receivers: [{name: nobody}]}' >alertmanager.yml

[ -z "${LOGIN:-}" ] || sh -c "$LOGIN"

case $HOST in *:*) address=[$HOST]:$PORT0 ;; *) address=$HOST:$PORT0 ;; esac
case $HOST in 127.* | localhost) listen=$address ;; *) listen=:$PORT0 ;; esac
exec "$found" --config.file=alertmanager.yml --storage.path="$PWD/data" --cluster.listen-address= \
  --web.listen-address="$listen" --web.external-url="http://$address" ${LOGIN:+--web.config.file=web.yml}
