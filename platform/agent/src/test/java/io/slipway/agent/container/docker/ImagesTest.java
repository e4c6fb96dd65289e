package io.slipway.agent.container.docker;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.ImageSource;
import io.slipway.artifacts.image.ImageName;
import io.slipway.artifacts.image.RegistryLogin;
import io.slipway.json.Json;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The decisions about images; {@code ContainersSystemTest} has a real engine. */
class ImagesTest {
    private static final Instant NOW = Instant.parse("2026-01-01T12:00:00Z");

    @TempDir
    Path folder;

    private ImageRecords records() throws IOException {
        return new ImageRecords(folder.resolve("images.json"));
    }

    private static long read(PullProgress progress, String lines) throws IOException {
        return progress.read(new ByteArrayInputStream(lines.replace('\'', '"').getBytes(StandardCharsets.UTF_8)));
    }

    @Test
    void addsUpLayersAndDoesNotCountRetriesAsProgress() throws IOException {
        PullProgress progress = new PullProgress();
        long steps = read(progress, """
            {'id':'a','status':'Downloading','progressDetail':{'current':1000000,'total':4000000}}
            {'id':'b','status':'Downloading','progressDetail':{'current':500000,'total':2000000}}
            {'id':'b','status':'Download complete','progressDetail':{}}
            """);
        assertThat(progress.words()).isEqualTo("3.0 of 6.0 MB");
        assertThat(read(progress, """
            {'id':'a','status':'Retrying in 5 seconds'}
            {'id':'a','status':'Downloading','progressDetail':{'current':900000,'total':4000000}}
            """)).isEqualTo(steps);
        assertThatThrownBy(() -> read(progress, "{'error':'toomanyrequests: slow down'}"))
                .hasMessage("toomanyrequests: slow down");
    }

    @Test
    void anImageThatNeededALoginIsOnlyForThoseWhoHaveIt() throws IOException {
        records().add("private", List.of("alice"), true, NOW);
        records().add("public", List.of(ImageRecords.OPEN), true, NOW);
        ImageRecords records = records();
        assertThat(records.mayUse("private", "alice")).isTrue();
        assertThat(records.mayUse("private", ImageRecords.OPEN)).isFalse();
        assertThat(records.mayUse("public", "bob")).isTrue();
        assertThat(records.mayUse("built-here", ImageRecords.OPEN)).isTrue();
    }

    @Test
    void aFullDiskLosesTheOldestOwnImagesThatAreNotInUse() throws IOException {
        ImageRecords records = records();
        List<String> names = List.of("running", "oldest", "older", "old", "new");
        for (int i = 0; i < names.size(); i++) {
            records.add(names.get(i), List.of(), true, NOW.minus(Duration.ofHours(8 - 2 * i)));
        }
        records.add("of-the-user", List.of(), false, Instant.EPOCH);
        List<String> deleted = new ArrayList<>();
        EngineCleanup.Deletion deletion = image -> !image.equals("running") && deleted.add(image);

        EngineCleanup.deleteImages(records, NOW, () -> 0.84, deletion);
        assertThat(deleted).isEmpty();
        EngineCleanup.deleteImages(records, NOW, () -> 0.86 - 0.06 * deleted.size(), deletion);
        assertThat(deleted).containsExactly("oldest", "older");
        EngineCleanup.deleteImages(records(), NOW, () -> 1, deletion);
        assertThat(deleted).containsExactly("oldest", "older", "old");
    }

    @Test
    void tasksShareAPullUntilTheLastOneLeaves() {
        List<Runnable> started = new ArrayList<>();
        SharedWork work = new SharedWork(started::add);
        List<String> progress = new ArrayList<>();
        List<CompletableFuture<Void>> tasks = new ArrayList<>();
        for (String key : List.of("alice", "alice", "bob")) {
            tasks.add(new CompletableFuture<>());
            work.join(key, words -> words.accept("half"), progress::add, tasks.get(tasks.size() - 1));
        }
        assertThat(started).hasSize(2);
        tasks.get(0).cancel(false);
        tasks.get(2).cancel(false);
        assertThat((Future<?>) started.get(1)).isCancelled();
        started.get(0).run();
        assertThat(tasks.get(1)).isCompleted();
        assertThat(progress).containsExactly("half");
    }

    @Test
    void theLoginOfTheTaskWinsAndLinksOutOfTheSandboxDoNotCount() throws IOException {
        ImageName image = ImageName.parse("registry.example/web");
        String config = "{\"auths\":{\"registry.example\":{\"username\":\"%s\"}}}";
        Path sandbox = Files.createDirectory(folder.resolve("sandbox"));
        Path ofAgent = Files.writeString(folder.resolve("agent.json"), config.formatted("agent"));
        Files.createSymbolicLink(
                sandbox.resolve(".dockercfg"), Files.writeString(folder.resolve("other"), config.formatted("other")));
        assertThat(Logins.find(image, new ImageSource(null, null, null), sandbox, ofAgent)
                        .stored()
                        .map(RegistryLogin::user))
                .contains("agent");
        Files.writeString(
                Files.createDirectory(sandbox.resolve(".docker")).resolve("config.json"), config.formatted("fetched"));
        assertThat(Logins.find(image, new ImageSource(null, null, null), sandbox, ofAgent)
                        .stored()
                        .map(RegistryLogin::user))
                .contains("fetched");
        assertThat(Logins.find(image, new ImageSource(config.formatted("secret"), null, null), sandbox, ofAgent)
                        .stored()
                        .map(RegistryLogin::user))
                .contains("secret");
    }

    @Test
    void anErrorMayHaveOnlyItsDetail() {
        assertThatThrownBy(() -> read(new PullProgress(), "{'errorDetail':{'message':'no space'}}"))
                .hasMessage("no space");
    }

    @Test
    void watchesTheDiskOfContainerdIfThatHasTheImages() throws IOException {
        Path settings = folder.resolve("config.toml");
        ObjectNode info = Json.object().put("DockerRootDir", folder.toString());
        assertThat(EngineCleanup.imageFolder(info, settings)).isEqualTo(folder);

        info.putArray("DriverStatus").addArray().add("driver-type").add("io.containerd.snapshotter.v1");
        Files.writeString(settings, "#root = '/old'\n[plugins.a]\nroot = '/plugin'\n");
        assertThat(EngineCleanup.imageFolder(info, settings)).hasToString("/var/lib/containerd");
        Files.writeString(settings, "version = 2\nroot = \"/data/images\"\n");
        assertThat(EngineCleanup.imageFolder(info, settings)).hasToString("/data/images");

        Files.createDirectories(folder.resolve("containerd/daemon"));
        assertThat(EngineCleanup.imageFolder(info, settings)).isEqualTo(folder);
    }

    @Test
    void aTaskCannotNameAHelper() throws IOException {
        ImageName image = ImageName.parse("registry.example/web");
        String config = "{\"credHelpers\":{\"registry.example\":\"own\"}}";
        Files.writeString(folder.resolve(".dockercfg"), config);
        for (Logins login : List.of(
                Logins.find(image, new ImageSource(config, "a", null), null, null),
                Logins.find(image, new ImageSource(null, null, null), folder, null))) {
            assertThat(login.helper()).isEmpty();
            assertThat(login.origins(image)).containsExactly(ImageRecords.OPEN);
            assertThat(login.attempt(image).remark()).contains("only run those of their setting docker-config");
        }
    }

    @Test
    void theDigestOfAnImageThatWasPulledByItsTagNeedsTheLoginToo() throws IOException {
        ImageRecords records = new ImageRecords(folder.resolve("images.json"));
        records.add("r.example/shop/web:1", List.of("shop"), true, Instant.EPOCH);
        assertThat(records.mayUse("r.example/shop/web@sha256:a", "shop")).isTrue();
        assertThat(records.mayUse("r.example/shop/web@sha256:a", "bank")).isFalse();
        assertThat(records.mayUse("r.example/shop/web2@sha256:a", "bank")).isTrue();
    }

    @Test
    void aSecretKeepsItsImagesWhenItsPasswordChanges() throws IOException {
        assertThat(origins("shop/login", "monday"))
                .containsAnyElementsOf(origins("shop/login", "tuesday"))
                .doesNotContainAnyElementsOf(origins("bank/login", "guessed"));
        assertThat(origins("shop/web/:registry/r:1", "of a removed team"))
                .doesNotContainAnyElementsOf(origins("shop/web/:registry/r:1", "of a later one"));
    }

    private static List<String> origins(String secret, String password) throws IOException {
        ImageName image = ImageName.parse("registry.example/web");
        String config = "{\"auths\":{\"registry.example\":{\"username\":\"AWS\",\"password\":\"%s\"}}}";
        return Logins.find(image, new ImageSource(config.formatted(password), secret, null), null, null)
                .origins(image);
    }
}
