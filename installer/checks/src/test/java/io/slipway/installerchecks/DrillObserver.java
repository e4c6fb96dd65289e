package io.slipway.installerchecks;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** A user outside the cluster who only sends requests, at a fixed rate, so that one that hangs delays no other. */
final class DrillObserver implements AutoCloseable {
    static final Duration PERIOD = Duration.ofMillis(250);

    /** A later answer is an error. The client needs 1.5 s for each silent address, and edge 2 s for a silent task. */
    private static final Duration PATIENCE = Duration.ofSeconds(8);

    /** @param failure empty if it has succeeded */
    record Request(Instant sent, String failure) {}

    private record Sent(Instant at, CompletableFuture<String> failure) {}

    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();
    private final ExecutorService clients = Executors.newCachedThreadPool();
    private final Queue<Sent> sent = new ConcurrentLinkedQueue<>();
    private int number;

    /** @param edges the addresses at which edge may run */
    DrillObserver(Supplier<List<String>> edges) {
        var unused = timer.scheduleWithFixedDelay(
                () -> send(new ArrayList<>(edges.get())), 0, PERIOD.toMillis(), TimeUnit.MILLISECONDS);
    }

    private void send(List<String> addresses) {
        Collections.rotate(addresses, number++);
        sent.add(new Sent(
                Instant.now(),
                CompletableFuture.supplyAsync(() -> DrillLoad.get(addresses), clients)
                        .thenApply(answer -> answer.endsWith("hello")
                                ? ""
                                : answer.lines().findFirst().orElse("an empty answer"))
                        .completeOnTimeout("no answer in time", PATIENCE.toSeconds(), TimeUnit.SECONDS)));
    }

    /** Waits for the results of the requests from that time until now. */
    List<Request> since(Instant start) {
        return List.copyOf(sent).stream()
                .filter(one -> !one.at.isBefore(start))
                .map(one -> new Request(one.at, one.failure.join()))
                .toList();
    }

    @Override
    public void close() {
        timer.shutdownNow();
        clients.shutdown();
    }
}
