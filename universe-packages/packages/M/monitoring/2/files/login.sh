#!/bin/sh
# Writes web.yml, with which Prometheus and Alertmanager require a login. Images have no program for bcrypt, so the
# package manager stores the hash, followed by the password that it belongs to.
set -eu
if [ "${PASSWORD_HASH#* }" != "$(printf %s "$PASSWORD" | tr -d ' \t\r\n')" ]; then
  echo "the password has changed: run 'slipway package update monitoring --app-id ${MARATHON_APP_ID%/*} --set security.login=true'" >&2
  exit 1
fi
echo "basic_auth_users: {slipway: '${PASSWORD_HASH%% *}'}" >web.yml
