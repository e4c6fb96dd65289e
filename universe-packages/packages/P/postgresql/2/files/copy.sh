#!/bin/sh
# Asks the node's program for a consistent copy in the folder "copy" of its volume, and waits for the answer.
set -eu
cd "$POSTGRESQL_VOLUME/run"
id=$$-$(date +%s)
mkdir "copy-request-$id"
waited=0
until [ -f "copy-answer-$id" ]; do
  waited=$((waited + 1))
  if [ ! -e node.pem ] || { [ $waited -gt 60 ] && rmdir "copy-request-$id" 2>/dev/null; }; then
    echo "the node of PostgreSQL does not run, or still makes an earlier copy" >&2
    exit 1
  fi
  sleep 1
done
answer=$(cat "copy-answer-$id")
rm -f "copy-answer-$id"
[ "$answer" = "done" ] || { echo "$answer" >&2; exit 1; }
