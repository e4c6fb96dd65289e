package io.slipway.replication.raft;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out from the files of a member which keys they are encrypted with. Only reads, also while the log runs.
 * Thread-safe.
 */
final class StoredKeys {
    /** In place of the id of a key: not encrypted. */
    static final String PLAIN = "";

    private static final Logger LOG = LoggerFactory.getLogger(StoredKeys.class);
    private static final int SEGMENT_HEADER_BYTES = 8;

    private final RaftLogConfig config;

    /** Files never go back to an earlier key, so they are not read again once they have only this one. */
    private volatile String onlyKey = PLAIN;

    /**
     * What a member tells the leader.
     *
     * @param onlyKey the key with which all its files are encrypted; {@link #PLAIN} if there is no such key
     * @param available as {@link LogCipher#keys}
     */
    record Report(String onlyKey, List<String> available) {
        static final Report NONE = new Report(PLAIN, List.of());
    }

    StoredKeys(RaftLogConfig config) {
        this.config = config;
    }

    /** @param current the key of the last committed entry */
    Report report(String current) {
        Set<String> found = new TreeSet<>();
        if (!current.equals(PLAIN) && !current.equals(onlyKey) && scan(found) && found.equals(Set.of(current))) {
            onlyKey = current;
        }
        return new Report(onlyKey, config.cipher().keys());
    }

    /** The keys of the files that are not among {@code available}. */
    List<String> missingIn(List<String> available) {
        Set<String> found = new TreeSet<>();
        scan(found); // the checks of the log report files that cannot be read
        return found.stream()
                .filter(key -> !key.equals(PLAIN) && !available.contains(key))
                .toList();
    }

    /** Returns whether all files could be read. */
    private boolean scan(Set<String> found) {
        try (Stream<Path> files = Files.walk(config.folder(), FileVisitOption.FOLLOW_LINKS)) {
            for (Path file : files.filter(path -> !Files.isDirectory(path)).toList()) {
                if (LogFolder.isSnapshot(file)) {
                    found.add(Snapshot.keyOf(file));
                } else if (String.valueOf(file.getFileName()).startsWith("log_")) {
                    scanSegment(Files.readAllBytes(file), found);
                }
            }
            return true;
        } catch (IOException | UncheckedIOException | IllegalArgumentException e) {
            LOG.debug("cannot read all files in {}", config.folder(), e);
            return false;
        }
    }

    private static void scanSegment(byte[] bytes, Set<String> found) throws IOException {
        for (Frame at = Frame.at(bytes, SEGMENT_HEADER_BYTES); at.isSound(); at = Frame.at(bytes, (int) at.end())) {
            LogEntryProto entry =
                    LogEntryProto.parseFrom(ByteBuffer.wrap(bytes, at.begin() + at.lengthBytes(), (int) at.length()));
            if (entry.hasStateMachineLogEntry()) {
                found.add(
                        Entry.keyOf(entry.getStateMachineLogEntry().getLogData().asReadOnlyByteBuffer()));
            }
        }
    }
}
