# Functions that provide restic 0.14 or later, keepalived, lego and nft. They follow steps.sh.
# shellcheck shell=sh
fits() { # NAME PROGRAM
  if [ "$1" = restic ]; then
    "$2" version 2>/dev/null | grep -Eq '^restic (0\.(1[4-9]|[2-9][0-9])|[1-9][0-9]*)\.'
  else
    "$2" --version >/dev/null 2>&1
  fi
}
has_program() { fits "$1" "$R/usr/local/bin/$1" || fits "$1" "$1"; }
install_program() { # NAME PACKAGE
  install_packages "$2"
  has_program "$1"
}
receive_program() { # NAME DIGEST <PROGRAM
  target=$R/usr/local/bin/$1
  mkdir -p "${target%/*}" && cat >"$target.part" && chmod 755 "$target.part" &&
    [ "$(digest <"$target.part")" = "$2" ] && fits "$1" "$target.part" && mv "$target.part" "$target" && return 0
  rm -f "$target.part"
  return 1
}
