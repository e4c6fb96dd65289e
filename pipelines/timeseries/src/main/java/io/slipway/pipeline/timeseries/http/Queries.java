package io.slipway.pipeline.timeseries.http;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Decides when queries run, and stops them at their time limit or when their client has left. Thread-safe.
 *
 * <p>Each query starts in a place for small ones. At its first checkpoint after a second it moves to a place for large
 * ones. If none is free, it is abandoned, and evaluated again when its turn comes: that loses a second of work, but a
 * waiting query holds no partial result, and no thread that it shares with other queries.
 */
public final class Queries {
    /** The default of {@code QUERY_TIMEOUT_SECONDS}, which is that of Prometheus. */
    public static final int DEFAULT_TIMEOUT_SECONDS = 120;

    private static final long SMALL_MS = 1000;
    private static final long LOOK_MS = 200;

    private final Lane small = new Lane(8, 120);
    private final Lane large = new Lane(2, 126);
    private final LongAdder timedOut = new LongAdder();
    private final LongAdder abandoned = new LongAdder();
    private final Duration timeout;
    private final InstantSource clock;

    /** @param timeout includes the time that a query waits */
    public Queries(Duration timeout, InstantSource clock) {
        this.timeout = timeout;
        this.clock = clock;
    }

    /** The fields of the status. */
    public Map<String, Long> counters() {
        return Map.of(
                "queriesWaiting", (long) small.waiting() + large.waiting(),
                "queriesTimedOut", timedOut.sum(),
                "queriesAbandoned", abandoned.sum());
    }

    Turn begin(BooleanSupplier clientHasLeft) {
        return new Turn(clientHasLeft);
    }

    /** The place of one query. It is kept while the answer is sent, because the answer takes memory. */
    final class Turn implements AutoCloseable {
        private final long startMs = clock.millis();
        private final BooleanSupplier clientHasLeft;
        private volatile @Nullable Lane place;

        private Turn(BooleanSupplier clientHasLeft) {
            this.clientHasLeft = clientHasLeft;
        }

        /** Waits for a place for small queries. Returns false if too many wait. */
        boolean enter() {
            return enter(small);
        }

        private boolean enter(Lane lane) {
            place = lane.enter(this::check) ? lane : null;
            return place != null;
        }

        /**
         * Returns the answer, or null if too many large queries wait.
         *
         * @param query gets its checkpoint
         * @throws QueryStoppedException if it was stopped, whatever {@code query} has made of that
         */
        @Nullable
        Response evaluate(Function<Runnable, Response> query) {
            Response response = new Attempt().evaluate(query);
            if (response != null) {
                return response;
            }
            close();
            return enter(large) ? new Attempt().evaluate(query) : null;
        }

        private void check() {
            if (clock.millis() - startMs >= timeout.toMillis()) {
                timedOut.increment();
                throw new QueryStoppedException("the query was stopped after " + timeout.toSeconds() + " s"
                        + (place == null ? ", while it waited for other queries" : "")
                        + "; query a shorter time range or fewer series, or increase QUERY_TIMEOUT_SECONDS"
                        + " (the option query.timeout-seconds of the package)");
            }
            if (clientHasLeft.getAsBoolean()) {
                abandoned.increment();
                throw new QueryStoppedException("the query was stopped because its client closed the connection");
            }
        }

        @Override
        public void close() {
            Lane held = place;
            place = null;
            if (held != null) {
                held.leave();
            }
        }

        /** The checkpoint of one evaluation. Once it has thrown it always does, so that all its threads end. */
        private final class Attempt implements Runnable {
            private final long begunMs = clock.millis();
            private volatile long nextLookMs = begunMs + LOOK_MS;
            private @Nullable String stopped;
            private boolean postponed;
            private boolean ended;

            /** Returns null if the query has to wait for a place for large ones. */
            @Nullable
            Response evaluate(Function<Runnable, Response> query) {
                Response response;
                try {
                    response = query.apply(this);
                } catch (RuntimeException e) {
                    if (end()) {
                        throw e;
                    }
                    return null;
                }
                return end() ? response : null;
            }

            /** Returns whether the outcome of the evaluation counts. */
            private synchronized boolean end() {
                ended = true;
                if (stopped != null && !postponed) {
                    throw new QueryStoppedException(stopped);
                }
                return !postponed;
            }

            @Override
            public void run() {
                if (clock.millis() >= nextLookMs) {
                    look();
                }
            }

            private synchronized void look() {
                if (stopped != null) {
                    throw new QueryStoppedException(stopped);
                }
                if (ended) {
                    nextLookMs = Long.MAX_VALUE;
                    return;
                }
                long nowMs = clock.millis();
                try {
                    check();
                    if (small.equals(place) && nowMs - begunMs >= SMALL_MS) {
                        becomeLarge();
                    }
                    nextLookMs = nowMs + LOOK_MS;
                } catch (QueryStoppedException e) {
                    stopped = e.getMessage();
                    nextLookMs = Long.MIN_VALUE;
                    throw e;
                }
            }

            private void becomeLarge() {
                postponed = !large.tryEnter();
                if (postponed) {
                    throw new QueryStoppedException("the query waits for other large queries");
                }
                close();
                place = large;
            }
        }
    }
}
