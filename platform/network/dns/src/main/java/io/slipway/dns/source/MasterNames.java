package io.slipway.dns.source;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.http.Query;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The names for an agent, which asks any master. While none answers, its copy of the zone and the last answers stay in
 * use (RFC 8767), because tasks keep running then. Thread-safe.
 */
public final class MasterNames implements Names {
    /** Where masters answer. */
    public static final String PATH = "/mesos_dns/v1/records";

    static final Duration FRESH = Duration.ofMillis(400);

    private static final int NAMES_MAX = 10_000;
    private static final int WAITING_MAX = 256;

    /** After so long a client gets an earlier answer, if there is one. */
    private static final long PATIENCE_MS = 300;

    /** An answer of this age may be newer than the copy. */
    static final Duration RECENT = Duration.ofSeconds(3);

    private final Names copy;
    private final Supplier<List<URI>> masters;
    private final Function<URI, HttpTransport> transports;
    private final Clock clock;
    private final Map<String, Known> known = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<String, CompletableFuture<Found>> asked = new HashMap<>();
    private volatile @Nullable URI answered;
    private boolean failing;
    private long failedNanos;

    private record Known(Found found, long askedNanos) {}

    /** @param transports authenticate this agent; their time limit is how long a master that hangs delays the next */
    public MasterNames(Supplier<List<URI>> masters, Function<URI, HttpTransport> transports, Names copy, Clock clock) {
        this.copy = copy;
        this.masters = masters;
        this.transports = transports;
        this.clock = clock;
    }

    @Override
    public synchronized CompletableFuture<Found> find(String name) {
        long now = clock.nanoTime();
        Known last = known.get(name);
        if (last != null && now - last.askedNanos() < FRESH.toNanos()) {
            return CompletableFuture.completedFuture(last.found());
        }
        CompletableFuture<Found> next = asked.get(name);
        if (next == null) {
            next = asked.size() < WAITING_MAX
                    ? start(name, now)
                    : CompletableFuture.failedFuture(new IOException("too many queries wait for the masters"));
        }
        Found spare = spare(name, last, now);
        if (spare == null || (last == null && !spare.exists())) {
            return next.copy(); // the name may be newer than the copy, so only a master may deny it
        }

        CompletableFuture<Found> result = next.exceptionally(failure -> spare);
        if (failing && now - failedNanos < RECENT.toNanos()) {
            result.complete(spare);
        }
        return result.completeOnTimeout(spare, PATIENCE_MS, TimeUnit.MILLISECONDS);
    }

    private @Nullable Found spare(String name, @Nullable Known last, long now) {
        Found earlier = last == null ? null : last.found();
        if (last != null && now - last.askedNanos() < RECENT.toNanos()) {
            return earlier;
        }
        return copy.find(name).exceptionally(failure -> earlier).join();
    }

    private CompletableFuture<Found> start(String name, long now) {
        List<URI> candidates = new ArrayList<>(masters.get());
        Collections.rotate(candidates, -Math.max(0, candidates.indexOf(answered)));
        CompletableFuture<Found> result = new CompletableFuture<>();
        asked.put(name, result);
        CompletableFuture<?> _ = ask(
                        HttpRequest.get(PATH + new Query(Map.of("name", List.of(name))).written()), candidates)
                .whenComplete((found, failure) -> {
                    ended(name, found, now);
                    if (failure == null) {
                        result.complete(found);
                    } else {
                        result.completeExceptionally(failure);
                    }
                });
        return result;
    }

    private synchronized void ended(String name, @Nullable Found found, long askedNanos) {
        asked.remove(name);
        failing = found == null;
        failedNanos = clock.nanoTime();
        if (found != null && known.put(name, new Known(found, askedNanos)) == null && known.size() > NAMES_MAX) {
            known.remove(known.keySet().iterator().next());
        }
    }

    private CompletableFuture<Found> ask(HttpRequest request, List<URI> candidates) {
        if (candidates.isEmpty()) {
            return CompletableFuture.failedFuture(new IOException("no master answers"));
        }
        URI master = candidates.get(0);
        return transports
                .apply(master)
                .send(request)
                .thenApply(response -> {
                    if (response.status() != 200) {
                        throw new IllegalStateException(master + " answered " + response.status());
                    }
                    answered = master;
                    return Found.fromJson(JsonPart.root(Json.parse(response.body())));
                })
                .exceptionallyCompose(failure -> ask(request, candidates.subList(1, candidates.size())));
    }
}
