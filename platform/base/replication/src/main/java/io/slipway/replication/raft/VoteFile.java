package io.slipway.replication.raft;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Properties;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Repairs Ratis' file {@code raft-meta}, which has the latest term and this member's vote in it. If the disk is full,
 * Ratis replaces it by an empty file, and cannot start with that.
 *
 * <p>A member that has forgotten its term can continue in any later one, in which it has not voted. Terms increase by
 * one with each election, so the number of milliseconds since 1970 is larger than any earlier term. The others move to
 * that term with one election.
 */
final class VoteFile {
    private static final Logger LOG = LoggerFactory.getLogger(VoteFile.class);
    private static final String FILE = "raft-meta";
    private static final String TERM = "term";

    /** A machine whose clock is before this date does not have the right time. */
    private static final Instant PLAUSIBLE = Instant.parse("2024-01-01T00:00:00Z");

    private VoteFile() {}

    /** Repairs the file below {@code raft} if it is incomplete. */
    static void makeUp(Path raft) throws IOException {
        if (!Files.isDirectory(raft)) {
            return;
        }
        List<Path> found;
        try (Stream<Path> files = Files.walk(raft)) {
            found = files.filter(file -> file.getFileName().toString().equals(FILE))
                    .toList();
        }
        for (Path file : found) {
            Instant written = Files.getLastModifiedTime(file).toInstant();
            if (!names(file) && written.isAfter(PLAUSIBLE)) {
                LOG.warn(
                        "{} has no term, which happens after the disk was full; continuing in term {}",
                        file,
                        written.toEpochMilli());
                WholeFile.replace(file, TERM + "=" + written.toEpochMilli() + "\nvotedFor=\n");
            }
        }
    }

    private static boolean names(Path file) throws IOException {
        Properties properties = new Properties();
        try (Reader reader = Files.newBufferedReader(file, UTF_8)) {
            properties.load(reader);
        } catch (IllegalArgumentException e) {
            return false;
        }
        return properties.getProperty(TERM) != null;
    }
}
