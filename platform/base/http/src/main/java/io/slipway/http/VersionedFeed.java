package io.slipway.http;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * A value that the leader publishes and {@link FeedFollower}s copy. A follower names the version that it has, and gets
 * what has changed since; for an unknown version, such as one of another leader, it gets everything. Thread-safe.
 *
 * @param <T> immutable
 */
public final class VersionedFeed<T> {
    private final String process;
    private final int kept;
    private final Map<String, T> values = new LinkedHashMap<>(16, 0.75f, true);
    private final LongPolls waiting = new LongPolls();
    /** The pages that lead to the present version, by where they begin: most followers ask for the same. */
    private Map<String, byte[]> pages = new ConcurrentHashMap<>();

    private String version = "";
    private long count;

    /** Writes what a follower needs. Called without the feed's lock. */
    public interface Writer<T> {
        /** The page that leads from {@code known}, or from nothing, to {@code present}, which has {@code version}. */
        byte[] page(Optional<T> known, T present, String version);
    }

    /**
     * Starts without a value.
     *
     * @param process tells its versions from those of other masters and earlier processes
     * @param kept how many of the recently used versions are remembered
     */
    public VersionedFeed(String process, int kept) {
        this.process = process;
        this.kept = kept;
    }

    /** Makes a value the present one, and returns its version. */
    public String publish(T value) {
        String next;
        synchronized (this) {
            next = process + "-" + ++count;
            version = next;
            values.put(next, value);
            if (values.size() > kept) {
                values.remove(values.keySet().iterator().next());
            }
            pages = new ConcurrentHashMap<>();
        }
        waiting.wake();
        return next;
    }

    /** Forgets all versions and answers waiting requests, because this master stops or no longer leads. */
    public void withdraw() {
        synchronized (this) {
            version = "";
            values.clear();
        }
        waiting.wake();
    }

    /** The present value. */
    public synchronized Optional<T> present() {
        return at(version);
    }

    /** The value of a version, if it is remembered. */
    public synchronized Optional<T> at(String known) {
        return Optional.ofNullable(values.get(known));
    }

    /** Completes when {@code known} is not the present version, on the publisher's thread, or after the limit. */
    public synchronized CompletableFuture<Boolean> awaitChange(String known, Duration limit) {
        return version.isEmpty() || !version.equals(known)
                ? CompletableFuture.completedFuture(true)
                : waiting.await(limit);
    }

    /** The page for a follower that has the version {@code known}; empty without a value. */
    public Optional<byte[]> page(String known, Writer<T> writer) {
        return prepare(known, writer).map(Supplier::get);
    }

    private synchronized Optional<Supplier<byte[]>> prepare(String known, Writer<T> writer) {
        Optional<T> from = at(known);
        String to = version;
        Map<String, byte[]> written = pages;
        return present()
                .map(value -> () ->
                        written.computeIfAbsent(from.isPresent() ? known : "", any -> writer.page(from, value, to)));
    }
}
