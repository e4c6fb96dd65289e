# Functions that provide restic 0.14 or later. They follow steps.sh.
# shellcheck shell=sh
fits() { # PROGRAM
  "$1" version 2>/dev/null | grep -Eq '^restic (0\.(1[4-9]|[2-9][0-9])|[1-9][0-9]*)\.'
}
has_restic() { fits "$R/usr/local/bin/restic" || fits restic; }
install_restic() {
  if command -v apt-get >/dev/null 2>&1; then
    timeout 60 apt-get -q -o Acquire::Retries=0 update
    DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=120 -o Acquire::Retries=0 \
      --no-install-recommends install restic
  elif command -v dnf >/dev/null 2>&1; then
    dnf -q -y install restic
  fi </dev/null
  has_restic
}
receive_restic() { # DIGEST <PROGRAM
  target=$R/usr/local/bin/restic
  mkdir -p "${target%/*}" && cat >"$target.part" && chmod 755 "$target.part" &&
    [ "$(digest <"$target.part")" = "$1" ] && fits "$target.part" && mv "$target.part" "$target" && return 0
  rm -f "$target.part"
  return 1
}
