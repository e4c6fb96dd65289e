# Functions that provide the programs of the package postgresql. They follow steps.sh.
# shellcheck shell=sh
has_file() { for file; do [ -x "$file" ] && return 0; done; return 1; }
has_usual() { has_file "$R/usr/bin/$1" "$R/usr/local/bin/$1"; }
postgresql_lacks() { # prints Debian's packages for what is missing
  has_usual postgres || has_file "$R"/usr/lib/postgresql/*/bin/postgres "$R"/usr/pgsql-*/bin/postgres || echo postgresql
  has_usual patroni || echo patroni python3-etcd python3-idna
  has_usual etcd || echo etcd-server
  has_usual pgbackrest || echo pgbackrest
  has_usual openssl || echo openssl
}

# Debian would start these servers. Those that the host had before are left alone.
without_services() { # PACKAGE...
  for package; do
    case $package in
      postgresql)
        mkdir -p "$R/etc/postgresql-common/createcluster.d" &&
          echo 'create_main_cluster = false' >"$R/etc/postgresql-common/createcluster.d/slipway.conf" ;;
      patroni | etcd-server) systemctl mask "${package%-server}.service" ;;
    esac || return 1
  done
}

# shellcheck disable=SC2046,SC2086
provide_postgresql() { # prints the packages that it has installed
  wanted=$(postgresql_lacks)
  [ -n "$wanted" ] || return 0
  command -v apt-get >/dev/null 2>&1 || { echo 'it has no apt-get to install' $wanted >&2; return 1; }
  said=$({ without_services $wanted && install_packages $wanted; } 2>&1) ||
    { echo 'apt-get cannot install' $wanted "($(echo "$said" | tail -n 1))" >&2; return 1; }
  # After an upgrade of the system, "apt autoremove" must not take the version that the data needs.
  for server in "$R"/usr/lib/postgresql/*; do apt-mark manual "postgresql-${server##*/}"; done >/dev/null 2>&1
  echo $wanted
}
