package io.slipway.pipeline.timeseries.loading;

import io.slipway.pipeline.timeseries.core.Point;
import io.slipway.pipeline.timeseries.core.Store;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.query.PointWriter;
import io.slipway.pipeline.timeseries.serving.Backoff;
import io.slipway.pipeline.timeseries.tables.Options;
import io.slipway.pipeline.timeseries.tables.Question;
import io.slipway.pipeline.timeseries.tables.Summary;
import io.slipway.pipeline.timeseries.tables.TableException;
import io.slipway.pipeline.timeseries.tables.Understanding;
import io.slipway.pipeline.timeseries.tables.UserFile;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * One uploaded file. Its states: {@code uploading} until the first check; {@code checking}, then {@code checked}, or
 * {@code asking} if there are questions; {@code loading}, then {@code loaded}. Any work can end as {@code failed}. A
 * file can be checked again with other options. Thread-safe.
 */
final class Upload {
    private static final int BATCH_POINTS = 5_000;
    private static final int STORE_ATTEMPTS = 12;

    /** What happens with the file. */
    enum State {
        UPLOADING,
        CHECKING,
        ASKING,
        CHECKED,
        LOADING,
        LOADED,
        FAILED
    }

    private final String id;
    private final UserFile file;
    private final AtomicLong bytesRead = new AtomicLong();
    private State state = State.UPLOADING;
    private long bytes;
    private List<String> errors = List.of();
    private List<Question> questions = List.of();
    private List<String> remarks = List.of();
    private @Nullable Understanding understanding;
    private @Nullable Options checked;
    private Summary summary = new Summary();
    private volatile boolean closed;

    Upload(String id, Path path, String name) {
        this.id = id;
        file = new UserFile(path, name);
    }

    /**
     * Writes a part of the file. Repeating a part is harmless.
     *
     * @return the length of the file, or -1 if {@code offset} is beyond its end or the file is in use
     */
    synchronized long append(long offset, byte[] part) throws IOException {
        if (offset > bytes || isBusy()) {
            return -1;
        }
        try (var out = new RandomAccessFile(file.path().toFile(), "rw");
                OutputStream channel = Channels.newOutputStream(out.getChannel().position(offset))) {
            channel.write(part);
            out.setLength(offset + part.length);
        }
        bytes = offset + part.length;
        checked = null;
        state = State.UPLOADING;
        return bytes;
    }

    private boolean isBusy() {
        return state == State.CHECKING || state == State.LOADING;
    }

    /** Reserves the file for {@link #check} or {@link #load}. Returns false if it is in use. */
    synchronized boolean begin() {
        if (isBusy()) {
            return false;
        }
        state = State.CHECKING;
        errors = List.of();
        return true;
    }

    /** Checks the whole file with {@code options} and stores nothing. */
    void check(Options options) {
        attempt(() -> isChecked(options));
    }

    /** Checks the file unless that was done with the same options, and stores its points if there are no questions. */
    void load(Options options, Store store) {
        attempt(() -> {
            Understanding known = isChecked(options) ? current() : null;
            if (known == null) {
                return;
            }
            begin(State.LOADING);
            var writer = new PointWriter(store);
            List<Point> batch = new ArrayList<>();
            file.read(known, restarted(), bytesRead, points -> {
                batch.addAll(points);
                if (batch.size() >= BATCH_POINTS) {
                    store(writer, batch);
                }
            });
            store(writer, batch);
            begin(State.LOADED);
        });
    }

    private interface Work {
        void run() throws IOException;
    }

    private void attempt(Work work) {
        try {
            work.run();
        } catch (TableException e) {
            fail(e.problems());
        } catch (EOFException e) {
            fail(List.of(file.name() + " is not complete: its compressed content ends too early; load the whole file"));
        } catch (IOException | RuntimeException e) {
            fail(List.of("cannot read " + file.name() + ": " + e.getMessage()));
        }
    }

    private synchronized void fail(List<String> problems) {
        boolean wasLoading = state == State.LOADING;
        state = State.FAILED;
        checked = null;
        errors = new ArrayList<>(problems);
        if (wasLoading) {
            errors.add(summary.points() + " points were read before; loading the file again stores no point twice");
        }
    }

    private synchronized void begin(State next) {
        state = next;
    }

    private synchronized Summary restarted() {
        summary = new Summary();
        bytesRead.set(0);
        return summary;
    }

    private synchronized @Nullable Understanding current() {
        return understanding;
    }

    private boolean isChecked(Options options) throws IOException {
        synchronized (this) {
            if (options.equals(checked)) {
                state = State.CHECKED;
                return true;
            }
            understanding = null;
            questions = List.of();
            remarks = List.of();
        }
        Summary counts = restarted();
        Understanding found = file.understand(options);
        synchronized (this) {
            understanding = found;
            questions = found.questions();
            if (!questions.isEmpty()) {
                state = State.ASKING;
                return false;
            }
        }
        List<String> unusual = file.read(found, counts, bytesRead, points -> throwIfClosed());
        Question late = UserFile.question(counts);
        synchronized (this) {
            remarks = unusual;
            if (late != null) {
                questions = List.of(late);
                state = State.ASKING;
                return false;
            }
            if (counts.points() == 0) {
                throw new TableException(List.of("none of the " + counts.rows() + " rows of " + file.name()
                        + " fits, so nothing can be stored; " + counts.firstRejection()));
            }
            checked = options;
            state = State.CHECKED;
            return true;
        }
    }

    private void throwIfClosed() {
        if (closed) {
            throw new IllegalStateException("the file was deleted");
        }
    }

    /** Stores and clears {@code batch}. Waits while Cassandra is not available for a moment. */
    private void store(PointWriter writer, List<Point> batch) {
        for (int attempt = 1; ; attempt++) {
            throwIfClosed();
            try {
                writer.write(batch);
                batch.clear();
                return;
            } catch (StoreException e) {
                if (attempt == STORE_ATTEMPTS || e.kind() == StoreException.Kind.REFUSED) {
                    throw new TableException(List.of(String.valueOf(e.getMessage())));
                }
                LockSupport.parkNanos(Backoff.CONNECTING.after(attempt).toNanos());
            }
        }
    }

    /** The state as JSON. */
    synchronized Map<String, Object> fields() {
        Map<String, Object> fields = new LinkedHashMap<>();
        fields.put("id", id);
        fields.put("name", file.name());
        fields.put("state", state.name().toLowerCase(Locale.ROOT));
        fields.put("bytes", bytes);
        fields.put("bytesRead", Math.min(bytes, bytesRead.get()));
        fields.put("errors", errors);
        if (understanding != null) {
            fields.putAll(understanding.fields());
            List<Object> all = new ArrayList<>();
            if (fields.get("remarks") instanceof List<?> before) {
                all.addAll(before);
            }
            all.addAll(remarks);
            fields.put("remarks", all);
        }
        fields.put("questions", questions.stream().map(Question::fields).toList());
        fields.put("result", summary.fields());
        return fields;
    }

    /** Ends work in progress and deletes the file. */
    void delete() throws IOException {
        closed = true;
        Files.deleteIfExists(file.path());
    }
}
