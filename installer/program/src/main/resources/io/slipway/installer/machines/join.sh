# Downloads and verifies the release, whose installer does the rest. It can be repeated until it has succeeded.
# Requires: folder, url, name, digest.
# shellcheck shell=sh disable=SC2154
set -eu
umask 077
fail() { echo "slipway: this machine has not joined: $1" >&2; exit 1; }
archive=$folder/$name

download() {
  if command -v curl >/dev/null 2>&1; then
    curl --fail --silent --show-error --location --globoff --connect-timeout 20 --speed-limit 1000 --speed-time 60 \
      --output "$archive" "$url"
  elif command -v wget >/dev/null 2>&1; then
    wget --no-verbose --tries 1 --timeout 60 --output-document "$archive" "$url"
  else
    fail 'it has neither curl nor wget; add one to its image'
  fi
}

attempt=1
until download; do
  [ $attempt -lt 10 ] || fail "${url%%\?*} could not be downloaded; check the address, then run: sh $0"
  sleep $((attempt * 3))
  attempt=$((attempt + 1))
done
found=$(sha256sum <"$archive" | cut -c -64)
if [ "$found" != "$digest" ]; then
  rm -f "$archive"
  fail "${url%%\?*} has the SHA-256 $found; expected $digest. Put the cluster's $name there, then run: sh $0"
fi

rm -rf "$folder/release"
mkdir "$folder/release"
tar -xzf "$archive" -C "$folder/release" --strip-components=1 --no-same-owner
"$folder/release/bin/slipway" install join "$folder/order.json" "$archive"
rm -rf "$folder"
