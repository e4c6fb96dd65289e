package io.slipway.benchmarks.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.dns.Directory;
import io.slipway.dns.copy.ZoneCopy;
import io.slipway.dns.names.Answer;
import io.slipway.dns.source.MasterNames;
import io.slipway.http.FeedFollower;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.runtime.time.Clock;
import io.slipway.vips.copy.VipCopy;
import io.slipway.vips.table.Backend;
import java.io.IOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** What the nodes of a cluster know about the first app. They get it from a master with their own code, over HTTP. */
final class Observers implements AutoCloseable {
    /** The app that they look at. */
    static final String APP = "app-0";

    private static final int FOLLOWERS = 4;
    private static final int EDGES = 3;

    /** As often as a master that does not lead. */
    private static final String NAME = APP + ".marathon";

    private final HttpTransport master;

    private final List<FeedFollower> copies = new ArrayList<>();
    private final Map<String, List<Predicate<String>>> byKind = new LinkedHashMap<>();
    private volatile boolean closed;

    /** @param master has the join token, and waits longer than a long poll takes */
    Observers(URI url, HttpTransport master, int agents) {
        this.master = master;
        add("DNS of agents", agents, () -> agentNames(url));
        add("DNS of followers", FOLLOWERS, this::followerNames);
        add("virtual IPs", agents, this::vips);
        add("edge", EDGES, this::edge);
    }

    private void add(String kind, int count, Supplier<Predicate<String>> observer) {
        byKind.put(kind, Stream.generate(observer).limit(count).toList());
    }

    /** For each node of each kind: whether it leads to the app's task on the agent with this address. */
    Map<String, List<Predicate<String>>> byKind() {
        return byKind;
    }

    /** Each test is a query, as of a busy client: so the agent's last answer is as old as it can be. */
    private Predicate<String> agentNames(URI url) {
        MasterNames names = new MasterNames(
                () -> List.of(url),
                any -> master,
                name -> CompletableFuture.failedFuture(new IOException("no copy")),
                Clock.system());
        AtomicReference<List<Answer>> last = new AtomicReference<>(List.of());
        return ip -> {
            var _ = names.find(NAME).thenAccept(found -> last.set(found.answers()));
            return Objects.requireNonNull(last.get()).contains(new Answer.Address(ip));
        };
    }

    private Predicate<String> followerNames() {
        Directory directory = new Directory(name -> List.of(), Runnable::run);
        copies.add(new FeedFollower("names-copy", () -> List.of(() -> master), new ZoneCopy(directory, () -> true)));
        return ip -> directory.zone().find(NAME).orElse(List.of()).contains(new Answer.Address(ip));
    }

    private Predicate<String> vips() {
        AtomicReference<List<String>> serving = new AtomicReference<>(List.of());
        copies.add(VipCopy.start(
                () -> List.of(() -> master),
                table -> serving.set(table.named(NAME).stream()
                        .flatMap(vip -> vip.serving().stream())
                        .map(Backend::ip)
                        .toList())));
        return ip -> Objects.requireNonNull(serving.get()).contains(ip);
    }

    private Predicate<String> edge() {
        AtomicReference<List<String>> ready = new AtomicReference<>(List.of());
        poll("", ready);
        return ip -> Objects.requireNonNull(ready.get()).contains(ip);
    }

    private void poll(String version, AtomicReference<List<String>> ready) {
        var _ = master.send(HttpRequest.get("/net/v1/endpoints?since=" + version))
                .thenAccept(response -> {
                    JsonNode page = Json.parse(response.body());
                    ready.set(page.required("apps")
                            .valueStream()
                            .filter(app -> app.path("id").asText().equals("/" + APP))
                            .flatMap(app -> app.path("endpoints").valueStream())
                            .filter(endpoint -> endpoint.path("state").asText().equals("READY"))
                            .map(endpoint -> endpoint.path("host").asText())
                            .toList());
                    poll(page.path("version").asText(), ready);
                })
                .whenComplete((done, failure) -> {
                    if (failure != null && !closed) {
                        System.err.println("an edge has stopped following the master: " + failure);
                    }
                });
    }

    @Override
    public void close() {
        closed = true;
        copies.forEach(FeedFollower::close);
    }
}
