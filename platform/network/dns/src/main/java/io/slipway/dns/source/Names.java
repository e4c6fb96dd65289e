package io.slipway.dns.source;

import io.slipway.dns.Directory;
import java.util.concurrent.CompletableFuture;

/** Finds the records of names in the zone. Thread-safe. */
public interface Names {
    /** Without any. */
    Names NONE = name -> CompletableFuture.completedFuture(Found.NOTHING);

    /** @param name in lower case, without the zone. The result fails if nobody knows the answer now */
    CompletableFuture<Found> find(String name);

    /** Those of a directory. */
    static Names of(Directory directory) {
        return new OwnNames(directory);
    }
}
