package io.slipway.agent.logs;

import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The stored segments and marks of a stream. Nothing waits for the disk, and a full disk or a damaged file only makes
 * times approximate. Blocks; guarded by its {@link StreamIndex}.
 */
final class IndexFiles {
    private static final Logger LOG = LoggerFactory.getLogger(IndexFiles.class);

    /** Beyond so many marks, 16 MiB, a further one needs {@link #SPARSE_BYTES} of output. */
    private static final long DENSE_MAX = 1 << 20;

    private static final long SPARSE_BYTES = 1024;

    /** Fewer marks of deleted output are not worth a copy of the file. */
    private static final long OBSOLETE_MIN = 4096;

    private final Path segmentFile;
    private final Path markFile;
    private long count;
    private long markedEnd;
    private boolean skipped;
    private @Nullable List<Segment> unsaved;

    record Stored(List<Segment> segments, Mark last) {}

    IndexFiles(Path folder, String stream) {
        this.segmentFile = folder.resolve(stream + ".files");
        this.markFile = folder.resolve(stream + ".times");
    }

    Optional<Stored> load() throws IOException {
        List<Segment> segments = Files.exists(segmentFile)
                ? Segment.decode(ByteBuffer.wrap(Files.readAllBytes(segmentFile)))
                : List.of();
        if (segments.isEmpty()) {
            Files.deleteIfExists(markFile);
            return Optional.empty();
        }
        try (Marks marks = new Marks(markFile, Long.MAX_VALUE)) {
            count = marks.first(mark -> mark.end() <= 0); // a loss of power can leave zeros at the end
            Mark last = count == 0 ? new Mark(0, Instant.EPOCH, true) : marks.get(count - 1);
            markedEnd = last.end();
            return Optional.of(new Stored(segments, last));
        }
    }

    Marks marks() throws IOException {
        return new Marks(markFile, count);
    }

    /** They are written with the next marks. */
    void changed(List<Segment> segments) {
        unsaved = segments;
    }

    void append(List<Mark> marks) {
        List<Mark> kept = new ArrayList<>();
        for (Mark mark : marks) {
            boolean skip = count >= DENSE_MAX && mark.end() - markedEnd < SPARSE_BYTES;
            if (!skip) {
                kept.add(new Mark(mark.end(), mark.time(), mark.approximate() || skipped));
                markedEnd = mark.end();
            }
            skipped = skip;
        }
        try {
            List<Segment> segments = unsaved;
            if (segments != null) {
                Files.createDirectories(segmentFile.resolveSibling(""));
                write(segmentFile, Segment.encode(segments), 0);
                unsaved = null;
                dropBefore(segments.get(0).start());
            }
            write(markFile, Marks.encode(kept), count * Marks.BYTES);
            count += kept.size();
        } catch (IOException e) {
            skipped = true;
            LOG.debug("cannot write {}", markFile, e);
        }
    }

    private void dropBefore(long position) throws IOException {
        long obsolete;
        try (Marks marks = marks()) {
            obsolete = marks.first(mark -> mark.end() >= position);
        }
        if (obsolete >= OBSOLETE_MIN) {
            try (InputStream old = Files.newInputStream(markFile)) {
                old.skipNBytes(obsolete * Marks.BYTES);
                WholeFile.replace(markFile, null, old::transferTo);
            }
            count -= obsolete;
        }
    }

    private static void write(Path file, ByteBuffer bytes, long at) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            while (bytes.hasRemaining()) {
                channel.write(bytes, at + bytes.position());
            }
        }
    }
}
