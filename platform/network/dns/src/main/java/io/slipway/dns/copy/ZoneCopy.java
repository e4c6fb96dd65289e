package io.slipway.dns.copy;

import io.slipway.dns.Directory;
import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A follower's side. Its directory keeps what it has until a leader has sent a whole zone that is complete.
 * Thread-safe.
 */
public final class ZoneCopy {
    private static final Logger LOG = LoggerFactory.getLogger(ZoneCopy.class);

    private final Directory directory;
    private final BooleanSupplier follows;
    private final AtomicBoolean asking = new AtomicBoolean();
    private volatile String version = "";
    private volatile Zone received = Zone.EMPTY;

    /** @param follows whether this master still does not lead */
    public ZoneCopy(Directory directory, BooleanSupplier follows) {
        this.directory = directory;
        this.follows = follows;
    }

    /** Asks for the next changes, unless an earlier request is under way. */
    public void update(HttpTransport leader, Executor blocking) {
        if (asking.compareAndSet(false, true)) {
            CompletableFuture<?> unused = leader.send(HttpRequest.get(ZoneChanges.PATH + "?since=" + version))
                    .thenAcceptAsync(this::apply, blocking)
                    .whenComplete((done, failure) -> {
                        asking.set(false);
                        if (failure != null) {
                            LOG.debug("cannot copy the names from the leader", failure);
                        }
                    });
        }
    }

    private void apply(HttpResponse.Full response) {
        if (response.status() != 200) {
            return;
        }
        JsonPart page = JsonPart.root(Json.parse(response.body()));
        Zone zone = page.get("reset").bool() ? Zone.EMPTY : received;
        for (String key : page.list("remove", JsonPart::text)) {
            zone = zone.without(key);
        }
        for (Optional<Entry> entry : page.list("put", EntryJson::read)) {
            zone = entry.isPresent() ? zone.with(entry.get()) : zone;
        }
        received = zone;
        version = page.get("version").text();
        boolean complete = page.get("complete").bool();
        if (!page.get("more").bool() && (complete || !directory.isComplete())) {
            directory.change(own -> follows.getAsBoolean() ? received : own);
            if (complete) {
                directory.markComplete();
            }
        }
    }
}
