package io.slipway.dns.source;

import io.slipway.dns.Directory;
import io.slipway.dns.names.Zone;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** The names of this process's directory. What was found is kept until the zone changes. Thread-safe. */
final class OwnNames implements Names {
    /** Of all names together; one without answers counts as one. */
    private static final int ANSWERS_MAX = 100_000;

    private final Directory directory;
    private Map<String, Found> kept = new HashMap<>();
    private Zone keptOf = Zone.EMPTY;
    private int answers;

    OwnNames(Directory directory) {
        this.directory = directory;
    }

    @Override
    public CompletableFuture<Found> find(String name) {
        boolean complete = directory.isComplete();
        Found found = lookUp(name);
        return complete || !found.answers().isEmpty()
                ? CompletableFuture.completedFuture(found)
                : CompletableFuture.failedFuture(
                        new IOException("this master does not know yet what runs in the cluster"));
    }

    private synchronized Found lookUp(String name) {
        Zone zone = directory.zone();
        if (!zone.equals(keptOf) || answers > ANSWERS_MAX) {
            kept = new HashMap<>();
            keptOf = zone;
            answers = 0;
        }
        Found found = kept.get(name);
        if (found == null) {
            found = Found.in(zone, name);
            kept.put(name, found);
            answers += 1 + found.answers().size();
        }
        return found;
    }
}
