# An image for the option node.image. Agents build it as localhost/slipway/postgresql:debian-N, with BASE=debian:N-slim.
# Data can only be opened by the major version of PostgreSQL that created it: Debian 13 has 17, and Debian 12 has 15.
# The same release of Debian also keeps the order of texts in indexes. Slipway brings the node's program and the command.
ARG BASE=debian:13-slim
FROM $BASE
# Further Debian packages, such as postgresql-17-postgis-3.
ARG EXTENSIONS=
RUN mkdir -p /usr/share/man/man1 /etc/postgresql-common/createcluster.d \
 && echo 'create_main_cluster = false' >/etc/postgresql-common/createcluster.d/none.conf \
 && apt-get update \
 && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
      postgresql patroni python3-etcd python3-idna etcd-server pgbackrest \
      ca-certificates openssl default-jre-headless $EXTENSIONS \
 && rm -rf /var/lib/apt/lists/*
