package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.AllNodesFailedException;
import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.cql.SimpleStatement;
import com.datastax.oss.driver.api.core.servererrors.QueryExecutionException;
import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Minio;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Scheduled backups of volumes, from the schedule to the restore after every node was lost. */
@SystemTest(defaultPorts = true)
@Needs(Need.RESTIC)
@LongTest(guards = {"volumes", "agent", "cassandra", "kafka"})
class VolumeBackupsSystemTest {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final String VOLUME =
            "container: {type: MESOS, volumes: [{containerPath: data, mode: RW, persistent: {size: 50}}]}";

    /** At any one moment, the file a has as many lines as z, or one more. Each start notes what it has found. */
    private static final String WRITER = """
        cmd: echo $$ >pid; cd data; touch a z; echo $(($(wc -l <a) > 0)) $((($(wc -l <a) - $(wc -l <z) + 2) / 2)) >$MESOS_SANDBOX/found; cp a z;
          head -c 9000000 /dev/urandom >m; while :; do echo >>a; echo >>m; echo >>z; sleep 0.01; done
        health: {command: 'n=$(wc -l <data/a); while [ $n = $(wc -l <data/a) ]; do sleep 0.1; done', interval: 5, timeout: 4, failures: 3}
        """;

    @TempDir
    Path folder;

    private Slipway slipway;

    @AfterEach
    void stop() {
        if (slipway != null) {
            slipway.kill();
        }
        TaskProcesses.endAllBelow(folder);
    }

    private String cli(String words, String... more) {
        Slipway.Outcome done = slipway.cli(
                Stream.concat(Stream.of(words.split(" ")), Stream.of(more)).toArray(String[]::new));
        assertThat(done.exitCode()).as(done.out() + done.err()).isZero();
        return done.out();
    }

    private void deploy(String id, String fields) throws IOException {
        cli("deploy --file "
                + Files.writeString(
                        folder.resolve("app.yaml"), "id: " + id + "\ncpus: 0.1\nmem: 64\n" + VOLUME + "\n" + fields));
    }

    private void awaitOutput(String expected, String... command) {
        Slipway.Outcome last = Retry.doubling(Duration.ofMillis(200), Duration.ofSeconds(5))
                .within(Clock.system(), SOON)
                .poll(() -> slipway.cli(command), done -> done.out().contains(expected));
        assertThat(last.out()).as(last.err()).contains(expected);
    }

    private void awaitIn(String app, String script, String expected) {
        awaitOutput(expected, "app", "exec", app, "--", "sh", "-c", script);
    }

    private String schedule(String location) {
        return "backup schedule --cron @yearly --key-file " + folder.resolve("key") + " --to " + location;
    }

    /** Ends all processes, and starts a copy of the cluster from a backup of its masters, with a new node. */
    private void loseEverything(Path backup) throws IOException {
        String node = slipway.json("/mesos/slaves").at("/slaves/0/id").asText();
        stop();
        FileTree.delete(slipway.home());
        Path home = folder.resolve("second");
        cli("restore " + backup + " --key-file " + folder.resolve("key") + " --home " + home);
        slipway = Slipway.up(home);
        cli("node remove --force --yes " + node);
    }

    @Test
    void commandsRunAroundABackupAndTeamsRestoreOnlyTheirOwn() throws IOException {
        slipway = Slipway.withTeam(folder.resolve("home"));
        deploy("/shop/db", """
            cmd: exec sleep 3600
            backup: {before: cp data/rows data/dump, only: dump, after: 'rm -f data/dump; echo >>afters'}
            """);
        Slipway.Outcome failed =
                slipway.cli(schedule(folder.resolve("store").toString()).split(" "));
        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(failed.err()).contains("backup.before has ended with 1", "data/rows");
        slipway.awaitProblem("volume-backup-failed:/shop/db");
        for (String rows : List.of("one", "two")) {
            cli("app exec /shop/db -- sh -c", "echo " + rows + " >data/rows");
            assertThat(cli("backup run")).contains("1 of 1 backed up");
        }
        awaitIn("/shop/db", "echo $(ls data/) $(wc -l <afters)", "rows 3");
        assertThat(Commands.run(
                        "sh",
                        "-ec",
                        cli("backup volume password /shop/db") + "restic --no-cache dump --tag good latest dump"))
                .contains("two");

        Slipway developer = slipway.developer("dora", "/shop");
        assertThat(developer.cli("backup", "volume", "password", "/shop/db").exitCode())
                .isNotZero();
        assertThat(developer
                        .cli("backup", "volume", "restore", "/shop/db", "--snapshot", "1", "--yes")
                        .out())
                .contains("from backup 1");
        assertThat(developer.cli("volume", "accept", "/shop/db", "--yes").exitCode())
                .isZero();
        awaitIn("/shop/db", "echo $(ls data/) $(cat data/dump)", "dump one");

        cli("app remove /shop/db --wipe --wait --yes");
        deploy("/bank/db", "cmd: exec sleep 3600");
        assertThat(cli("backup volume status"))
                .containsPattern("/bank/db .* none")
                .containsPattern("shop_db#.* removed .* ago");
        assertThat(slipway.developer("bert", "/bank")
                        .cli("backup", "volume", "restore", "/bank/db", "--from", "/shop/db", "--yes")
                        .exitCode())
                .isNotZero();
        cli("backup volume restore /bank/db --from /shop/db --yes");
        cli("volume accept /bank/db --yes");
        awaitIn("/bank/db", "cat data/dump", "two");
    }

    @Test
    @Needs(Need.MINIO)
    void aBusyVolumeReturnsFromS3WithABackupThatTheMastersDoNotKnow() throws IOException {
        try (Minio minio = new Minio(folder.resolve("minio"))) {
            slipway = Slipway.up(folder.resolve("home"));
            deploy("/db", WRITER);
            JsonNode task = slipway.running("db").get(0).path("id");
            cli(schedule("s3://backups/prod") + " --s3-endpoint " + minio.endpoint() + " --s3-credentials-file "
                    + Files.writeString(folder.resolve("s3"), Minio.CREDENTIALS));
            cli("backup fetch --output " + folder.resolve("first.backup"));
            theTaskGoesOnWhenItsAgentDiesInAPause();
            cli("app exec /db -- touch data/later");
            cli("backup run");
            assertThat(slipway.running("db").get(0).path("id")).isEqualTo(task);
            assertThat(slipway.get("/system/events").body())
                    .containsPattern("paused_ms\\W+[1-9]")
                    .doesNotContain("the:secret");

            loseEverything(folder.resolve("first.backup"));
            String files = "find " + folder.resolve("minio/data/backups") + " -printf '%p %C@\\n' | sort";
            String before = Commands.run("sh", "-c", files);
            assertThat(cli("backup volume restore --lost --yes")).contains("Restored /db");
            awaitIn("/db", "echo $(cat found) $(ls data/later)", "1 1 data/later");
            assertThat(Commands.run("sh", "-c", files))
                    .as("a copy of the cluster writes nothing")
                    .isEqualTo(before);
        }
    }

    private void theTaskGoesOnWhenItsAgentDiesInAPause() {
        String pid = cli("app exec /db -- cat pid").strip();
        Supplier<Boolean> stopped =
                () -> Commands.run("ps", "-o", "stat=", "-p", pid).contains("T");
        slipway.send("POST", "/system/v1/backups", "{}");
        Slipway.await("the pause", SOON, () -> stopped.get() ? true : null);
        slipway.kill();
        Slipway.await("the end of the pause", SOON, () -> stopped.get() ? null : true);
        slipway.start();
        awaitIn("/db", "cat pid", pid);
    }

    @Test
    void cassandraStartsFromItsRestoredVolumes() throws IOException {
        slipway = Slipway.up(folder.resolve("home"));
        cli(
                "package install cassandra --wait --set node.count=2 --set node.cpus=0.2 --set cassandra.ring-delay-ms=3000");
        cli(
                "service cassandra shell -- -e",
                "CREATE KEYSPACE k WITH replication = {'class':'NetworkTopologyStrategy','datacenter1':1};"
                        + " CREATE TABLE k.t (a int PRIMARY KEY);"
                        + IntStream.range(0, 20)
                                .mapToObj(i -> " INSERT INTO k.t (a) VALUES (" + (1000 + i) + ");")
                                .collect(Collectors.joining()));
        cli(schedule(folder.resolve("store").toString()));
        cli("backup fetch --output " + folder.resolve("first.backup"));

        loseEverything(folder.resolve("first.backup"));
        cli("backup volume restore --lost --yes");
        awaitOutput("20190", "service", "cassandra", "shell", "--", "-e", "SELECT sum(a) FROM k.t");
        awaitOutput("repair (serial) COMPLETE", "service", "cassandra", "plan", "show", "repair");
    }

    @Test
    void aDamagedBackupIsFoundSetAsideAndReplaced() throws IOException {
        slipway = Slipway.up(folder.resolve("home"));
        deploy("/db", "cmd: exec sleep 3600");
        cli(
                "app exec /db -- sh -c",
                "head -c 999999 /dev/urandom >data/rows; cksum data/rows >sum; mkdir -m 500 data/closed");
        String sum = cli("app exec /db -- cat sum");
        Path store = folder.resolve("store");
        cli(schedule(store.toString()) + " --keep 1 --keep-days 0 --read-back 3s");
        awaitOutput("\"readBack\"", "backup", "volume", "status", "--json");
        String rehearse = "backup rehearse --key-file " + folder.resolve("key") + " --work-dir "
                + Files.createDirectory(folder.resolve("work"));
        assertThat(cli(rehearse)).contains("1 app,").containsPattern("/db .* restored +1 .* 999,999");

        Commands.run(
                "sh",
                "-ec",
                "pack=$(ls -S $0/volumes/*/*/data/*/* | head -n 1); chmod u+w $pack; printf wrong | dd of=$pack bs=1 seek=999 conv=notrunc 2>&1",
                store.toString());
        slipway.awaitProblem("volume-backup-damaged:/db");
        assertThat(cli("backup volume status")).containsPattern("/db .* none .*damaged");
        assertThat(slipway.cli("backup", "read-back").exitCode()).isEqualTo(1);
        Slipway.Outcome failed = slipway.cli((rehearse + " --json").split(" "));
        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(failed.json().at("/restored/volumes/0/outcome").asText()).isEqualTo("failed");

        cli("backup run");
        cli("backup read-back");
        cli("app exec /db -- rm data/rows");
        assertThat(cli("backup volume restore /db --yes")).contains("from backup 2");
        awaitIn("/db", "cksum data/rows", sum);

        stop();
        String files = "find " + store + " -printf '%p %C@\\n' | sort";
        String before = Commands.run("sh", "-c", files);
        assertThat(cli(rehearse + " --from " + store)).containsPattern("/db .* restored +2 ");
        assertThat(Commands.run("sh", "-c", files))
                .as("a rehearsal writes nothing")
                .isEqualTo(before);
        assertThat(folder.resolve("work")).isEmptyDirectory();
    }

    @Test
    void aSingleKafkaReturnsFromABackupUnderWritesAndThenGrows() throws Exception {
        slipway = Slipway.up(folder.resolve("home"));
        cli("package install kafka --wait --set node.heap=128 --set node.mem=384 --set node.cpus=0.2");
        cli("service kafka topic create orders --partitions 2");
        cli("service kafka topic create scratch --partitions 1 --replicas 1");
        cli("service kafka topic create before --partitions 1");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers()))) {
            admin.alterConsumerGroupOffsets(
                            "billing", Map.of(new TopicPartition("before", 0), new OffsetAndMetadata(0)))
                    .all()
                    .get();
        }
        long saved;
        try (KafkaWriter writer = new KafkaWriter(brokers(), "orders")) {
            writer.awaitProgress();
            saved = cli("service kafka topic consume orders --json").lines().count();
            assertThat(cli(schedule(folder.resolve("store").toString()))).contains("1 of 1 backed up");
            writer.assertNothingWasLost(brokers());
        }
        cli("backup fetch --output " + folder.resolve("first.backup"));
        loseEverything(folder.resolve("first.backup"));
        cli("backup volume restore --lost --yes");
        awaitOutput("\"offset\"", "service", "kafka", "topic", "consume", "orders", "--json");
        assertThat(cli("service kafka topic consume orders --json").lines().count())
                .isGreaterThanOrEqualTo(saved);

        Slipway.Outcome grown =
                slipway.cli(Duration.ofMinutes(15), "package", "update", "kafka", "--wait", "--set", "node.count=3");
        assertThat(grown.exitCode()).as(grown.out() + grown.err()).isZero();
        assertThat(cli("service kafka plan show update --wait"))
                .contains("added replicas to __consumer_offsets, before, orders", "scratch (1)");
        assertThat(cli("service kafka topic describe orders")).contains("3 replicas of each partition");
        assertThat(cli("service kafka topic describe scratch")).contains("1 replicas of each partition");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", brokers()))) {
            ConfigResource orders = new ConfigResource(ConfigResource.Type.TOPIC, "orders");
            assertThat(admin.describeConfigs(List.of(orders))
                            .all()
                            .get()
                            .get(orders)
                            .get("min.insync.replicas")
                            .value())
                    .isEqualTo("2");
        }
        try (KafkaWriter writer = new KafkaWriter(brokers(), "scratch")) {
            writer.awaitProgress();
        }
        assertThat(slipway.json("/system/v1/backups/data").path("volumes").findValuesAsText("skipped"))
                .containsExactly("false");
        aBackupOfOneNodeReturnsIntoThree();
    }

    private void aBackupOfOneNodeReturnsIntoThree() {
        cli("service kafka topic create later --partitions 1");
        assertThat(cli("backup volume restore /kafka --snapshot 1 --yes")).contains("from backup 1");
        awaitOutput("added replicas to", "app", "log", "/kafka", "--instance", "0", "--lines", "5000");
        assertThat(cli("service kafka topic list")).contains("orders").doesNotContain("later");
        assertThat(cli("service kafka topic describe orders")).contains("3 replicas of each partition");
    }

    private String brokers() {
        return cli("service kafka endpoints broker").lines().collect(Collectors.joining());
    }

    @Test
    void aSingleCassandraReturnsFromABackupUnderWrites() throws Exception {
        slipway = Slipway.up(folder.resolve("home"));
        cli("package install cassandra --wait --set node.cpus=0.2");
        cli(
                "service cassandra shell -- -e",
                "CREATE KEYSPACE k WITH replication = {'class':'NetworkTopologyStrategy','datacenter1':1}; CREATE TABLE k.t (a int PRIMARY KEY);");
        String[] address = cli("service cassandra endpoints cql").strip().split(":");
        AtomicInteger written = new AtomicInteger();
        AtomicBoolean ends = new AtomicBoolean();
        int saved;
        try (CqlSession session = CqlSession.builder()
                .addContactPoint(new InetSocketAddress(address[0], Integer.parseInt(address[1])))
                .withLocalDatacenter("datacenter1")
                .build()) {
            CompletableFuture<?> writer = CompletableFuture.runAsync(() -> {
                while (!ends.get()) {
                    try {
                        session.execute(
                                SimpleStatement.newInstance("INSERT INTO k.t (a) VALUES (" + written.get() + ")")
                                        .setTimeout(Duration.ofMinutes(1)));
                        written.incrementAndGet();
                    } catch (QueryExecutionException | AllNodesFailedException paused) {
                        // The same row is written again.
                    }
                }
            });
            Slipway.await("some rows", SOON, () -> written.get() > 2000 ? true : null);
            saved = written.get();
            try {
                assertThat(cli(schedule(folder.resolve("store").toString()))).contains("1 of 1 backed up");
            } finally {
                ends.set(true);
            }
            writer.join();
        }
        assertThat(slipway.get("/system/events").body()).containsPattern("paused_ms\\W+[1-9]");
        cli("backup fetch --output " + folder.resolve("first.backup"));
        loseEverything(folder.resolve("first.backup"));
        cli("backup volume restore --lost --yes");
        awaitOutput(
                String.valueOf(saved),
                "service",
                "cassandra",
                "shell",
                "--",
                "-e",
                "SELECT count(*) FROM k.t WHERE a < " + saved + " ALLOW FILTERING");
    }
}
