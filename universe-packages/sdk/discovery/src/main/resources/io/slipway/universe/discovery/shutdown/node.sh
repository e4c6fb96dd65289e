# Runs a node: sh node.sh SECONDS COMMAND... After SIGTERM the node may take as long as it needs to move its data, if it
# writes to the file 'leaving' regularly. A node that does neither that nor exit within SECONDS is killed.
limit=$1
shift
watch() {
  trap '' TERM
  left=$limit
  last=
  while [ "$left" -gt 0 ]; do
    sleep 1
    left=$((left - 1))
    beat=$(cat leaving 2>/dev/null)
    [ "$beat" = "$last" ] || left=$limit
    last=$beat
  done
  # In a subshell, so that a closed log pipe kills only that.
  (echo "the node did not end within $limit s of SIGTERM and is killed" >&2)
  kill -9 "$node"
}
end() {
  kill -s TERM "$node" 2>/dev/null
  [ -n "$watcher" ] && return
  watch &
  watcher=$!
}
rm -f leaving
watcher=
early=
trap 'early=yes' TERM # this script must not end before the node
"$@" &
node=$!
trap end TERM
[ -z "$early" ] || end
while :; do
  wait "$node"
  code=$?
  kill -0 "$node" 2>/dev/null || break
done
[ -z "$watcher" ] || kill -9 "$watcher" 2>/dev/null
exit "$code"
