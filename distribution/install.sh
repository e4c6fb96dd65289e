#!/bin/sh
# Downloads a release of Slipway, verifies it, and installs it for one user. It needs no root.
set -eu

usage() {
  cat <<'TXT'
Usage: sh install.sh --version VERSION --url URL (--key KEY | --unsigned) [--jre] [--prefix DIR]

  --version VERSION  such as 0.5.0
  --url URL          the folder that has the archive, SHA256SUMS and SHA256SUMS.minisig: https, http or file
  --key KEY          the publisher's public key of minisign, a line that begins with RW. Needs minisign or OpenSSL 3
  --unsigned         check only the checksum. That finds a damaged download, but not a forged one
  --jre              take the archive that has a Java runtime for this kind of machine
  --prefix DIR       install into DIR/share/slipway, and link DIR/bin/slipway (default: ~/.local)

Example:
  sh install.sh --version 0.5.0 --url https://files.example/slipway/0.5.0 --key RWQ...

Exit codes: 0 installed, 1 failed or refused, 2 wrong options.
TXT
}

fail() { echo "install.sh: $1" >&2; exit "${2:-1}"; }
has() { command -v "$1" >/dev/null 2>&1; }

version='' url='' key='' unsigned='' platform='' prefix=${HOME:-}/.local
while [ $# -gt 0 ]; do
  case $1 in --version | --url | --key | --prefix) [ -n "${2:-}" ] || fail "$1 needs a value; see --help" 2 ;; esac
  case $1 in
    --version) version=${2#v}; shift ;;
    --url) url=${2%/}; shift ;;
    --key) key=$(printf '%s\n' "$2" | tr -d '\r' | awk 'NF { key = $NF } END { print key }'); shift ;;
    --prefix) prefix=$2; shift ;;
    --unsigned) unsigned=true ;;
    --jre) platform=-$(uname -s | tr '[:upper:]' '[:lower:]')-$(uname -m) ;;
    -h | --help) usage; exit 0 ;;
    *) fail "unknown argument '$1'; see --help" 2 ;;
  esac
  shift
done
case $version in '' | *[!0-9A-Za-z.-]*) fail "--version '$version': expected a version such as 0.5.0" 2 ;; esac
[ -n "$url" ] || fail "--url is missing: the address of the folder with the release" 2
case ${#key}:$key:$unsigned in
  56:RW*: | 0::true) ;;
  0::) fail "--key is missing: the publisher's public key. For a release without a signature, use --unsigned" 2 ;;
  *:true) fail "--key and --unsigned cannot be used together" 2 ;;
  *) fail "--key: expected a public key of minisign, 56 characters that begin with RW" 2 ;;
esac
has curl || has wget || fail "curl or wget is needed"

mkdir -p "$prefix/share/slipway" "$prefix/bin" || fail "cannot write to $prefix; choose another --prefix"
prefix=$(cd "$prefix" && pwd)
releases=$prefix/share/slipway
work=$(mktemp -d "$releases/.download.XXXXXX")
trap 'rm -rf "$work"' EXIT
trap 'exit 130' INT TERM HUP
cd "$work"

fetch() {
  if has curl; then curl -fsSL --retry 3 -o "$1" "$url/$1"; else wget -q -O "$1" "$url/$1"; fi ||
    fail "cannot download $url/$1; nothing was installed"
}

signed() {
  if has minisign; then minisign -V -q -P "$key" -m SHA256SUMS; return; fi
  openssl version 2>/dev/null | grep -q '^OpenSSL [3-9]' || fail "minisign or OpenSSL 3 is needed to check the signature"
  # minisign signs the BLAKE2b hash with Ed25519. Its key and its signature begin with 10 bytes that name the key.
  { echo MCowBQYDK2VwAyEA | openssl base64 -d; echo "$key" | openssl base64 -d | tail -c 32; } >key.der
  sed -n 2p SHA256SUMS.minisig | openssl base64 -d -A | tail -c 64 >signature
  openssl dgst -blake2b512 -binary SHA256SUMS >hashed
  openssl pkeyutl -verify -pubin -keyform DER -inkey key.der -rawin -in hashed -sigfile signature >/dev/null 2>&1
}

archive=slipway-$version$platform.tar.gz
fetch SHA256SUMS
if [ -n "$key" ]; then
  fetch SHA256SUMS.minisig
  signed || fail "$url/SHA256SUMS was not signed with this key, or was changed since; nothing was installed"
fi
expected=$(awk -v name="$archive" '$2 == name { print $1 }' SHA256SUMS)
[ -n "$expected" ] || fail "$url has no $archive, only: $(awk '/[.]tar[.]gz$/ { printf "%s ", $2 }' SHA256SUMS)"
echo "Downloading $url/$archive" >&2
fetch "$archive"
actual=$(if has sha256sum; then sha256sum "$archive"; else shasum -a 256 "$archive"; fi)
[ "${actual%% *}" = "$expected" ] || fail "$archive does not have the checksum that SHA256SUMS names; nothing was installed"

# Each release has a folder of its own, so a cluster that is running keeps its files.
tar -xzf "$archive" --no-same-owner
home=$releases/$version-$(echo "$expected" | cut -c 1-12)
[ -d "$home" ] || mv "slipway-$version" "$home"

link() { # makes $2 a link to $1, unless the release lacks that
  [ -e "$1" ] || return 0
  mkdir -p "${2%/*}"
  if [ -e "$2" ] && [ ! -h "$2" ]; then
    [ "${2##*/bin/}" != slipway ] || fail "$2 exists and is no link; move it away, and run this again"
    echo "install.sh: kept $2, which is no link; that of this release is $1" >&2
    return
  fi
  ln -sf "$1" "$2"
}
link "$home/bin/slipway" "$prefix/bin/slipway"
link "$home/completion/slipway.bash" "$prefix/share/bash-completion/completions/slipway"
link "$home/completion/slipway.fish" "$prefix/share/fish/vendor_completions.d/slipway.fish"
link "$home/completion/_slipway" "$prefix/share/zsh/site-functions/_slipway"
for page in "$home"/manual/man1/*.1; do link "$page" "$prefix/share/man/man1/${page##*/}"; done

if [ -n "$key" ]; then checked="signature and checksum"; else checked="checksum only"; fi
echo "Installed Slipway $version in $home (verified: $checked)."
case :$PATH: in
  *":$prefix/bin:"*) ;;
  *) echo "Add it to your PATH: export PATH=\"$prefix/bin:\$PATH\"" ;;
esac
echo "Next: 'slipway demo', or 'slipway help getting-started'."
