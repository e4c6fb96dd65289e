package io.slipway.backups.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.replication.FormatLevel;
import io.slipway.replication.LogChannel;
import io.slipway.replication.raft.RaftLog;
import io.slipway.replication.raft.RaftLogConfig;
import io.slipway.replication.raft.RaftLogConfig.Member;
import io.slipway.replication.testing.ListComponent;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.ThreadEventLoop;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import io.slipway.testing.Ports;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Real logs on disk, with Tink. */
@SlowTest
class EncryptedLogTest {
    private static final String MARKER = "marker-7f3a-secret";

    private final Map<String, Running> running = new LinkedHashMap<>();
    private final List<Member> members = new ArrayList<>();
    private LogKeyring keys = LogKeyring.NONE;
    private long snapshotAfterBytes = 1L << 30;

    @TempDir
    private Path folder;

    private record Running(RaftLog log, ListComponent list, ThreadEventLoop loop) {}

    @AfterEach
    void stopAll() {
        List.copyOf(running.keySet()).forEach(this::stop);
    }

    private void found(int size) {
        IntStream.rangeClosed(1, size)
                .forEach(id -> members.add(new Member("m" + id, "127.0.0.1", size == 1 ? 0 : Ports.free())));
        members.forEach(member -> keys.write(keyFile(member.id())));
        members.forEach(member -> start(member.id()));
    }

    private Path keyFile(String id) {
        return folder.resolve(id + ".key");
    }

    private RaftLogConfig withKeys(RaftLogConfig config) {
        Path file = keyFile(config.self());
        return config.withSnapshotAfterBytes(snapshotAfterBytes)
                .withCipher(new TinkLogCipher(() -> LogKeyring.read(file), "the file " + file));
    }

    private Running start(String id) {
        return start(RaftLogConfig.founding(folder.resolve(id), "test", id, members));
    }

    private Running start(RaftLogConfig config) {
        ThreadEventLoop loop = new ThreadEventLoop(config.self(), Clock.system(), ThreadEventLoop.DEFAULT_MAILBOX);
        RaftLog log = new RaftLog(withKeys(config));
        log.keepFormatLevel(loop, FormatLevel.OLDEST, folder.resolve("backups"));
        Running started = new Running(log, new ListComponent("list", loop, log), loop);
        running.put(config.self(), started);
        log.start();
        return started;
    }

    private void stop(String id) {
        Running stopped = Objects.requireNonNull(running.remove(id));
        stopped.log.close();
        stopped.loop.close();
    }

    private Running leader() {
        Await.until("a leader", () -> running.values().stream().anyMatch(one -> one.list.term() >= 0));
        return running.values().stream()
                .filter(one -> one.list.term() >= 0)
                .findFirst()
                .orElseThrow();
    }

    private String follower() {
        Running leader = leader();
        return running.keySet().stream()
                .filter(id -> !leader.equals(running.get(id)))
                .findFirst()
                .orElseThrow();
    }

    private void write(String line) {
        leader().list.append(line).join();
        awaitEverywhere(line);
    }

    private void awaitEverywhere(String line) {
        Await.until(
                line + " on all members",
                () -> running.values().stream().allMatch(one -> one.list.lines().contains(line)));
    }

    private String addKey() {
        keys = keys.withNew(Ids.secure());
        members.forEach(member -> keys.write(keyFile(member.id())));
        return keys.newest().orElseThrow();
    }

    private void awaitComplete() {
        Await.until(
                "all members to drop their earlier files",
                () -> leader().log.encryption().join().complete());
    }

    private static Map<Path, String> files(Path below) throws IOException {
        Map<Path, String> contents = new TreeMap<>();
        try (Stream<Path> all = Files.walk(below)) {
            for (Path file : all.filter(Files::isRegularFile).toList()) {
                contents.put(file, Files.readString(file, StandardCharsets.ISO_8859_1));
            }
        } catch (NoSuchFileException | UncheckedIOException e) {
            if (!(e instanceof NoSuchFileException || e.getCause() instanceof NoSuchFileException)
                    || !Files.exists(below)) {
                throw e;
            }
            return files(below); // a running member has renamed or deleted one
        }
        return contents;
    }

    private List<String> filesWith(String text) throws IOException {
        return files(folder).entrySet().stream()
                .filter(file -> file.getValue().contains(text))
                .map(file -> folder.relativize(file.getKey()).toString())
                .toList();
    }

    private Path backUp(String name) throws IOException {
        return Files.write(folder.resolve(name), leader().log.backup().join());
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void theSwitchLeavesNoPlainText(int size) throws IOException {
        snapshotAfterBytes = 1;
        found(size);
        write(MARKER);
        Path before = backUp("before.backup");
        for (Member member : members) {
            Await.despiteErrors("a snapshot", Duration.ofSeconds(30), () -> {
                write(MARKER + " again");
                return filesWith(MARKER).stream().anyMatch(file -> file.startsWith(member.id() + "/snapshot-"));
            });
        }
        stopAll();
        assertThat(filesWith(MARKER))
                .contains("before.backup")
                .filteredOn(file -> file.contains("/log_"))
                .hasSizeGreaterThanOrEqualTo(size);
        Files.delete(before);
        snapshotAfterBytes = 8 << 20;
        String key = addKey();
        members.forEach(member -> start(member.id()));
        write(MARKER + " in the open segment");
        assertThat(leader().log.encryptionKey())
                .as("a key alone switches nothing")
                .isEmpty();

        leader().log.encrypt().join();
        awaitComplete();
        write(MARKER + " afterwards");
        backUp("after.backup");

        assertThat(filesWith(MARKER)).isEmpty();
        stopAll();
        members.forEach(member -> start(member.id()));
        write(MARKER + " after a restart");
        assertThat(leader().list.lines()).contains(MARKER, MARKER + " afterwards");
        assertThat(leader().log.encryptionKey()).contains(key);
        assertThat(filesWith(MARKER)).isEmpty();
    }

    @Test
    void rotatesWhileWritingAndThenNeedsOnlyTheNewKey() throws IOException {
        keys = keys.withNew(Ids.secure());
        LogKeyring first = keys;
        found(3);
        write(MARKER);
        assertThat(filesWith(MARKER)).as("a new log with a key").isEmpty();
        awaitComplete();
        Path earlier = backUp("earlier.backup");
        String key = addKey();

        CompletableFuture<Void> rotated = leader().log.encrypt();
        List<String> written = new ArrayList<>(List.of(MARKER));
        while (!rotated.isDone()) {
            written.add(MARKER + written.size());
            leader().list.append(written.get(written.size() - 1)).join();
        }
        rotated.join();
        awaitComplete();

        stopAll();
        members.forEach(member ->
                LogKeyring.parse(keys.text().replace(first.text(), ""), "new").write(keyFile(member.id())));
        assertThat(filesWith(first.newest().orElseThrow())).containsExactly("earlier.backup");
        members.forEach(member -> start(member.id()));
        awaitEverywhere(written.get(written.size() - 1));
        assertThat(leader().list.lines()).hasSizeGreaterThan(2).isEqualTo(written);

        RaftLogConfig restored = RaftLogConfig.single(folder.resolve("restored"));
        assertThatThrownBy(() -> RaftLog.restore(earlier, withKeys(restored)))
                .hasMessageContaining(first.newest().orElseThrow());
        assertThat(restored.folder()).doesNotExist();
        keys.write(keyFile("1"));
        RaftLog.restore(earlier, withKeys(restored));
        stopAll();
        assertThat(start(restored).log.encryptionKey()).contains(key);
        awaitEverywhere(MARKER);
        assertThat(filesWith(MARKER)).isEmpty();
    }

    @Test
    void refusesTheSwitchUntilEveryMemberAnswersWithTheKey() throws IOException {
        found(3);
        write(MARKER);
        assertThatThrownBy(leader().log.encrypt()::join).hasMessageContaining("has no key");
        String key = addKey();
        String other = follower();
        Files.delete(keyFile(other));
        assertThatThrownBy(leader().log.encrypt()::join)
                .hasMessageContainingAll("'" + other + "'", "lacks the key " + key);
        stop(other);
        assertThatThrownBy(leader().log.encrypt()::join).hasMessageContainingAll("'" + other + "'", "does not answer");
        assertThat(leader().log.encryptionKey()).isEmpty();
    }

    @Test
    void aMemberThatWasDownDuringTheSwitchDropsItsPlainText() throws IOException {
        found(3);
        write(MARKER);
        String key = addKey();
        String down = follower();
        Running leader = leader();
        CompletableFuture<Void> switched = leader.log.encrypt();
        Await.until(
                "the first encrypted entry", () -> leader.log.encryptionKey().isPresent());
        stop(down);
        switched.join();
        Await.until(
                "the others", () -> leader.log.encryption().join().problems().size() == 1);
        assertThat(leader.log.encryption().join().complete()).isFalse();
        assertThat(filesWith(MARKER)).isNotEmpty().allMatch(file -> file.startsWith(down + "/"));

        start(down);
        awaitComplete();

        awaitEverywhere(MARKER);
        assertThat(filesWith(MARKER)).isEmpty();
        assertThat(Objects.requireNonNull(running.get(down)).log.encryptionKey())
                .contains(key);
    }

    @Test
    void aNewMemberNeedsTheKeyAndSnapshotsThatWereSentAreDropped() throws IOException {
        members.add(new Member("m1", "127.0.0.1", Ports.free()));
        start("m1");
        write(MARKER);
        byte[] plain = leader().log.backup().join();
        stopAll();
        RaftLogConfig restored = RaftLogConfig.founding(folder.resolve("restored"), "test", "m1", members);
        RaftLog.restore(folder, plain, restored);
        FileTree.delete(folder.resolve("m1"));
        start(restored);
        leader().log.addMember(join("m2")).join();
        awaitEverywhere(MARKER);
        assertThat(filesWith(MARKER)).anyMatch(file -> file.startsWith("restored/outgoing/"));

        String key = addKey();
        leader().log.encrypt().join();
        awaitComplete();
        assertThat(filesWith(MARKER)).isEmpty();

        Member third = join("m3");
        assertThatThrownBy(leader().log.addMember(third)::join).hasMessageContaining("lacks the key " + key);
        keys.write(keyFile("m3"));
        leader().log.addMember(third).join();
        awaitEverywhere(MARKER);
        assertThat(filesWith(MARKER)).isEmpty();
    }

    private Member join(String id) {
        Member member = new Member(id, "127.0.0.1", Ports.free());
        members.add(member);
        start(RaftLogConfig.joining(folder.resolve(id), "test", member));
        return member;
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 1 << 30})
    void aMissingOrWrongKeyIsRefusedAndChangesNoFile(long snapshots) throws IOException {
        snapshotAfterBytes = snapshots;
        String key = addKey();
        found(1);
        write(MARKER);
        stopAll();
        Map<Path, String> before = files(folder.resolve("m1"));

        Files.delete(keyFile("m1"));
        assertThatThrownBy(() -> start("m1"))
                .hasMessageContainingAll("encrypted with the key " + key, "m1.key has no key");
        stopAll();
        LogKeyring.NONE.withNew(Ids.secure()).write(keyFile("m1"));
        assertThatThrownBy(() -> start("m1")).hasMessageContainingAll("encrypted with the key " + key, "has only");
        stopAll();

        assertThat(files(folder.resolve("m1"))).isEqualTo(before);
        keys.write(keyFile("m1"));
        start("m1");
        awaitEverywhere(MARKER);
    }

    @Test
    void takesTheLargestAppendAndFindsAChangedSnapshot() throws IOException {
        snapshotAfterBytes = 1 << 20;
        addKey();
        found(1);
        leader().list.append("x".repeat(LogChannel.MAX_APPEND_BYTES)).join();
        Await.until("a snapshot", () -> !snapshots().isEmpty());
        stopAll();
        Path snapshot = snapshots().get(0);
        byte[] bytes = Files.readAllBytes(snapshot);

        for (byte[] damaged : List.of(Arrays.copyOf(bytes, bytes.length - 1), flipped(bytes))) {
            Files.write(snapshot, damaged);
            assertThatThrownBy(() -> start("m1")).hasMessageContaining("is damaged");
            stopAll();
        }
        Files.write(snapshot, bytes);
        start("m1");
        assertThat(leader().list.lines()).hasSize(1);
    }

    private static byte[] flipped(byte[] bytes) {
        byte[] changed = bytes.clone();
        changed[bytes.length / 2] ^= 1;
        return changed;
    }

    private List<Path> snapshots() {
        return Stream.of(Objects.requireNonNull(folder.resolve("m1").toFile().list()))
                .filter(name -> name.matches("snapshot-\\d+"))
                .map(folder.resolve("m1")::resolve)
                .toList();
    }

    @Test
    void aKeyThatWasCopiedWronglyIsNamedByItsLineOnly() {
        addKey();
        String text = "# ours\n" + keys.text().replace("\n", "\r\n");
        assertThat(LogKeyring.parse(text, "f").ids()).isEqualTo(keys.ids());
        assertThatThrownBy(() -> LogKeyring.parse(text.replaceFirst(".\r", ""), "f"))
                .hasMessageContaining("line 2 of f")
                .hasMessageNotContaining(keys.text().substring(30, 50));
    }
}
