package io.slipway.agent.logs;

import java.io.Closeable;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Reads a file of {@link Mark}s, in the order of their positions. Each is two big-endian longs: the position, and the
 * milliseconds since 1970, negative if they are approximate. Blocks; used by one thread.
 */
final class Marks implements Closeable {
    static final int BYTES = 2 * Long.BYTES;
    private static final int PAGE = 256;

    private final @Nullable FileChannel file;
    private final long count;
    private final ByteBuffer page = ByteBuffer.allocate(PAGE * BYTES);
    private long loaded = -1;

    /** A missing file has no marks. */
    Marks(Path path, long countMax) throws IOException {
        this.file = Files.exists(path) ? FileChannel.open(path) : null;
        this.count = file == null ? 0 : Math.min(countMax, file.size() / BYTES);
    }

    static ByteBuffer encode(List<Mark> marks) {
        ByteBuffer bytes = ByteBuffer.allocate(marks.size() * BYTES);
        marks.forEach(
                mark -> bytes.putLong(mark.end()).putLong(mark.time().toEpochMilli() * (mark.approximate() ? -1 : 1)));
        return bytes.flip();
    }

    long count() {
        return count;
    }

    Mark get(long index) throws IOException {
        if (index / PAGE != loaded) {
            loaded = index / PAGE;
            Objects.requireNonNull(file).read(page.clear(), loaded * PAGE * BYTES);
        }
        int at = (int) (index % PAGE) * BYTES;
        long time = page.getLong(at + Long.BYTES);
        return new Mark(page.getLong(at), Instant.ofEpochMilli(Math.abs(time)), time < 0);
    }

    /** The index from which on all marks have {@code reached} something; the count if none has. */
    long first(Predicate<Mark> reached) throws IOException {
        long low = Math.max(0, loaded) * PAGE;
        long high = Math.min(count, low + PAGE) - 1;
        if (loaded < 0 || reached.test(get(low)) || !reached.test(get(high))) { // mostly it is near the last result
            low = 0;
            high = count;
        }
        while (low < high) {
            long middle = (low + high) >>> 1;
            if (reached.test(get(middle))) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
