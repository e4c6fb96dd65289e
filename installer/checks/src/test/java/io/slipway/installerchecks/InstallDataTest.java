package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.DockerEngine;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.ShopExample;
import io.slipway.testing.SystemTest;
import io.slipway.testing.UserCache;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * On a cluster of the three commands, with default options, no acknowledged write is lost: while Kafka and Cassandra
 * grow and have a node replaced, and up to the last backup when all hosts are lost.
 */
@Needs({
    Need.NAMESPACES,
    Need.NETWORK_TOOLS,
    Need.DOCKER,
    Need.DEBOOTSTRAP,
    Need.SSH,
    Need.IMAGES,
    Need.SHOP_IMAGES,
    Need.MINIO,
    Need.RESTIC
})
@LongTest(guards = {"volumes", "kafka", "cassandra"})
@SystemTest(part = Part.INSTALLER, shares = "release-and-hosts", alone = true)
class InstallDataTest {
    private static final int PAUSE_SECONDS = 60;
    private static final String DB = """
        id: /shop/db
        image: redis:7
        cmd: exec redis-server --appendonly yes --appendfsync always
        cpus: 0.1
        mem: 64Mi""";

    private final HostSite site = HostSite.shared();
    private final Path desk = site.folder("desk");
    private final DeskShell shell = new DeskShell(desk);
    private final TestHost outside = site.boot("outside").get(0);
    private final PackageFolder packages = PackageFolder.download(
            site.folder("packages"), outside, "docker.io haproxy keepalived lego restic nftables conntrack");
    private final String s3 = " --s3-endpoint http://" + outside.address() + ":9000 --s3-credentials-file s3.txt";
    private List<TestHost> hosts = boot("m1", "m2", "m3");

    private final List<Writes> stores = List.of(
            new Writes(
                    "the database image",
                    shell,
                    "slipway app exec /shop/db -- redis-cli rpush rows $N | grep -x '[0-9]*'",
                    "slipway app exec /shop/db -- redis-cli lrange rows 0 -1 | grep 7"),
            new Writes(
                    "Kafka",
                    shell,
                    "echo $N | slipway service kafka topic produce orders",
                    "slipway service kafka topic consume orders"),
            new Writes(
                    "Cassandra",
                    shell,
                    "echo \"CONSISTENCY QUORUM; INSERT INTO shop.rows (n) VALUES ($N);\" | slipway service cassandra shell",
                    "echo 'CONSISTENCY QUORUM; SELECT n FROM shop.rows;' | slipway service cassandra shell"),
            new Writes(
                    "the pipeline",
                    shell,
                    "printf 'time,n\\n%s,%s\\n' $(date -u +%FT%TZ) $N >rows.csv; slipway pipeline load rows.csv --yes",
                    "slipway pipeline export rows"));

    @Test
    @Timeout(value = 90, unit = TimeUnit.MINUTES)
    void whatWasAcknowledgedSurvivesGrowthReplacementsAndTheLossOfAllHosts() throws IOException {
        prepare();
        install();
        stores.forEach(Writes::awaitWrite);
        new Exposure(shell, hosts, outside).check("redis:7", 6379);
        Instant backup;
        try (ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor()) {
            var _ = client.scheduleWithFixedDelay(
                    () -> stores.forEach(Writes::writeOne), 0, PAUSE_SECONDS, TimeUnit.SECONDS);
            grow();
            replaceANodeOfEach();
            stores.forEach(Writes::awaitWrite);
            stores.forEach(store -> store.verify(Instant.now()));
            backup = Instant.now();
            shell.run("slipway backup run"); // in place of the next full hour
        }
        stores.forEach(Writes::awaitWrite);

        Instant loss = Instant.now();
        loseAllHostsAndRestore();
        for (Writes store : stores) {
            Duration age = Duration.between(store.verify(backup), loss);
            System.out.println(
                    store + ": the newest write that came back was " + age.toSeconds() + " s old at the loss");
            store.awaitWrite();
        }
    }

    private List<TestHost> boot(String... names) {
        List<TestHost> fresh = site.boot(names);
        fresh.parallelStream().forEach(host -> {
            packages.offerTo(host);
            // An engine cannot keep its layers on the layers of the host's own image.
            host.root("mkdir /var/lib/docker && mount -t tmpfs layers /var/lib/docker && mount --make-rshared /");
            host.compileQuickly();
        });
        return fresh;
    }

    private void prepare() throws IOException {
        outside.copy(UserCache.installed("minio/bin/minio").toRealPath(), "/usr/local/bin/minio");
        outside.root("mkdir -p /srv/s3/backups && systemd-run -E HOME=/root -E MINIO_UPDATE=off -E MINIO_BROWSER=off"
                + " -E MINIO_ROOT_USER=tester -E MINIO_ROOT_PASSWORD=not-secret minio server --quiet /srv/s3");
        Files.writeString(desk.resolve("s3.txt"), "tester:not-secret");
        shell.run("mkdir .ssh && cp " + site.key() + " .ssh/id_ed25519");
        try (DockerEngine builder = DockerEngine.onThisNetwork()) {
            builder.start();
            ShopExample.provideImages(builder);
            builder.docker("save", "-o", desk.resolve("image.tar").toString(), "redis:7");
        }
        shell.run("slipway bundle create --java-source none --packages kafka,cassandra,timeseries -o data.bundle");
    }

    /** The hosts cannot reach the internet. */
    private void provideFiles() {
        hosts.parallelStream().forEach(host -> {
            host.copy(desk.resolve("image.tar"), "/srv/image.tar");
            host.root("docker load -i /srv/image.tar");
        });
        shell.run("slipway bundle import data.bundle");
    }

    private void install() {
        shell.run(
                "slipway install init --ssh-user admin --domain example.com --team shop --backups-to s3://backups/prod"
                        + s3
                        + hosts.stream()
                                .map(host -> " --master " + host.address())
                                .collect(Collectors.joining()));
        shell.run("slipway install --accept-new-host-keys");
        provideFiles();
        shell.run("echo '" + DB + "' | slipway deploy -f -");
        shell.run("""
            slipway package install kafka
            slipway package install cassandra
            slipway package install timeseries --wait
            slipway service kafka topic create orders --partitions 3
            slipway service cassandra shell <<'END'
            CREATE KEYSPACE shop WITH replication = {'class': 'NetworkTopologyStrategy', 'datacenter1': 1};
            CREATE TABLE shop.rows (n int PRIMARY KEY);
            END""");
    }

    private void grow() {
        shell.run("slipway package update kafka --set node.count=3 --wait");
        shell.run("slipway package update cassandra --set node.count=3 --wait");
        assertThat(shell.attempt("slipway service cassandra replace cassandra-1 --yes")
                        .said())
                .as("the user's keyspace has one replica")
                .contains("shop", "--only-copy");
        shell.await("slipway health | grep add-replicas");
        shell.run("slipway service cassandra plan show add-replicas --wait"); // that of the pipeline's keyspace
        shell.await("slipway service cassandra plan start add-replicas -p keyspace=shop --wait");
    }

    private void replaceANodeOfEach() {
        shell.await("slipway service kafka replace kafka-0 --yes --wait");
        shell.await("slipway service cassandra replace cassandra-0 --yes --wait");
        TestHost other = hosts.stream()
                .filter(host -> host.root("pgrep redis-server || true").isBlank())
                .findFirst()
                .orElseThrow();
        shell.run("slipway app restart /shop/db --wait && slipway volume move /shop/db --yes --to " + other.address());
    }

    private void loseAllHostsAndRestore() {
        shell.run("mv cluster/.private/backup.key . && rm -r .slipway-install cluster.yaml cluster .config");
        hosts.forEach(TestHost::powerOff);
        hosts = boot("n1", "n2", "n3");
        String all = hosts.stream().map(TestHost::address).collect(Collectors.joining(","));

        shell.run("slipway install restore --from s3://backups/prod --key-file backup.key --accept-new-host-keys" + s3
                + " --masters " + all + " --agents " + all);
        shell.run("slipway install reset-password");
        provideFiles();
        shell.run("slipway backup volume restore --lost --yes");
    }
}
