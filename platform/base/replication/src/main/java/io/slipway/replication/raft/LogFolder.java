package io.slipway.replication.raft;

import io.slipway.replication.FormatLevel;
import io.slipway.replication.LogException;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.id.Ids;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder of a log, locked while the log is open.
 *
 * <pre>
 * lock                  locked by the process that uses the log
 * format                "slipway-log &lt;level&gt;", and "new" in a second line until the log is started
 * cluster               "cluster &lt;name&gt;" and "member &lt;id&gt;": the owner
 * id                    random id of this folder: another one means that earlier votes are forgotten
 * founders              "&lt;member&gt; &lt;id of its folder&gt;" for each founder, once they have started
 * raft/&lt;group&gt;/         Ratis' own files; the group's id is derived from the cluster's name
 * snapshot-&lt;index&gt;      the latest snapshot; files that end in .part are incomplete
 * flushed               the last entry that is certainly flushed
 * outgoing/             a hard link to the snapshot, for Ratis to send; also a snapshot that was received
 * incoming/             parts of a snapshot that is being received
 * </pre>
 *
 * <p>Every file is written under a temporary name, flushed, and then renamed. Owner: one {@link RaftLog}.
 */
final class LogFolder implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LogFolder.class);
    private static final String FORMAT = "slipway-log ";
    private static final String NEW = FORMAT + FormatLevel.FIRST + "\nnew";
    private static final String CLUSTER = "cluster";
    private static final String ID = "id";
    private static final String FOUNDERS = "founders";
    private static final int ID_BYTES = 16;
    private static final String SNAPSHOT = "snapshot-";
    private static final String FLUSHED = "flushed";
    private static final String OUTGOING = "outgoing";
    private static final String INCOMING = "incoming";

    private final Path folder;
    private final FileChannel lockFile;
    private final FileLock lock;
    private final FlushMark flushed;
    private final boolean fresh;
    private final LogCipher cipher;
    private int level = FormatLevel.FIRST;

    private LogFolder(
            Path folder, FileChannel lockFile, FileLock lock, FlushMark flushed, boolean fresh, LogCipher cipher) {
        this.cipher = cipher;
        this.folder = folder;
        this.lockFile = lockFile;
        this.lock = lock;
        this.flushed = flushed;
        this.fresh = fresh;
    }

    /**
     * Opens the folder and creates it if necessary.
     *
     * @throws LogException if it cannot be used, or has no log of a format that this version reads; nothing is changed
     *     then
     */
    static LogFolder open(RaftLogConfig config) {
        Path folder = config.folder().toAbsolutePath();
        try {
            Files.createDirectories(folder);
            refuseForeign(folder);
            FileChannel channel =
                    FileChannel.open(folder.resolve("lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock lock = lock(folder, channel);
            try {
                refuseOthers(config);
                List<String> missing =
                        new StoredKeys(config).missingIn(config.cipher().keys());
                if (!missing.isEmpty()) {
                    throw new MissingKeyException(String.join(" and ", missing), config.cipher());
                }
                boolean fresh = prepare(folder);
                keepToItsOwner(folder);
                WholeFile.replace(folder.resolve(CLUSTER), identity(config));
                if (!Files.exists(folder.resolve(ID))) {
                    WholeFile.replace(folder.resolve(ID), Ids.secure().hex(ID_BYTES));
                }
                clearExchange(folder);
                FlushMark flushed = FlushMark.open(folder.resolve(FLUSHED));
                return new LogFolder(folder, channel, lock, flushed, fresh, config.cipher());
            } catch (IOException | RuntimeException e) {
                channel.close();
                throw e;
            }
        } catch (IOException e) {
            throw new LogException(
                    "the log in " + folder + " cannot be opened: " + e
                            + ". Check that the disk is mounted and has space, and that this user can write to it",
                    e);
        }
    }

    /** Records can contain secrets, such as password hashes and keys. */
    private static void keepToItsOwner(Path folder) throws IOException {
        if (Files.getFileStore(folder).supportsFileAttributeView(PosixFileAttributeView.class)) {
            Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        }
    }

    private static FileLock lock(Path folder, FileChannel channel) throws IOException {
        FileLock lock;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException e) {
            lock = null;
        }
        if (lock == null) {
            channel.close();
            throw new LogException(
                    "the log in " + folder + " is in use by another process; stop that process, or use another folder",
                    null);
        }
        return lock;
    }

    private static void refuseForeign(Path folder) throws IOException {
        List<String> names;
        try (Stream<Path> files = Files.list(folder)) {
            names = files.map(file -> file.getFileName().toString()).sorted().toList();
        }
        List<String> foreign = names.stream()
                .filter(name -> !name.equals("lock") && !isUnfinished(name))
                .toList();
        if (!foreign.isEmpty() && !names.contains("format")) {
            throw new LogException(
                    "the folder " + folder + " holds " + foreign + " but no log; expected an empty folder or one with"
                            + " a file named 'format'. Use another folder",
                    null);
        }
    }

    /** @throws LogException if {@code folder} is not empty */
    static void refuseUnlessEmpty(Path folder) {
        if (!Files.exists(folder)) {
            return;
        }
        try (Stream<Path> files = Files.list(folder)) {
            List<String> names =
                    files.map(file -> file.getFileName().toString()).sorted().toList();
            if (!names.isEmpty()) {
                throw new LogException(
                        "the folder " + folder + " holds " + names + ", but a backup can only be restored into an"
                                + " empty folder"
                                + ". Nothing was changed; use another folder, or move this one away",
                        null);
            }
        } catch (IOException e) {
            throw new LogException("cannot read the folder " + folder + ": " + e, e);
        }
    }

    private static String identity(RaftLogConfig config) {
        return "cluster " + config.cluster() + "\nmember " + config.self();
    }

    /**
     * Refuses the log of another cluster or member. Logs of the first versions only have the cluster, in the name of
     * Ratis' folder.
     */
    private static void refuseOthers(RaftLogConfig config) throws IOException {
        Path folder = config.folder();
        Path file = folder.resolve(CLUSTER);
        String expected = identity(config);
        String found = Files.exists(file) ? Files.readString(file).strip() : expected;
        if (!found.equals(expected)) {
            throw foreign(folder, "'" + found.replace("\n", ", ") + "'", "'" + expected.replace("\n", ", ") + "'");
        }
        String group = RatisMember.group(config.cluster()).getUuid().toString();
        if (!Files.isDirectory(folder.resolve("raft"))) {
            return;
        }
        List<String> others;
        try (Stream<Path> groups = Files.list(folder.resolve("raft"))) {
            others = groups.map(path -> path.getFileName().toString())
                    .filter(name -> !name.equals(group))
                    .toList();
        }
        if (!others.isEmpty()) {
            throw foreign(folder, "group " + others, "group " + group + " of cluster '" + config.cluster() + "'");
        }
    }

    private static LogException foreign(Path folder, String found, String expected) {
        return new LogException(
                "the log in " + folder + " belongs to " + found + ", but this process is " + expected
                        + ". Nothing was changed; correct the configuration, or use the folder of this member",
                null);
    }

    /** Whether the log starts here with nothing. */
    private static boolean prepare(Path folder) throws IOException {
        Path file = folder.resolve("format");
        if (!Files.exists(file)) {
            WholeFile.replace(file, NEW);
            return true;
        }
        String format = Files.readString(file).strip();
        if (format.equals(NEW)) {
            FileTree.delete(folder.resolve("raft"));
            Files.deleteIfExists(folder.resolve(FLUSHED));
            return true;
        }
        if (IntStream.rangeClosed(FormatLevel.FIRST, FormatLevel.LATEST)
                .noneMatch(known -> format.equals(FORMAT + known))) {
            throw new LogException(
                    "the log in " + folder + " has format '" + format + "', this version reads up to '" + FORMAT
                            + FormatLevel.LATEST + "'; start the version that wrote it",
                    null);
        }
        return false;
    }

    LogCipher cipher() {
        return cipher;
    }

    /** Whether nothing was ever acknowledged here. */
    boolean isFresh() {
        return fresh;
    }

    /** The random id of this folder. */
    String id() {
        return text(ID).strip();
    }

    /** The ids of the folders with which the founders started, by member; empty if unknown. */
    Map<String, String> founders() {
        return text(FOUNDERS)
                .lines()
                .map(line -> line.split(" "))
                .filter(words -> words.length == 2)
                .collect(Collectors.toMap(words -> words[0], words -> words[1]));
    }

    private String text(String name) {
        Path file = folder.resolve(name);
        try {
            return Files.exists(file) ? Files.readString(file) : "";
        } catch (IOException e) {
            throw new LogException("cannot read the file " + file + ": " + e, e);
        }
    }

    /**
     * Marks the folder as in use. From now on it must not be lost, because it records how this member voted.
     *
     * @param founders the ids of the folders with which the founders start, by member; empty for a member that is added
     */
    synchronized void keep(Map<String, String> founders) throws IOException {
        if (fresh) {
            StringBuilder lines = new StringBuilder();
            new TreeMap<>(founders).forEach((member, id) -> lines.append(member + " " + id + "\n"));
            if (!founders.isEmpty()) {
                WholeFile.replace(folder.resolve(FOUNDERS), lines.toString());
            }
            writeFormat();
        }
    }

    /** Notes a committed format level, so that earlier versions refuse the folder before they take part. */
    synchronized void markLevel(int committed) {
        level = committed;
        try {
            if (!text("format").strip().equals(NEW) && markedLevel() < committed) {
                writeFormat();
            }
        } catch (IOException e) {
            throw new LogErrors(folder).notWritten(e);
        }
    }

    /** The highest level that was ever committed here. Not for a fresh folder. */
    synchronized int markedLevel() {
        return Integer.parseInt(text("format").strip().substring(FORMAT.length()));
    }

    private void writeFormat() throws IOException {
        WholeFile.replace(folder.resolve("format"), FORMAT + level);
    }

    /** The folder from which Ratis sends snapshots. */
    Path outgoing() {
        return folder.resolve(OUTGOING);
    }

    /** The folder for the parts of snapshots that Ratis receives. */
    Path incoming() {
        return folder.resolve(INCOMING);
    }

    /** Puts the latest snapshot where Ratis can send it from, and returns the file there. */
    Path offer(long index) throws IOException {
        Files.createDirectories(outgoing());
        Path offered = outgoing().resolve(SNAPSHOT + index);
        if (!Files.exists(offered)) {
            Path latest = folder.resolve(SNAPSHOT + index);
            try {
                Files.createLink(offered, latest);
            } catch (UnsupportedOperationException | FileSystemException e) {
                LOG.debug("hard links are not supported here; copying", e);
                Files.copy(latest, offered);
            }
        }
        try (Stream<Path> files = Files.list(outgoing())) {
            for (Path file : files.filter(other -> !other.equals(offered)).toList()) {
                Files.delete(file);
            }
        }
        return offered;
    }

    /**
     * Makes the received snapshot this member's own.
     *
     * @throws LogException if no complete one was received
     */
    Snapshot adopt() throws IOException {
        List<Path> latestFirst;
        try (Stream<Path> files = Files.walk(incoming())) {
            latestFirst = files.filter(LogFolder::isSnapshot)
                    .filter(Files::isRegularFile)
                    .sorted(Comparator.comparing(LogFolder::modified).reversed())
                    .toList();
        }
        if (latestFirst.isEmpty()) {
            throw new LogException("a snapshot was received, but " + incoming() + " has none", null);
        }
        Snapshot received = Snapshot.read(latestFirst.get(0), cipher);
        writeSnapshot(received);
        return received;
    }

    private static FileTime modified(Path file) {
        try {
            return Files.getLastModifiedTime(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Deletes files that are not needed after a restart, because Ratis sends and receives snapshots again, and
     * unfinished files.
     */
    private static void clearExchange(Path folder) throws IOException {
        List<Path> leftovers;
        try (Stream<Path> files = Files.list(folder)) {
            leftovers = files.filter(file -> file.getFileName().toString().startsWith(OUTGOING)
                            || file.getFileName().toString().startsWith(INCOMING)
                            || isUnfinished(file.getFileName().toString()))
                    .toList();
        }
        for (Path leftover : leftovers) {
            FileTree.delete(leftover);
        }
        Files.createDirectories(folder.resolve(INCOMING));
    }

    /** The last entry that is certainly flushed. */
    FlushMark flushed() {
        return flushed;
    }

    /** The folder of Ratis' own files. */
    Path raft() {
        return folder.resolve("raft");
    }

    /** The latest snapshot; {@link Snapshot#NONE} if there is none. */
    Snapshot readSnapshot() {
        while (true) {
            Optional<Path> latest;
            try (Stream<Path> files = Files.list(folder)) {
                latest = files.filter(LogFolder::isSnapshot).max(Comparator.comparingLong(LogFolder::index));
            } catch (IOException e) {
                throw new LogException("the log in " + folder + " cannot be read: " + e, e);
            }
            try {
                return latest.map(file -> Snapshot.read(file, cipher)).orElse(Snapshot.NONE);
            } catch (LogException e) {
                if (Files.exists(latest.orElseThrow())) {
                    throw e;
                }
                LOG.debug("a later snapshot has just replaced it", e);
            }
        }
    }

    /**
     * Writes {@code snapshot} and deletes older ones.
     *
     * @return its size in bytes
     */
    long writeSnapshot(Snapshot snapshot) throws IOException {
        Path file = folder.resolve(SNAPSHOT + snapshot.base().index());
        long bytes = WholeFile.replace(file, null, out -> snapshot.write(out, cipher));
        List<Path> older;
        try (Stream<Path> files = Files.list(folder)) {
            older = files.filter(LogFolder::isSnapshot)
                    .filter(other -> index(other) < snapshot.base().index())
                    .toList();
        }
        for (Path other : older) {
            Files.deleteIfExists(other);
        }
        if (!snapshot.key().equals(StoredKeys.PLAIN)) {
            deleteExchanged(outgoing(), snapshot);
            deleteExchanged(incoming(), snapshot);
        }
        return bytes;
    }

    /** Snapshots that were sent or received stay until the next one is, also those from before the key. */
    private static void deleteExchanged(Path exchange, Snapshot latest) {
        try (Stream<Path> files = Files.walk(exchange)) {
            for (Path file : files.filter(LogFolder::isSnapshot)
                    .filter(Files::isRegularFile)
                    .toList()) {
                if (index(file) <= latest.base().index()
                        && !Snapshot.keyOf(file).equals(latest.key())) {
                    Files.delete(file);
                }
            }
        } catch (IOException | UncheckedIOException e) {
            LOG.debug("{} is missing, or Ratis changes it now; StoredKeys reports what is left", exchange, e);
        }
    }

    static boolean isSnapshot(Path file) {
        return file.getFileName().toString().matches(SNAPSHOT + "\\d{1,18}");
    }

    private static long index(Path file) {
        return Long.parseLong(file.getFileName().toString().substring(SNAPSHOT.length()));
    }

    /** Release 0.1.0 used the ending {@code .tmp}. */
    private static boolean isUnfinished(String name) {
        return name.endsWith(WholeFile.UNFINISHED) || name.endsWith(".tmp");
    }

    @Override
    public void close() {
        try {
            flushed.close();
            lock.release();
            lockFile.close();
        } catch (IOException e) {
            throw new LogException("cannot release the lock of " + folder + ": " + e, e);
        }
    }
}
