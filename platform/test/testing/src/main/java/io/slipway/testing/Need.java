package io.slipway.testing;

import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/** What a test may need beyond a JDK and a POSIX system. {@code .ci/install} provides all of them. */
public enum Need {
    LINUX("Linux", "[ \"$(uname)\" = Linux ]"),
    LOOPBACK_ADDRESSES(
            "the addresses 127.0.0.2 to 127.0.0.7 (macOS, for each: sudo ifconfig lo0 alias 127.0.0.2 up)",
            "[ \"$(uname)\" = Linux ] || [ \"$(ifconfig lo0 | grep -c 'inet 127.0.0.[2-7] ')\" = 6 ]"),
    UUTILS("uutils (apt-get install rust-coreutils)", programs(ShellTools.UUTILS + "/dd")),
    ROOT("root on Linux", "[ \"$(id -u)\" = 0 ] && command -v setpriv"),
    NAMESPACES("root with the right to mount and to create namespaces", "unshare --net --mount --pid --fork true"),
    USER_NAMESPACES("user namespaces, or root", "unshare --user --map-root-user --mount true"),
    CGROUPS("root with writable control groups", "[ -w /sys/fs/cgroup/memory ] || [ -w /sys/fs/cgroup/cgroup.procs ]"),
    ALERTMANAGER("Alertmanager (apt-get install prometheus-alertmanager)", programs("prometheus-alertmanager")),
    BUILDAH("buildah (apt-get install buildah runc)", programs("buildah", "runc")),
    BUSYBOX("BusyBox (apt-get install busybox-static)", programs("busybox")),
    CHROMIUM("Chromium (apt-get install chromium)", programs("chromium")),
    COMPOSE(
            "Compose (micromamba create -p ~/.cache/docker-compose --override-channels -c conda-forge docker-compose)",
            "[ -x \"$HOME/.cache/docker-compose/bin/docker-compose\" ]"),
    CURL("curl (apt-get install curl)", programs("curl")),
    DEBOOTSTRAP("debootstrap (apt-get install debootstrap zstd)", programs("debootstrap", "zstd")),
    DNS_CLIENTS("dig and host (apt-get install bind9-dnsutils bind9-host)", programs("dig", "host")),
    DOCKER("Docker (apt-get install docker.io iptables)", programs("dockerd", "docker", "iptables")),
    GIT("Git (apt-get install git)", programs("git")),
    GITEA(
            "Gitea (micromamba create -p /opt/gitea --override-channels -c conda-forge gitea)",
            programs("/opt/gitea/bin/gitea")),
    GLEWLWYD(
            "Glewlwyd (.ci/glewlwyd)",
            programs("sqlite3") + " && \"$HOME/.cache/glewlwyd/usr/bin/glewlwyd\" --version"),
    HAPROXY("HAProxy (apt-get install haproxy)", programs("/usr/sbin/haproxy")),
    KEEPALIVED("keepalived (apt-get install keepalived)", programs("/usr/sbin/keepalived")),
    LEGO("lego and BIND (apt-get install lego bind9)", programs("lego", "/usr/sbin/named")),
    HISTORY("a clone with its Git history (git fetch --unshallow)", "git cat-file -e " + PreviousRelease.LAST.commit()),
    IMAGES(
            "a registry and programs for images (apt-get install docker-registry redis-tools busybox-static)",
            programs("docker-registry", "redis-check-rdb", "busybox")),
    MESOS_GO(
            "Go and mesos-go (apt-get install golang-go golang-github-mesos-mesos-go-dev)",
            programs("go") + " && [ -d /usr/share/gocode/src/github.com/mesos/mesos-go ]"),
    MINIO(
            "MinIO (micromamba create -p ~/.cache/minio --override-channels -c conda-forge minio-server)",
            "[ -x \"$HOME/.cache/minio/bin/minio\" ]"),
    MINISIGN("minisign (apt-get install minisign)", programs("minisign")),
    NETWORK_TOOLS("network tools (apt-get install iproute2 nftables conntrack)", programs("ip", "nft", "conntrack")),
    NODE("Node.js and npm (apt-get install npm)", programs("node", "npm")),
    OPENSSL("OpenSSL (apt-get install openssl)", programs("openssl")),
    SKOPEO("skopeo (apt-get install skopeo)", programs("skopeo")),
    PEBBLE("Pebble (apt-get install pebble)", programs("pebble")),
    PODMAN("Podman (apt-get install podman catatonit)", programs("podman", "catatonit")),
    POSTGRESQL(
            "PostgreSQL (apt-get install postgresql patroni python3-etcd etcd-server pgbackrest)",
            programs("patroni", "etcd", "pgbackrest") + " && ls /usr/lib/postgresql/*/bin/initdb"),
    POSTGRESQL_18(
            "PostgreSQL 18 (micromamba create -p /opt/postgresql-18 --override-channels -c conda-forge postgresql=18)",
            programs("/opt/postgresql-18/bin/pg_upgrade")),
    PROMETHEUS("Prometheus (apt-get install prometheus)", programs("/usr/bin/prometheus", "promtool")),
    PYSPARK(
            "PySpark (micromamba create -p ~/.cache/pyspark-4.1.2 --override-channels -c conda-forge pyspark=4.1.2"
                    + " grpcio-status zstandard)",
            "ls \"$HOME\"/.cache/pyspark-4.1.2/conda-meta/grpcio-status-* >/dev/null 2>&1"),
    RESTIC("restic (apt-get install restic)", programs("restic")),
    RESTIC_OF_DEBIAN_13("restic 0.18 (.ci/restic)", "\"$HOME/.cache/restic-0.18/usr/bin/restic\" version"),
    RPM("rpm and man (apt-get install rpm man-db)", programs("rpm", "man")),
    RSYSLOG("rsyslog (apt-get install rsyslog)", programs("/usr/sbin/rsyslogd")),
    SHOP_IMAGES(
            "programs for images (apt-get install nginx-light postgresql-15 python3-pip python3-pg8000 python3-redis)",
            programs("/usr/sbin/nginx", "/usr/lib/postgresql/15/bin/initdb")
                    + " && /usr/bin/python3.11 -c 'import pip, pg8000, redis'"),
    SOPS(
            "sops and age (micromamba create -p ~/.cache/sops --override-channels -c conda-forge go-sops;"
                    + " apt-get install age)",
            programs("age-keygen") + " && [ -x \"$HOME/.cache/sops/bin/sops\" ]"),
    TPM(
            "root and a simulated TPM (apt-get install systemd swtpm tpm2-tools libtss2-tcti-swtpm0)",
            "[ \"$(id -u)\" = 0 ] && " + programs("/usr/bin/systemd-creds", "swtpm", "tpm2_pcrextend")),
    WIREGUARD("WireGuard (apt-get install wireguard-tools wireguard-go)", programs("wg", "wireguard-go")),
    SSH("OpenSSH's client (apt-get install openssh-client)", programs("ssh", "ssh-keygen", "ssh-agent"));

    private static final Map<Need, Boolean> PROBED = new ConcurrentHashMap<>();

    private final String description;
    private final String probe;

    /** @param probe a shell command that succeeds if the need is met */
    Need(String description, String probe) {
        this.description = description;
        this.probe = probe;
    }

    private static String programs(String... names) {
        return "command -v " + String.join(" && command -v ", names);
    }

    /** Returns what is needed and how to get it. */
    public String description() {
        return description;
    }

    /** Returns whether this machine has it. */
    public boolean isMet() {
        return PROBED.computeIfAbsent(
                this,
                need -> Commands.attempt(List.of("sh", "-c", probe), "", Map.of())
                                .exitCode()
                        == 0);
    }
}
