package io.slipway.pipeline.timeseries.model;

import java.util.concurrent.CompletionException;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A request to the store failed. */
public final class StoreException extends RuntimeException {
    private final Kind kind;

    /** The kind of failure. */
    public enum Kind {
        /** Retry later: nodes are down, slow or overloaded, or the tables do not exist yet. */
        RETRY,
        /** The written data is invalid: too large, or of a wrong type. */
        REFUSED
    }

    /** Also for tests of what depends on a store. */
    public StoreException(Kind kind, String message, @Nullable Throwable cause) {
        super(message, cause);
        this.kind = kind;
    }

    /** A failure of the kind {@link Kind#RETRY} without another cause. */
    public static StoreException retry(String message) {
        return new StoreException(Kind.RETRY, message, null);
    }

    /** Waits for a result of the store, and throws its failure as it is. */
    public static <T> T await(CompletionStage<T> result) {
        try {
            return result.toCompletableFuture().join();
        } catch (CompletionException e) {
            throw e.getCause() instanceof StoreException failure ? failure : e;
        }
    }

    /** Does the work for each item, also if it fails for some, and then throws the first failure. */
    public static <T> void tryEach(Iterable<T> items, Consumer<T> work) {
        StoreException first = null;
        for (T item : items) {
            try {
                work.accept(item);
            } catch (StoreException e) {
                first = first == null ? e : first;
            }
        }
        if (first != null) {
            throw first;
        }
    }

    /** The HTTP status that tells clients whether to repeat a request. */
    public int status() {
        return kind == Kind.RETRY ? 503 : 400;
    }

    /** The kind of failure. */
    public Kind kind() {
        return kind;
    }
}
