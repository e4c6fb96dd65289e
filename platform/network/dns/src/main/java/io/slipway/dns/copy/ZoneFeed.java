package io.slipway.dns.copy;

import io.slipway.dns.Directory;
import io.slipway.dns.names.Zone;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.VersionedFeed;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** A master's side of the copies on agents. They share versions, so each page is written once for all. Thread-safe. */
public final class ZoneFeed {
    /** Where agents ask. */
    public static final String PATH = "/mesos_dns/v1/zone";

    /** A larger zone would take too much of an agent's memory; it gets an empty one. */
    private static final int ENTRIES_MAX = 100_000;

    private static final Duration WAIT = Duration.ofSeconds(5);
    private static final int VERSIONS = 32;

    private final Directory directory;
    private final VersionedFeed<Zone> feed;

    /** @param process tells its versions from those of other masters and earlier processes */
    public ZoneFeed(Directory directory, String process) {
        this.directory = directory;
        this.feed = new VersionedFeed<>(process, VERSIONS);
    }

    /** Offers the present zone, if this master leads and knows all that runs. For one thread. */
    public void update(boolean leads) {
        if (!leads || !directory.isComplete()) {
            feed.withdraw();
            return;
        }
        Zone zone = directory.zone().entries().size() > ENTRIES_MAX ? Zone.EMPTY : directory.zone();
        if (!feed.present().equals(Optional.of(zone))) {
            feed.publish(zone);
        }
    }

    /** The changes after the version {@code since} of a request, when there are any or after some seconds. */
    public CompletableFuture<HttpResponse> answer(HttpRequest request, Executor blocking) {
        String known = request.query().first("since").orElse("");
        return feed.awaitChange(known, WAIT)
                .thenApplyAsync(
                        any -> feed.page(known, ZonePage::write)
                                .map(page -> new HttpResponse.Full(
                                        200, Headers.of("Content-Type", "application/gzip"), page))
                                .orElseGet(() -> HttpResponse.message(
                                        503, "this master does not know yet what runs in the cluster")),
                        blocking);
    }
}
