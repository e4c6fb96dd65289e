package io.slipway.topology.names;

import io.slipway.dns.Directory;
import io.slipway.endpoints.EndpointFeed;
import io.slipway.master.http.MasterAccess;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.LoggerFactory;

/** Keeps agents, frameworks and tasks in a directory up to date, in each term that this master leads. Thread-safe. */
public final class DirectoryWriter {
    /** Between two readings of the endpoints, so that a large app that changes all the time costs little. */
    private static final Duration PAUSE = Duration.ofMillis(100);

    private final AtomicBoolean readingDue = new AtomicBoolean();
    private final Directory directory;
    private final MasterAccess master;
    private final EndpointFeed feed;
    private final Clock clock;
    private final BiConsumer<Duration, Runnable> reading;
    private volatile long lastReadNanos;
    private volatile @Nullable MasterEntries entries;

    /** @param reading runs the readings of the endpoints after a delay, one at a time */
    public DirectoryWriter(
            Directory directory,
            MasterAccess master,
            EndpointFeed feed,
            Clock clock,
            BiConsumer<Duration, Runnable> reading) {
        this.directory = directory;
        this.master = master;
        this.feed = feed;
        this.clock = clock;
        this.reading = reading;
        this.lastReadNanos = clock.nanoTime();
        feed.subscribe((before, after) -> readEndpointsSoon());
    }

    /** To be called by one thread several times a second while this master leads. */
    public void tick() {
        MasterEntries present = entries;
        if (present == null || present.isClosed()) {
            MasterEntries next = new MasterEntries(directory, feed, clock);
            present = next;
            entries = next;
            reading.accept(Duration.ZERO, () -> {
                readEndpoints(); // first, or tasks that stand by would have names for a moment
                master.watch(next);
            });
        }
        present.tick();
    }

    private void readEndpointsSoon() {
        if (entries != null && readingDue.compareAndSet(false, true)) {
            long wait = lastReadNanos + PAUSE.toNanos() - clock.nanoTime();
            reading.accept(Duration.ofNanos(Math.max(0, wait)), this::readEndpoints);
        }
    }

    private void readEndpoints() {
        readingDue.set(false);
        lastReadNanos = clock.nanoTime();
        MasterEntries present = entries;
        try {
            if (present != null && !present.isClosed()) {
                present.readEndpoints();
            }
        } catch (RuntimeException e) {
            LoggerFactory.getLogger(DirectoryWriter.class).error("cannot read which tasks belong into DNS", e);
        }
    }
}
