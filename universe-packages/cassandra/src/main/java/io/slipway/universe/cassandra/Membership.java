package io.slipway.universe.cassandra;

import io.slipway.client.ClientException;
import io.slipway.runtime.files.WholeFile;
import io.slipway.universe.discovery.AppState;
import io.slipway.universe.discovery.Discovery;
import io.slipway.universe.discovery.DiscoveryException;
import io.slipway.universe.discovery.Instance;
import java.io.IOException;
import java.io.PrintStream;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides when a node may start, with which seeds, and which lost member it replaces.
 *
 * <p>A node that has joined before starts at once. Its seeds are all nodes it knows and itself, so that a cluster that
 * was stopped completely can start in any order. Nodes without data join one at a time: each waits until all nodes with
 * a lower index serve. Node 0 creates the cluster, unless others already serve: then its data was lost, and it joins.
 *
 * <p>When an agent is permanently lost, so is the data of its node. The node remains a member, and no other can join
 * while a member is down. So the new node takes its place, or the others remove it first: see {@link JoinDecision} and
 * {@link RingEndpoint}. If the old node returns after that, it is no longer a member: its data is set aside, and it
 * joins as a new node.
 */
final class Membership {
    private static final Duration JOIN_TIMEOUT = Duration.ofMinutes(20);
    private static final Duration PEERS_TIMEOUT = Duration.ofSeconds(15);
    /** How long node 0 looks for others that serve before it creates a cluster; they may just be restarting. */
    private static final Duration BOOTSTRAP_DELAY = Duration.ofSeconds(10);

    private final NodeSettings node;
    private final String address;
    private final Path data;
    private final Path peersFile;
    private final PrintStream progress;
    private final ReplaceAttempts attempts;
    private final Set<String> reported = new HashSet<>();

    /**
     * @param address this node's IP address
     * @param data the persistent data folder
     */
    Membership(NodeSettings node, String address, Path data, PrintStream progress) {
        this.node = node;
        this.address = address;
        this.data = data;
        this.peersFile = data.resolve("slipway-peers");
        this.attempts = ReplaceAttempts.in(data);
        this.progress = progress;
    }

    /**
     * Parameters for the start of a node.
     *
     * @param seeds as {@code address:storage port}
     * @param tokenCopies {@link RingView#copiesForTokens}
     * @param autoRepair {@link AutoRepair} of the cluster; empty if the node creates one
     * @param replaces the lost member whose place it takes, as {@code address:storage port}
     */
    record Start(List<String> seeds, int tokenCopies, Optional<Boolean> autoRepair, Optional<String> replaces) {
        /** Copies the list. */
        Start {
            seeds = List.copyOf(seeds);
        }
    }

    /**
     * Returns whether the node has to join. Deletes or sets aside obsolete data.
     *
     * @param discovery finds the other nodes; only used if there is data
     */
    boolean isNew(Supplier<Discovery> discovery) throws IOException {
        if (DataMarkers.hasLeft(data)) {
            progress.println("this node was decommissioned before: deleting its old data and joining as a new node");
            DataMarkers.clear(data);
        }
        Optional<String> hostId = DataMarkers.hostId(data);
        if (hostId.isPresent() && !node.isSingle() && isRemoved(hostId.get(), discovery)) {
            progress.println("this node was removed from the cluster while it was down: moved its data to "
                    + DataMarkers.setAside(data) + ", joining as a new node");
            return true;
        }
        return hostId.isEmpty();
    }

    /** Returns how a node that has joined before starts. */
    Start restart(String rack, Supplier<Discovery> discovery) throws IOException {
        Start alone = alone(rack);
        return new Start(
                node.isSingle() ? alone.seeds : known(discovery),
                alone.tokenCopies,
                Optional.of(AutoRepair.ofData(data)),
                Optional.empty());
    }

    /** Waits until this node may join. @throws DiscoveryException if that takes longer than {@link #JOIN_TIMEOUT} */
    Start join(String rack, Supplier<Discovery> discovery) {
        if (node.isSingle() && serving(discovery.get()).isEmpty()) {
            return alone(rack);
        }
        String condition = node.index() == 0
                ? "any serving nodes"
                : "nodes 0 to " + (node.index() - 1) + " to serve before node " + node.index() + " joins";
        Start start = discovery
                .get()
                .await(node.appId(), condition, JOIN_TIMEOUT, (app, waited) -> tryJoin(app, waited, rack));
        start.replaces().ifPresent(attempts::add);
        return start;
    }

    private Start alone(String rack) {
        int copies = RingView.ofRacks(Set.of(rack)).copiesForTokens(rack, node.nodes());
        return new Start(List.of(self()), copies, Optional.empty(), Optional.empty());
    }

    /** Whether all serving nodes report their members and this node is not among them. */
    private boolean isRemoved(String hostId, Supplier<Discovery> discovery) {
        if (hostId.isEmpty()) {
            return false; // an earlier version did not save it
        }
        try {
            List<RingView> views =
                    serving(discovery.get()).stream().map(RingView::of).toList();
            return !views.isEmpty()
                    && views.stream()
                            .allMatch(view ->
                                    !view.hostIds().isEmpty() && !view.hostIds().contains(hostId));
        } catch (DiscoveryException e) {
            return false;
        }
    }

    private String self() {
        return address + ":" + node.storagePort();
    }

    private List<String> known(Supplier<Discovery> discovery) throws IOException {
        List<String> peers = new ArrayList<>(peers(discovery));
        if (!peers.contains(self())) {
            peers.add(self());
        }
        save(peers);
        return peers;
    }

    /** Also finds the others of an app that was created with one node and scaled out later. */
    private List<Instance> serving(Discovery discovery) {
        try {
            return discovery.find(node.appId()).map(this::serving).orElse(List.of());
        } catch (ClientException e) {
            return List.of();
        }
    }

    private List<Instance> serving(AppState app) {
        return others(app).filter(Instance::ready).toList();
    }

    private Stream<Instance> others(AppState app) {
        return app.instances().stream()
                .filter(instance -> instance.index() >= 0 && instance.index() != node.index())
                .filter(instance -> instance.port("storage").isPresent());
    }

    private Optional<Start> tryJoin(AppState app, Duration waited, String rack) {
        List<Instance> serving = serving(app);
        if (serving.isEmpty()) {
            return node.index() == 0 && waited.compareTo(BOOTSTRAP_DELAY) >= 0
                    ? Optional.of(alone(rack))
                    : Optional.empty();
        }
        Instance first = serving.get(0);
        try {
            RingView ring = RingView.of(first);
            Set<String> others = others(app).map(Membership::endpoint).collect(Collectors.toSet());
            JoinDecision decision = JoinDecision.of(
                    ring,
                    new JoinDecision.Candidate(self(), rack, attempts.count()),
                    others,
                    others.size() >= app.target() - 1);
            boolean isNext = serving.stream()
                            .filter(other -> other.index() < node.index())
                            .count()
                    >= node.index();
            // Another node that lost its data and kept its address may wait for this one, so it is removed at once.
            if (isNext
                    || (decision.kind() == JoinDecision.Kind.REMOVE
                            && decision.member().equals(self()))) {
                return follow(decision, first, ring, rack);
            }
            return Optional.empty();
        } catch (DiscoveryException e) {
            progress.println(e.getMessage() + "; retrying");
            return Optional.empty();
        }
    }

    private Optional<Start> follow(JoinDecision decision, Instance first, RingView ring, String rack) {
        String lost = "the node at " + decision.member() + " has lost its data: ";
        switch (decision.kind()) {
            case WAIT -> report("waiting: " + decision.reason());
            case REMOVE -> {
                report(lost + "asking the others to remove it, because " + decision.reason());
                RingView.removeLost(first, decision.member());
            }
            case REPLACE -> report(lost + "this node takes its place");
            case JOIN -> {}
        }
        boolean starts = decision.kind() == JoinDecision.Kind.JOIN || decision.kind() == JoinDecision.Kind.REPLACE;
        return starts
                ? Optional.of(new Start(
                        List.of(endpoint(first)),
                        ring.copiesForTokens(rack, node.nodes()),
                        Optional.of(ring.autoRepair()),
                        Optional.of(decision.member()).filter(member -> !member.isEmpty())))
                : Optional.empty();
    }

    private void report(String message) {
        if (reported.add(message)) {
            progress.println(message);
        }
    }

    private List<String> peers(Supplier<Discovery> discovery) throws IOException {
        try {
            return discovery
                    .get()
                    .await(
                            node.appId(),
                            "the other nodes' addresses",
                            PEERS_TIMEOUT,
                            (app, waited) -> app.instances().size() >= app.target()
                                            || waited.compareTo(PEERS_TIMEOUT.dividedBy(2)) > 0
                                    ? Optional.of(endpoints(app))
                                    : Optional.empty());
        } catch (DiscoveryException e) {
            List<String> saved = Files.exists(peersFile) ? Files.readAllLines(peersFile) : List.of();
            progress.println(e.getMessage() + "; using the nodes of the last start: " + saved);
            return saved;
        }
    }

    private static List<String> endpoints(AppState app) {
        return app.instances().stream()
                .filter(instance -> instance.port("storage").isPresent())
                .map(Membership::endpoint)
                .toList();
    }

    /** {@code address:storage port} of an instance that has the port. */
    static String endpoint(Instance instance) {
        return address(instance.host()) + ":" + instance.port("storage").orElseThrow();
    }

    /** The IP address of a host; Cassandra does not accept names between nodes. */
    static String address(String host) {
        try {
            return InetAddress.getByName(host).getHostAddress();
        } catch (UnknownHostException e) {
            throw new DiscoveryException(
                    "cannot resolve the host name '" + host + "': add it to DNS or to /etc/hosts of this machine");
        }
    }

    private void save(List<String> peers) throws IOException {
        WholeFile.replace(peersFile, String.join("\n", peers) + "\n");
    }
}
