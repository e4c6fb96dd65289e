package io.slipway.agent.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.machine.FolderSizes;
import io.slipway.agent.volume.Volumes;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.Json;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.runtime.testing.SimulatedTime;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class DiskApiTest {
    private final SimulatedTime time = new SimulatedTime();
    private final Router router = new Router();

    @TempDir
    private Path work;

    private Path volume;

    @BeforeEach
    void register() throws IOException {
        Volumes volumes = new Volumes(work);
        volume = Files.createDirectories(volumes.folder(new Volumes.Place(new FrameworkId("f"), "db#data#1", null)));
        new DiskApi(
                        work.resolve("sandboxes"),
                        volumes,
                        new FolderSizes(time.newLoop("agent").clock()),
                        Runnable::run)
                .register(router);
    }

    private HttpResponse.Full get(String path) {
        return (HttpResponse.Full)
                router.handle(HttpRequest.get(path)).toCompletableFuture().join();
    }

    private long kibibytes(String path) {
        return Json.parse(get(path).body()).required("bytes").asLong() / 1024;
    }

    private static void write(Path file, int kibibytes) throws IOException {
        byte[] bytes = new byte[kibibytes * 1024];
        new Random(1).nextBytes(bytes);
        Files.write(file, bytes, StandardOpenOption.CREATE, StandardOpenOption.SYNC);
    }

    @Test
    void aVolumeCountsWithoutHolesAndLinksAndIsMeasuredAgainLater() throws IOException {
        String path = "/disk/volume?id=db%23data%231";
        write(volume.resolve("data"), 500);
        write(work.resolve("other"), 2000);
        Files.createSymbolicLink(volume.resolve("link"), work);
        try (RandomAccessFile index =
                new RandomAccessFile(volume.resolve("index").toFile(), "rw")) {
            index.setLength(10 << 20);
        }
        assertThat(kibibytes(path)).isBetween(500L, 600L);

        write(volume.resolve("more"), 500);
        assertThat(kibibytes(path)).isBetween(500L, 600L);
        time.advance(Duration.ofMinutes(3));
        assertThat(kibibytes(path)).isBetween(1000L, 1100L);
    }

    @Test
    void nothingButVolumesAndSandboxesIsMeasured() {
        assertThat(kibibytes("/disk/sandboxes")).as("before the first task").isZero();
        for (String id : List.of("", "..", ".", "..%2F..", "unknown")) {
            assertThat(get("/disk/volume?id=" + id).status()).as(id).isEqualTo(404);
        }
    }
}
