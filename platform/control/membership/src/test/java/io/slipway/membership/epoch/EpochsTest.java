package io.slipway.membership.epoch;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class EpochsTest {
    private final SimulatedTime time = new SimulatedTime();
    private final Ids ids = new Ids(new Random(1));
    private final Map<URI, Master> reachable = new HashMap<>();
    private final Master old =
            new Master("old", "prod", new MemoryDisk(), Optional.empty(), new EpochFiles.Memory(new HashMap<>()));
    private final MemoryDisk backup = old.start().disk.copy();

    private final class Master {
        final URI door;
        final MemoryDisk disk;
        final MemoryLog log;
        final EpochFiles files;
        final Epochs epochs;
        final HttpTransport front;
        String fenced = "";

        Master(String host, String cluster, MemoryDisk disk, Optional<Epochs.Restore> restore, EpochFiles files) {
            this.door = URI.create("http://" + host);
            this.disk = disk;
            this.files = files;
            log = MemoryLog.single(disk);
            HttpHandler other = request -> CompletableFuture.completedFuture(HttpResponse.empty(202));
            epochs = new Epochs(
                    new ComponentContext(time.newLoop(host), ids, new Metrics()),
                    log,
                    new Epochs.Self(
                            cluster,
                            () -> List.of(door),
                            to -> reachable.containsKey(to) ? reachable.get(to).front : new LoopbackTransport(other),
                            files,
                            why -> fenced = why),
                    restore);
            front = new LoopbackTransport(epochs.inFrontOf(other, any -> true));
        }

        Master start() {
            log.start();
            pass(3);
            return this;
        }

        Epoch epoch() {
            return epochs.current().orElseThrow();
        }

        int tell(String epoch) {
            int status = front.send(HttpRequest.get("/").withHeaders(Headers.of(Epoch.HEADER, epoch)))
                    .join()
                    .status();
            time.settle();
            return status;
        }
    }

    private void pass(int seconds) {
        time.advance(Duration.ofSeconds(seconds));
    }

    private Master restore(String host, String cluster, long afterEpoch) {
        return new Master(
                        host,
                        cluster,
                        backup.copy(),
                        Optional.of(new Epochs.Restore(time.now(), afterEpoch)),
                        new EpochFiles.Memory(new HashMap<>()))
                .start();
    }

    @Test
    void aRestoredMasterFencesAndReportsAFormerOneOnceItHasAgents() {
        reachable.put(old.door, old);
        Master next = restore("new", "prod", 0);
        assertThat(old.fenced).isEmpty();
        next.epochs.adopted();
        pass(3);
        assertThat(old.fenced).contains("epoch 1", "http://new");
        assertThat(Fence.of(old.files)).contains(new Fence(next.epoch()));
        assertThat(next.epochs.health().problems()).extracting(Problem::id).containsExactly("former-master:old");
        reachable.clear();
        pass(3);
        assertThat(next.epochs.health().problems()).isEmpty();
    }

    @Test
    void neitherACopyNorAChangedEpochFencesTheCluster() {
        reachable.put(old.door, old);
        Master copy = restore("copy", "trial", 7);
        copy.epochs.adopted();
        pass(60);
        assertThat(old.tell(copy.epoch().text())).isEqualTo(202);
        assertThat(old.tell(old.epoch().text().replaceFirst(" 0 \\d+ ", " 9 1 ")))
                .isEqualTo(202);
        assertThat(old.fenced).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(longs = {0, 4})
    void theSecondRestoreOfABackupReplacesTheFirst(long floorOfFirst) {
        Master first = restore("first", "prod", floorOfFirst);
        Master second = restore("second", "prod", 0);
        second.tell(first.epoch().text());
        assertThat(second.tell(first.epoch().text())).isEqualTo(202);
        assertThat(first.tell(second.epoch().text())).isEqualTo(503);
        assertThat(first.fenced).contains("http://second");
        assertThat(second.fenced).isEmpty();
    }

    @Test
    void aMasterWithoutAMajorityRefusesAtOnceAndIsFencedLater() {
        Master alone = new Master("old", "prod", backup.copy(), Optional.empty(), old.files);
        assertThat(alone.tell(restore("new", "prod", 0).epoch().text())).isEqualTo(503);
        pass(35);
        assertThat(alone.fenced).contains("http://new");
    }

    @Test
    void aMemberThatCatchesUpIsNotFenced() {
        Master next = restore("new", "prod", 0);
        Master behind = new Master("behind", "prod", next.disk.copy(), Optional.empty(), old.files);
        assertThat(behind.tell(next.epoch().text())).isEqualTo(503);
        behind.start();
        pass(60);
        assertThat(behind.tell(next.epoch().text())).isEqualTo(202);
        assertThat(behind.fenced).isEmpty();
    }

    @Test
    void anAgentKeepsItsHighestEpochOverRestartsAndVisitsToACopy(@TempDir Path folder) {
        Epoch next = restore("new", "prod", 0).epoch();
        Epoch copy = restore("copy", "trial", 0).epoch();
        EpochFiles files = new EpochFiles.Folder(folder);
        Stream.of(old.epoch(), next, copy, old.epoch())
                .forEach(epoch -> new KnownEpochs(files).learn(Headers.of(Epoch.HEADER, epoch.text())));
        assertThat(new KnownEpochs(files).addTo(Headers.NONE).all(Epoch.HEADER))
                .containsExactly(copy.text(), next.text());
    }
}
