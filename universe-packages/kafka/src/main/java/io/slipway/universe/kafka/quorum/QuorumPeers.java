package io.slipway.universe.kafka.quorum;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.universe.discovery.AppState;
import io.slipway.universe.discovery.Instance;
import io.slipway.universe.kafka.quorum.StartRule.Peer;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.IntPredicate;

/** Asks the other nodes of an app what their data says about the quorum. Not thread-safe. */
final class QuorumPeers {
    private static final Duration TIMEOUT = Duration.ofSeconds(8);

    private final QuorumNode node;
    private final Map<String, HttpTransport> connections = new HashMap<>();

    QuorumPeers(QuorumNode node) {
        this.node = node;
    }

    /** The controllers that have an address, by id. This node is one of them if its id is low enough. */
    static Map<Integer, Voter> controllers(QuorumNode node, AppState app) {
        IntPredicate isController = id -> id >= 0 && id < node.controllers();
        TreeMap<Integer, Voter> found = new TreeMap<>();
        for (Instance instance : app.instances()) {
            if (isController.test(instance.index())
                    && instance.port("controller").isPresent()) {
                int port = instance.port("controller").getAsInt();
                found.put(instance.index(), new Voter(instance.index(), instance.host(), port));
            }
        }
        if (isController.test(node.id())) {
            found.put(node.id(), node.voter());
        }
        return found;
    }

    /** All other nodes, also those that should exist and have no task. */
    List<Peer> ask(AppState app) {
        Map<Integer, Optional<QuorumState>> states = new TreeMap<>();
        for (int id = 0; id < node.controllers(); id++) {
            states.put(id, Optional.empty());
        }
        app.instances().forEach(instance -> states.put(instance.index(), Optional.empty()));
        states.remove(node.id());
        for (Instance instance : app.instances()) {
            if (instance.index() != node.id() && instance.port("health").isPresent()) {
                states.put(instance.index(), state(instance));
            }
        }
        List<Peer> peers = new ArrayList<>();
        states.forEach((id, state) -> peers.add(new Peer(id, state)));
        return peers;
    }

    /** The {@link History} of node 0; 0 if that does not answer. */
    long historyOfFirst(AppState app) {
        return app.instances().stream()
                .filter(instance ->
                        instance.index() == 0 && instance.port("health").isPresent())
                .flatMap(instance -> state(instance).stream())
                .mapToLong(QuorumState::history)
                .findFirst()
                .orElse(0);
    }

    /** Makes the {@link HistoryWatch} of these nodes look. */
    void remind(AppState app, List<Integer> ids) {
        app.instances().stream()
                .filter(instance -> ids.contains(instance.index())
                        && instance.port("health").isPresent())
                .forEach(instance -> get(instance, HistoryWatch.PATH));
    }

    private Optional<QuorumState> state(Instance instance) {
        return get(instance, QuorumState.PATH).flatMap(QuorumState::parse);
    }

    private Optional<byte[]> get(Instance instance, String path) {
        String address =
                "http://" + instance.host() + ":" + instance.port("health").orElse(0);
        try {
            HttpResponse.Full response = connections
                    .computeIfAbsent(address, base -> new NetworkTransport(URI.create(base), TIMEOUT, TIMEOUT))
                    .send(HttpRequest.get(path))
                    .get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
            return response.status() == 200 ? Optional.of(response.body()) : Optional.empty();
        } catch (ExecutionException | TimeoutException e) {
            return Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return Optional.empty();
        }
    }
}
