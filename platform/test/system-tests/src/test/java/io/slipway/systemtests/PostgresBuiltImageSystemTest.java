package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.SystemTest;
import io.slipway.testing.UserCache;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A laptop without root has an engine but no PostgreSQL, and reaches Debian's packages only through a proxy. */
@LongTest(guards = "postgresql")
@SystemTest(part = Part.SERVICES)
@Needs({Need.NAMESPACES, Need.NETWORK_TOOLS, Need.DOCKER, Need.IMAGES, Need.CURL, Need.DEBOOTSTRAP, Need.RESTIC})
class PostgresBuiltImageSystemTest {
    private static final String IMAGE = "localhost/slipway/postgresql:debian-13";

    /** Makes the base image in place of Docker Hub, and prints the mirror that it uses. */
    private static final String BASE = """
            if [ ! -e "$1" ]; then
              mkdir -p "$0" "${1%/*}" && mount -t tmpfs -o mode=755 root "$0"
              debootstrap --variant=minbase trixie "$0" $(apt-get indextargets --format '$(REPO_URI)' | head -n 1) >&2
              printf '#!/bin/sh\\nexit 101\\n' | install /dev/stdin "$0/usr/sbin/policy-rc.d"
              echo force-unsafe-io >"$0/etc/dpkg/dpkg.cfg.d/image"
              echo 'Acquire::Retries "0";' >"$0/etc/apt/apt.conf.d/once"
              tar -cf "$1.part" -C "$0" --exclude='*.deb' . && mv "$1.part" "$1"
            fi
            tar -xOf "$1" ./etc/apt/sources.list | cut -d ' ' -f 2
            """;

    private static final String HIDE = """
            for file in /usr/bin/patroni /usr/bin/etcd /usr/bin/pgbackrest; do
              [ ! -e $file ] || mount --bind /dev/null $file
            done
            [ ! -e /usr/lib/postgresql ] || mount -t tmpfs none /usr/lib/postgresql
            """;

    private Laptop laptop;

    @Test
    @Timeout(value = 30, unit = TimeUnit.MINUTES)
    void oneCommandGivesADatabaseThatIsRestoredAndGrowsToThreeNodes(@TempDir Path folder) throws IOException {
        String base = UserCache.built("base-images").resolve("debian-13.tar").toString();
        URI mirror = URI.create(Commands.run("unshare", "--mount", "sh", "-ec", BASE, folder + "/root", base)
                .strip());
        try (Laptop started = new Laptop(folder, Laptop.NOBODY)) {
            laptop = started;
            laptop.run("sh", "-ec", HIDE).orFail();
            laptop.engine.docker("import", base, "debian:13-slim");
            laptop.variables.put("http_proxy", "http://127.0.0.1:3128");
            laptop.up("--resources", "cpus:4;mem:4096;disk:20000");

            type("slipway package install postgresql");
            laptop.await(
                    "connect to 127.0.0.1:3128",
                    () -> laptop.shell("slipway app status postgresql").said());
            type("slipway package uninstall postgresql --wipe --yes");

            Process proxy = proxyTo(mirror);
            try {
                assertThat(type("slipway package install postgresql --wait 2>&1"))
                        .contains("building the image");
            } finally {
                proxy.destroy();
            }
            type("slipway service postgresql shell -- -c 'CREATE TABLE t AS SELECT 1234567 n'");
            assertThat(sql("", "SHOW server_version")).startsWith("17.");

            bothKindsOfBackupAreRestored();
            aReplicaTakesOver();
            laptop.engine.docker("rmi", "--force", IMAGE); // the reference's way to a new build, while nodes run
            type("slipway package uninstall postgresql --wipe --yes");
        }
    }

    /** Listens on the laptop's loopback, and passes each connection to the mirror. */
    private Process proxyTo(URI mirror) throws IOException {
        String command = "nsenter -t %d --net busybox nc -ll -p 3128 -e nsenter -t %d --net busybox nc %s %d"
                .formatted(
                        laptop.host.pid(),
                        ProcessHandle.current().pid(),
                        mirror.getHost(),
                        mirror.getPort() < 0 ? 80 : mirror.getPort());
        Process proxy = new ProcessBuilder(command.split(" ")).start();
        laptop.await(":3128", () -> laptop.run("ss", "-ltn").out());
        return proxy;
    }

    private void bothKindsOfBackupAreRestored() throws IOException {
        type("slipway backup schedule --to ~/backups --key-file ~/backup.key && slipway backup run");
        sql("", "DELETE FROM t");
        type("slipway backup volume restore /postgresql --yes");
        laptop.await("1234567", () -> psql("", "TABLE t").out());

        type("slipway package update postgresql --wait --set backup.location="
                + Files.createDirectory(laptop.engine.folder().resolve("backups")));
        String backup = type("slipway service postgresql plan start backup --wait")
                .replaceFirst("(?s).*made the backup (\\S+).*", "$1");
        sql("", "DROP TABLE t");
        type("slipway service postgresql plan start restore --yes --wait -p backup=" + backup);
        assertThat(sql("", "TABLE t")).contains("1234567");
    }

    private void aReplicaTakesOver() {
        type("slipway package update postgresql --wait --set node.count=3");
        String primary = sql("", "SELECT inet_server_port()");
        List<String> nodes = laptop.engine
                .docker("ps", "--quiet", "--filter", "ancestor=" + IMAGE)
                .lines()
                .toList();
        assertThat(nodes).hasSize(3);
        String frozen = nodes.stream()
                .filter(node -> port(node).equals(primary))
                .findAny()
                .orElseThrow();
        String others = nodes.stream()
                .filter(node -> !node.equals(frozen))
                .map(this::port)
                .collect(Collectors.joining(","));
        String login = type("slipway service postgresql user config app");

        laptop.engine.docker("pause", frozen);
        String replicas = login + "export PGHOST=127.0.0.1,127.0.0.1 PGPORT=" + others;
        laptop.await(
                "1234567",
                () -> psql(replicas, "UPDATE t SET n = n RETURNING n").out());
        laptop.engine.docker("unpause", frozen);
        laptop.await(
                "2",
                () -> psql(replicas, "SELECT count(*) FROM pg_stat_replication").out());
    }

    private String port(String container) {
        return laptop.engine.docker("exec", container, "printenv", "PORT0").strip();
    }

    private String sql(String login, String statement) {
        return psql(login, statement).orFail().strip();
    }

    /** @param login commands that export the variables of a client; empty for those of the present primary */
    private Commands.Outcome psql(String login, String statement) {
        return laptop.shell("""
                %s
                docker run --rm --network host -e PGHOST -e PGPORT -e PGUSER -e PGPASSWORD -e PGCONNECT_TIMEOUT=10 \\
                  -e PGTARGETSESSIONATTRS=read-write %s psql -Atqc '%s'
                """.formatted(
                login.isEmpty() ? "eval \"$(slipway service postgresql user config app)\"" : login, IMAGE, statement));
    }

    private String type(String command) {
        Commands.Outcome outcome = laptop.shell(command
                + " || { slipway app status postgresql; slipway app log postgresql --stderr --lines 60; exit 1; }");
        System.out.println("$ " + command + "\n" + outcome.said());
        return outcome.orFail();
    }
}
