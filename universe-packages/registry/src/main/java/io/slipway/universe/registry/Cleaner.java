package io.slipway.universe.registry;

import io.slipway.http.HttpTransport;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** One run of retention: deletes the manifests that have expired, and then their layers. Blocks; thread-safe. */
record Cleaner(
        Retention retention,
        Duration quiet,
        Store store,
        Distribution distribution,
        Pushes pushes,
        HttpTransport cluster,
        Clock clock) {
    /** For a pause between pushes, and again for the garbage collection. */
    private static final Duration PATIENCE = Duration.ofHours(1);

    record Expired(String repository, Repository.Manifest manifest) {}

    /** Changes nothing. It fails unless the whole store and the cluster's whole list can be read. */
    List<Expired> plan() throws IOException {
        return plan(retention);
    }

    /** The same for other rules. */
    List<Expired> plan(Retention rules) throws IOException {
        Needs needs = Needs.ask(cluster);
        List<Expired> expired = new ArrayList<>();
        for (String name : store.names()) {
            rules.expired(store.read(name), needs, clock.now()).forEach(one -> expired.add(new Expired(name, one)));
        }
        return expired;
    }

    /** Returns the bytes that it has freed. Pulls go on meanwhile, and pushes wait. */
    long clean(Consumer<Expired> deleted) throws IOException, InterruptedException {
        if (!Retry.every(Duration.ofMillis(200)).within(clock, PATIENCE).await(() -> pushes.holdIfQuiet(quiet))) {
            throw new IOException("pushes have not paused for " + quiet.toSeconds()
                    + " s within an hour; choose another" + " retention.hour, or lower retention.quiet-seconds");
        }
        try {
            for (Expired one : plan()) {
                distribution.delete(one.repository(), one.manifest().digest());
                deleted.accept(one);
            }
            long before = store.bytes();
            if (!store.names().isEmpty()) { // it fails without any repository
                distribution.collectGarbage(PATIENCE);
            }
            return before - store.bytes();
        } finally {
            pushes.resume();
        }
    }
}
