package io.slipway.pipeline.timeseries.ingest.files;

import io.slipway.client.Timeseries;
import io.slipway.client.Timeseries.Question;
import io.slipway.pipeline.timeseries.ingest.PointRemover;
import io.slipway.pipeline.timeseries.ingest.PointWriter;
import io.slipway.pipeline.timeseries.ingest.files.mapping.Options;
import io.slipway.pipeline.timeseries.ingest.files.mapping.Summary;
import io.slipway.pipeline.timeseries.ingest.files.mapping.TableException;
import io.slipway.pipeline.timeseries.ingest.files.mapping.Understanding;
import io.slipway.pipeline.timeseries.ingest.files.mapping.UserFile;
import io.slipway.pipeline.timeseries.model.Point;
import io.slipway.pipeline.timeseries.model.Store;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.runtime.time.Retry;
import java.io.EOFException;
import java.io.IOException;
import java.io.OutputStream;
import java.io.RandomAccessFile;
import java.nio.channels.Channels;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * One uploaded file. Its states: {@code uploading} until the first check; {@code checking}, then {@code checked}, or
 * {@code asking} if there are questions; {@code loading}, then {@code loaded}; {@code unloading}, then
 * {@code unloaded}. Any work can end as {@code failed}. A
 * file can be checked again with other options. Thread-safe.
 */
final class Upload {
    private static final int BATCH_POINTS = 5_000;
    private static final Retry STORE_RETRY =
            Retry.doubling(Duration.ofMillis(500), Duration.ofSeconds(10)).attempts(12);

    /** What happens with the file. */
    enum State {
        UPLOADING,
        CHECKING,
        ASKING,
        CHECKED,
        LOADING,
        LOADED,
        UNLOADING,
        UNLOADED,
        FAILED
    }

    private final String id;
    private final UserFile file;
    private final Store store;
    private final InstantSource clock;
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
    private volatile long deleted;

    Upload(String id, Path path, String name, Store store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
        this.id = id;
        file = new UserFile(path, name, bytesRead);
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
        return state == State.CHECKING || state == State.LOADING || state == State.UNLOADING;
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
        attempt(() -> isChecked(options, State.CHECKED));
    }

    /**
     * Checks the file unless that was done with the same options, and stores its points if there are no questions.
     */
    void load(Options options) {
        var writer = new PointWriter(store);
        attempt(() -> {
            if (passPoints(options, State.LOADING, writer::write)) {
                inStore(writer::removeSuperseded);
                begin(State.LOADED);
            }
        });
    }

    /** Deletes the points that {@link #load} stores with these options. */
    void unload(Options options) {
        var remover = new PointRemover(store);
        attempt(() -> {
            if (passPoints(options, State.UNLOADING, remover::remove)) {
                inStore(remover::finish);
                deleted = remover.found();
                begin(State.UNLOADED);
            }
        });
    }

    /** Returns false if there are questions. */
    private boolean passPoints(Options options, State working, Consumer<List<Point>> batches) throws IOException {
        Understanding known = isChecked(options, working) ? current() : null;
        if (known == null) {
            return false;
        }
        List<Point> batch = new ArrayList<>();
        file.read(known, restarted(), points -> {
            batch.addAll(points);
            if (batch.size() >= BATCH_POINTS) {
                inStore(() -> batches.accept(batch));
                batch.clear();
            }
        });
        inStore(() -> batches.accept(batch));
        return true;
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

    /** @param next the state afterwards; a client that saw {@code checked} before a load would stop waiting */
    private boolean isChecked(Options options, State next) throws IOException {
        synchronized (this) {
            if (options.equals(checked)) {
                state = next;
                return true;
            }
            understanding = null;
            questions = List.of();
            remarks = List.of();
        }
        Summary counts = restarted();
        Understanding found = file.understand(options, clock.instant(), store.layouts());
        synchronized (this) {
            understanding = found;
            questions = found.questions();
            if (!questions.isEmpty()) {
                state = State.ASKING;
                return false;
            }
        }
        List<String> unusual = file.read(found, counts, points -> throwIfClosed());
        Question late = found.question(counts);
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
            state = next;
            return true;
        }
    }

    private void throwIfClosed() {
        if (closed) {
            throw new IllegalStateException("the file was deleted");
        }
    }

    /** Repeats {@code change} while Cassandra is not available for a moment. */
    private void inStore(Runnable change) {
        Retry.Attempts attempts = STORE_RETRY.start();
        while (true) {
            throwIfClosed();
            try {
                change.run();
                return;
            } catch (StoreException e) {
                if (e.kind() == StoreException.Kind.REFUSED || !attempts.again()) {
                    throw new TableException(List.of(String.valueOf(e.getMessage())));
                }
            }
        }
    }

    /** Returns its state for the API. */
    synchronized Timeseries.Upload report() {
        Optional<Understanding> known = Optional.ofNullable(understanding);
        return new Timeseries.Upload(
                id,
                file.name(),
                state.name().toLowerCase(Locale.ROOT),
                bytes,
                Math.min(bytes, bytesRead.get()),
                errors,
                state == State.UNLOADED ? Optional.of(deleted) : Optional.empty(),
                known.map(Understanding::kind).orElse(""),
                known.map(Understanding::described),
                known.map(Understanding::options).orElse(Map.of()),
                questions,
                List.of(),
                known.map(one ->
                        Stream.concat(one.remarks().stream(), remarks.stream()).toList()),
                summary.result());
    }

    /** Ends work in progress and deletes the file. */
    void delete() throws IOException {
        closed = true;
        Files.deleteIfExists(file.path());
    }
}
