package io.slipway.replication.raft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.replication.Core;
import io.slipway.replication.Decision;
import io.slipway.replication.FormatLevel;
import io.slipway.replication.FormatLevelException;
import io.slipway.replication.LogException;
import io.slipway.replication.Shell;
import io.slipway.runtime.format.Since;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The format level of real logs, and what components may write at it. Those here can decide at any level. */
class FormatLevelTest {
    @TempDir
    private Path temp;

    private final ThreadEventLoop loop = new ThreadEventLoop("test", Clock.system(), ThreadEventLoop.DEFAULT_MAILBOX);

    sealed interface Change {}

    record Paint(
            Map<String, List<Colour>> walls,
            @Since(level = 2, feature = "a gloss") Optional<String> gloss) implements Change {}

    @Since(level = 2, feature = "a wallpaper")
    record Wallpaper() implements Change {}

    enum Colour {
        WHITE,
        @Since(level = 2, feature = "green paint")
        GREEN
    }

    private static final Change WHITE = new Paint(Map.of("north", List.of(Colour.WHITE)), Optional.empty());

    /** Counts its records. */
    private static class Counter implements Core<Change> {
        final AtomicInteger count = new AtomicInteger();

        @Override
        public void apply(Change record) {
            count.incrementAndGet();
        }

        @Override
        public byte[] encode(Change record) {
            return new byte[] {1};
        }

        @Override
        public Change decode(byte[] bytes) {
            return WHITE;
        }

        @Override
        public byte[] snapshot() {
            return new byte[] {1, count.byteValue()};
        }

        @Override
        public void restore(byte[] snapshot) {
            count.set(snapshot.length == 0 ? 0 : snapshot[1]);
        }
    }

    @Since(level = 2, feature = "a garden")
    private static final class LaterCounter extends Counter {}

    private final class Writer implements Shell.LeadershipListener<Counter> {
        private final CompletableFuture<Counter> leads = new CompletableFuture<>();
        private final Shell<Counter, Change, String> shell;

        Writer(RaftLog log, String name, Counter core) {
            shell = new Shell<>(loop, log, name, core, effect -> {}, this);
        }

        /** Returns the number of records afterwards. */
        int write(Change... changes) {
            Counter core = leads.orTimeout(Await.seconds(), TimeUnit.SECONDS).join();
            shell.submit((state, now) -> new Decision<>(List.of(changes), List.of(), true))
                    .join();
            return core.count.get();
        }

        @Override
        public void leading(Counter core) {
            leads.complete(core);
        }

        @Override
        public void failed(LogException cause) {
            leads.completeExceptionally(cause);
        }
    }

    @AfterEach
    void close() {
        loop.close();
    }

    private RaftLog log(String name) {
        RaftLog log = new RaftLog(RaftLogConfig.single(temp.resolve(name)));
        log.keepFormatLevel(loop, FormatLevel.FIRST, temp.resolve("backups"));
        return log;
    }

    /** Writes a record as a version without levels does. */
    private int writeWithoutLevels(String name) {
        try (RaftLog log = new RaftLog(RaftLogConfig.single(temp.resolve(name)))) {
            Writer house = new Writer(log, "house", new Counter());
            log.start();
            return house.write(WHITE);
        }
    }

    private void restore(RaftLog from, String name) throws IOException {
        RaftLog.restore(
                Files.write(temp.resolve("backup"), from.backup().join()), RaftLogConfig.single(temp.resolve(name)));
    }

    private void assertLevel(String name, int level) {
        try (RaftLog log = log(name)) {
            Writer house = new Writer(log, "house", new Counter());
            log.start();
            house.write(WHITE);
            assertThat(log.formatLevel()).isEqualTo(level);
            assertThat(temp.resolve(name).resolve("format")).hasContent("slipway-log " + level);
        }
    }

    @Test
    void newLogHasTheLatestLevelInRecordsSnapshotsAndBackups() throws IOException {
        try (RaftLog log = log("new")) {
            Writer house = new Writer(log, "house", new Counter());
            log.start();
            house.write(new Wallpaper());
            restore(log, "records");
            log.takeSnapshot().join();
            restore(log, "snapshot");
        }
        List.of("new", "records", "snapshot").forEach(name -> assertLevel(name, FormatLevel.LATEST));
    }

    @Test
    void upgradedLogAndItsBackupsKeepTheirLevelAndLackLaterComponents() throws IOException {
        writeWithoutLevels("old");
        try (RaftLog log = log("old")) {
            Writer house = new Writer(log, "house", new Counter());
            Writer garden = new Writer(log, "garden", new LaterCounter());
            log.start();
            house.write(WHITE);
            assertThatThrownBy(() -> garden.write(WHITE)).hasMessageContaining("a garden needs format level 2");
            log.takeSnapshot().join();
            restore(log, "restored");
        }
        assertLevel("old", FormatLevel.FIRST);
        assertLevel("restored", FormatLevel.FIRST);
    }

    @Test
    void refusesLaterTypesFieldsAndConstantsUntilTheLevelIsRaised() {
        Map<String, Change> later = Map.of(
                "a wallpaper",
                new Wallpaper(),
                "a gloss",
                new Paint(Map.of(), Optional.of("silk")),
                "green paint",
                new Paint(Map.of("south", List.of(Colour.GREEN)), Optional.empty()));
        writeWithoutLevels("old");
        try (RaftLog log = log("old")) {
            Writer house = new Writer(log, "house", new Counter());
            log.start();
            later.forEach((feature, change) -> assertThatThrownBy(() -> house.write(WHITE, change))
                    .hasCauseInstanceOf(FormatLevelException.class)
                    .hasMessageContainingAll(feature + " needs format level 2", "slipway install finalize"));
            assertThat(house.write())
                    .as("nothing of a refused decision is applied")
                    .isOne();

            log.raiseFormatLevel().join();
            log.raiseFormatLevel().join();
            assertThat(house.write(later.values().toArray(Change[]::new))).isEqualTo(4);
        }
        assertLevel("old", FormatLevel.LATEST);
    }

    @Test
    void memberWithAPortFailsAtTheFirstEntryOfALaterLevel() {
        RaftLogConfig config = RaftLogConfig.founding(temp, "test", "1", List.of(RaftCluster.newMember("1")));
        try (RaftLog log = new RaftLog(config)) {
            Writer laterVersion = new Writer(log, StoredLevel.NAME, new Counter() {
                @Override
                public byte[] encode(Change record) {
                    return StoredLevel.encode(99);
                }
            });
            log.start();
            laterVersion.write(WHITE);
        }
        try (RaftLog log = new RaftLog(config)) {
            log.keepFormatLevel(loop, FormatLevel.FIRST, temp.resolve("backups"));
            Writer house = new Writer(log, "house", new Counter());
            log.start();
            assertThatThrownBy(house::write).hasMessageContaining("the log has format level 99");
        }
    }
}
