package io.slipway.history;

import io.slipway.history.store.HistoryStore;
import io.slipway.history.store.Inventory;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.json.JsonCodec;
import java.io.IOException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A follower's part of a round: fetches the files that it lacks, and sends those that the leader lacks. Blocks.
 *
 * @param follows false once this master leads, when it has to measure instead
 */
record Copier(HistoryStore store, HttpTransport leader, BooleanSupplier follows) {
    private static final Logger LOG = LoggerFactory.getLogger(Copier.class);
    private static final Duration LIST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration FILE_TIMEOUT = Duration.ofSeconds(30);

    /** Stops at the first request that fails, as without a leader; the next round goes on. */
    void copy() throws IOException {
        Optional<byte[]> listed = ask(HttpRequest.get(HistoryApi.FILES), LIST_TIMEOUT);
        if (listed.isEmpty()) {
            return;
        }
        Inventory theirs = JsonCodec.PLAIN.read(listed.get(), Inventory.class);

        for (String name : theirs.missingIn(store.inventory())) {
            Optional<byte[]> file = ask(HttpRequest.get(HistoryApi.FILES + "/" + name), FILE_TIMEOUT);
            if (file.isEmpty()) {
                return;
            }
            store.add(name, file.get());
        }
        for (String name : store.inventory().missingIn(theirs)) {
            Optional<HttpRequest> put = store.file(name)
                    .map(file -> HttpRequest.of("PUT", HistoryApi.FILES + "/" + name, HistoryApi.BINARY, file));
            if (put.isPresent() && ask(put.get(), FILE_TIMEOUT).isEmpty()) {
                return;
            }
        }
    }

    private Optional<byte[]> ask(HttpRequest request, Duration timeout) {
        if (!follows.getAsBoolean()) {
            return Optional.empty();
        }
        HttpResponse.Full response = leader.send(request)
                .orTimeout(timeout.toSeconds(), TimeUnit.SECONDS)
                .exceptionally(failure -> HttpResponse.message(502, failure.toString()))
                .join();
        if (response.status() >= 300) {
            LOG.debug("the leader answers {} with {}: {}", request.path(), response.status(), response.text());
            return Optional.empty();
        }
        return Optional.of(response.body());
    }
}
