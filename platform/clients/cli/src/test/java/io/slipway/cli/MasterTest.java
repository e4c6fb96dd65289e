package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MasterTest {
    private static final String LIST = "GET /system/v1/masters";
    private static final String THREE = "{\"leader\":\"m1\",\"masters\":["
            + "{\"id\":\"m1\",\"host\":\"10.0.0.1\",\"port\":7071,\"role\":\"leader\",\"term\":4,\"last_index\":1200,"
            + "\"lag\":0,\"silent_ms\":0,\"version\":\"0.2.0\",\"commit\":\"0a1b2c3d\","
            + "\"url\":\"http://10.0.0.1:7070\"},"
            + "{\"id\":\"m2\",\"host\":\"10.0.0.2\",\"port\":7071,\"role\":\"follower\",\"term\":4,\"last_index\":1188,"
            + "\"lag\":12,\"silent_ms\":80,\"version\":\"0.1.0\"},"
            + "{\"id\":\"m3\",\"host\":\"10.0.0.3\",\"port\":7071,\"role\":\"follower\",\"term\":4,\"silent_ms\":65000}]}";

    @TempDir
    Path folder;

    private final FakeDoor door = new FakeDoor().on(LIST, 200, THREE);

    @AfterEach
    void close() {
        door.close();
    }

    @Test
    void listsTheMastersWithTheirLag() {
        CommandRun run = CommandRun.of(door, "master", "list");

        assertThat(run.out().lines().map(line -> line.replaceAll(" {2,}", "|").strip()))
                .containsExactly(
                        "MASTER|ROLE|LAG|LAST CONTACT|ADDRESS|API PORT|VERSION",
                        "m1|leader|0|-|10.0.0.1:7071|http://10.0.0.1:7070|0.2.0+0a1b2c3d",
                        "m2|follower|12|now|10.0.0.2:7071|-|0.1.0",
                        "m3|follower|-|65 s ago|10.0.0.3:7071|-|-");
        assertThat(CommandRun.of(door, "master", "list", "--json").out()).contains("65000");
    }

    @Test
    void reportsOutdatedStatus() {
        door.on(
                LIST,
                http -> new HttpResponse.Full(
                        200,
                        Headers.of("X-Slipway-Stale", "the masters have not chosen a leader yet"),
                        THREE.getBytes(StandardCharsets.UTF_8)));

        assertThat(CommandRun.of(door, "master", "list").err())
                .contains("may be out of date", "the masters have not chosen a leader yet");
    }

    @Test
    void addsAMaster() {
        door.on("POST /system/v1/masters", 200, THREE);

        assertThat(CommandRun.of(door, "master", "add", "m3@10.0.0.3:7071").out())
                .isEqualTo("Master m3 was added.\n");
        assertThat(CommandRun.of(door, "master", "add", "m3@10.0.0.3:7071", "--replace", "m9")
                        .out())
                .contains("replaces m9");

        assertThat(door.bodies("POST /system/v1/masters"))
                .containsExactly(
                        "{\"id\":\"m3\",\"host\":\"10.0.0.3\",\"port\":7071}",
                        "{\"id\":\"m3\",\"host\":\"10.0.0.3\",\"port\":7071,\"replace\":\"m9\"}");
        CommandRun wrong = CommandRun.of(door, "master", "add", "10.0.0.3:7071");
        assertThat(wrong.exitCode()).isEqualTo(2);
        assertThat(wrong.err()).contains("expected ID@HOST:PORT, such as m4@10.0.0.4:7071");
    }

    @Test
    void waitsUntilAMasterHasCaughtUp() {
        door.on("POST /system/v1/masters", 202, "{\"message\":\"it goes on\"}");
        assertThat(CommandRun.of(door, "master", "add", "m3@10.0.0.3:7071").exitCode())
                .isZero();

        CommandRun never = CommandRun.of(door, "master", "add", "m4@10.0.0.4:7071");
        assertThat(never.exitCode()).isEqualTo(1);
        assertThat(never.err()).contains("'m4' to catch up", "slipway master list");
    }

    @Test
    void removesAMasterOrReportsWhyNot() {
        door.on("DELETE /system/v1/masters/m2", 200, THREE);
        assertThat(CommandRun.of(door, "master", "remove", "m2").out())
                .contains("Master m2 was removed from the cluster");

        door.on("DELETE /system/v1/masters/m2", 409, "{\"message\":\"'m2' is the only master\"}");
        CommandRun refused = CommandRun.of(door, "master", "remove", "m2");
        assertThat(refused.exitCode()).isEqualTo(1);
        assertThat(refused.err()).contains("'m2' is the only master");
    }

    @Test
    void writesABackupAtomically() throws IOException {
        door.on("GET /system/v1/backup", http -> HttpResponse.text(200, "everything"));
        Path file = folder.resolve("state.backup");

        assertThat(CommandRun.of(door, "backup", file.toString()).out()).contains("10 bytes");
        assertThat(file).hasContent("everything");

        CommandRun again = CommandRun.of(door, "backup", file.toString());
        assertThat(again.exitCode()).isEqualTo(1);
        assertThat(again.err()).contains("already exists", "--force");
        assertThat(CommandRun.of(door, "backup", file.toString(), "--force").exitCode())
                .isZero();
        assertThat(Files.list(folder)).containsExactly(file);
    }

    @Test
    void skipsMastersWithoutALeader() {
        try (FakeDoor lonely = new FakeDoor()) {
            lonely.on(
                    LIST,
                    http -> new HttpResponse.Full(
                            503, Headers.of("Retry-After", "1"), "{}".getBytes(StandardCharsets.UTF_8)));

            CommandRun run =
                    CommandRun.of(Map.of("SLIPWAY_URL", lonely.url() + "," + door.url()), "", "master", "list");

            assertThat(run.out()).contains("m1");
        }
    }

    @Test
    void readsFailOverToTheNextMaster() {
        try (FakeDoor broken = new FakeDoor()) {
            String stopped = "{\"message\":\"the log stopped by itself\"}";
            broken.on(LIST, 500, stopped).on("POST /system/v1/masters", 500, stopped);
            Map<String, String> both = Map.of("SLIPWAY_URL", broken.url() + "," + door.url());

            assertThat(CommandRun.of(both, "", "master", "list").out()).contains("m1");
            assertThat(CommandRun.of(both, "", "master", "add", "m4@10.0.0.4:7071")
                            .err())
                    .contains("the log stopped by itself");
            Map<String, String> alone = Map.of("SLIPWAY_URL", broken.url() + ",http://127.0.0.1:1");
            assertThat(CommandRun.of(alone, "", "master", "list").err()).contains("the log stopped by itself");
        }
    }

    @Test
    void oneReachableMasterIsEnough() {
        String dead = "http://127.0.0.1:1";
        CommandRun run = CommandRun.of(Map.of("SLIPWAY_URL", dead + ", " + door.url()), "", "master", "list");
        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(CommandRun.of(Map.of(), "", "status", "--url", dead + "," + door.url())
                        .exitCode())
                .isZero();

        CommandRun none = CommandRun.of(Map.of("SLIPWAY_URL", dead + "," + dead), "", "master", "list");
        assertThat(none.exitCode()).isEqualTo(1);
        assertThat(none.err()).contains("cannot reach a cluster");
    }

    @Test
    void warnsOfAPlainBackupAndNamesAMistypedVerb() {
        door.on("GET /system/v1/backup", http -> HttpResponse.text(200, "everything"));
        String typo = folder.resolve("stauts").toString();
        assertThat(CommandRun.of(door, "backup", typo).err()).contains("not encrypted", "'slipway backup status'");
        assertThat(CommandRun.of(door, "backup", typo).err()).contains("already exists", "'slipway backup status'");
        assertThat(CommandRun.of(door, "backup", typo + ".backup").err())
                .contains("not encrypted")
                .doesNotContain("Did you mean");
    }

    @Test
    void volumeWithoutAVerbIsStillTheFileOfABackup() {
        door.on("GET /system/v1/backup", http -> HttpResponse.message(409, "asked for the state"));

        assertThat(CommandRun.of(door, "backup", "volume").err()).contains("asked for the state");
        assertThat(CommandRun.of(door, "backup", "volume", "--force").err()).contains("asked for the state");
        assertThat(CommandRun.of(door, "backup", "--force", "volume").err()).contains("asked for the state");
        assertThat(CommandRun.of(door, "backup", "--json", "volume", "status").exitCode())
                .isEqualTo(2);
        assertThat(CommandRun.of(door, "backup", "volume", "--help").out()).contains("\n  restore ");
        assertThat(CommandRun.of(door, "backup", "--help").out()).contains("\n  volume ");
    }

    @Test
    void completionOffersOnlyThePresentVerbsOfVolumes() {
        String bash = CommandRun.of(door, "completion", "bash").out();
        String fish = CommandRun.of(door, "completion", "fish").out();
        String below = "-n '__fish_seen_subcommand_from volume; and not [^']*' -a ";

        assertThat(bash).contains("_picocli_slipway_volume_export()", "_picocli_slipway_backup_volume_restore()");
        assertThat(fish).containsPattern(below + "export ");
        assertThat(bash)
                .containsPattern("commands=\"[^\"]*\\bmove\\b")
                .doesNotContainPattern("commands=\"[^\"]*\\bsnapshots\\b");
        for (String former : "backup restore rename backups snapshots recover password".split(" ", -1)) {
            assertThat(bash).doesNotContain("_picocli_slipway_volume_" + former + "(");
            assertThat(fish).doesNotContainPattern(below + former + " ");
        }
    }
}
