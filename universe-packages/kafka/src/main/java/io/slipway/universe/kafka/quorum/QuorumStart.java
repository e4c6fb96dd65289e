package io.slipway.universe.kafka.quorum;

import io.slipway.client.ClientException;
import io.slipway.universe.discovery.AppState;
import io.slipway.universe.discovery.Discovery;
import io.slipway.universe.discovery.DiscoveryException;
import io.slipway.universe.discovery.Instance;
import io.slipway.universe.kafka.quorum.QuorumFile.Content;
import io.slipway.universe.kafka.quorum.QuorumState.Stage;
import io.slipway.universe.kafka.quorum.StartRule.Decision;
import io.slipway.universe.kafka.quorum.StartRule.Peer;
import io.slipway.universe.kafka.quorum.StartRule.Prepares;
import io.slipway.universe.kafka.quorum.StartRule.Starts;
import io.slipway.universe.kafka.quorum.StartRule.Storage;
import io.slipway.universe.kafka.quorum.StartRule.Waits;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the quorum of a node that starts, and records what was decided. Not thread-safe. */
public final class QuorumStart {
    private static final Duration TIMEOUT = Duration.ofMinutes(5);

    private final QuorumNode node;
    private final QuorumFile file;
    private final FixedVoters fixed;
    private final History history;
    private final QuorumPeers peers;
    private final Function<String, OptionalInt> voters;
    private final PrintStream progress;
    private String waitsFor = "";

    /**
     * @param data the folder of the node's volume
     * @param voters asks a broker, as {@code host:port}, how many voters its cluster has; empty if it does not answer
     */
    public QuorumStart(QuorumNode node, Path data, Function<String, OptionalInt> voters, PrintStream progress) {
        this.node = node;
        this.file = new QuorumFile(data);
        this.fixed = new FixedVoters(data, progress);
        this.history = new History(data);
        this.peers = new QuorumPeers(node);
        this.voters = voters;
        this.progress = progress;
    }

    /**
     * Begins a new {@link History} on the restored volume of node 0. Call it before others can ask for the state.
     *
     * @param copy whether the volume has a copy to found a quorum with, in place of Kafka's own files
     * @throws IllegalStateException if these files need the data of other nodes
     */
    public void restored(boolean copy, Instant now) {
        if (copy) {
            file.write(new Content(Stage.DYNAMIC, Storage.FOUND, true, List.of(node.voter())));
        }
        Content own = file.read();
        if (own.stage() == Stage.EMPTY
                || own.controllers().stream().anyMatch(voter -> voter.id() > 0)
                || (own.stage() == Stage.STATIC && fixed.count(2) > 1)) {
            throw new IllegalStateException("the restored backup has only the files of one of several nodes. The other"
                    + " nodes are unchanged; restore an earlier backup, or replace this node");
        }
        history.set(Math.max(now.toEpochMilli(), history.number() + 1));
    }

    /** Blocks until all other nodes have set aside their data from before the restore. */
    public void awaitFollowers(Supplier<Discovery> discovery) {
        discovery.get().await(node.appId(), "the other nodes to follow the restore", TIMEOUT, (app, waited) -> {
            List<Peer> others = peers.ask(app);
            if (newest(others) > history.number()) {
                history.set(newest(others) + 1);
            }
            List<Integer> late = others.stream()
                    .filter(peer -> peer.history() != history.number())
                    .map(Peer::id)
                    .toList();
            peers.remind(app, late);
            return Optional.of(app).filter(any -> late.isEmpty());
        });
    }

    private static long newest(List<Peer> peers) {
        return peers.stream().mapToLong(Peer::history).max().orElse(0);
    }

    /**
     * Blocks until the node may start.
     *
     * @throws DiscoveryException if the other nodes are not ready in time
     */
    public Quorum await(Supplier<Discovery> discovery) throws IOException {
        if (node.id() > 0 && file.read().stage() != Stage.EMPTY) {
            Optional.ofNullable(present(discovery))
                    .ifPresent(app -> history.follow(peers.historyOfFirst(app), progress));
        }
        Content own = file.read();
        if (own.stage() == Stage.DYNAMIC) {
            return dynamic(own, discovery);
        }
        if (own.stage() == Stage.STATIC) {
            return returning(discovery);
        }
        Starts starts;
        try {
            starts = discovery.get().await(node.appId(), "the other nodes", TIMEOUT, (app, waited) -> decide(app));
        } catch (DiscoveryException e) {
            throw waitsFor.isEmpty() ? e : new DiscoveryException(e.getMessage() + "; " + waitsFor);
        }
        if (starts.stage() == Stage.STATIC) {
            return fixed(starts.controllers().size(), discovery);
        }
        boolean controller = node.id() < node.controllers();
        Content next = new Content(Stage.DYNAMIC, starts.data(), controller, starts.controllers());
        file.write(next);
        progress.println(
                starts.data() == Storage.FOUND
                        ? "founds the quorum with " + starts.controllers()
                        : "has no data and joins the cluster as a new " + (controller ? "controller" : "broker"));
        return dynamic(next, discovery);
    }

    /**
     * Whether a node of a static quorum knows the present addresses of all voters. A voter that was replaced has
     * another one.
     *
     * @param quorum as the node was started
     */
    public static boolean knowsAll(QuorumNode node, Quorum quorum, Supplier<Discovery> discovery) {
        List<Voter> known = quorum.controllers();
        return (known.size() == 1 && node.id() == 0)
                || discovery
                        .get()
                        .find(node.appId())
                        .flatMap(app -> FixedVoters.complete(node.withControllers(known.size()), app))
                        .equals(Optional.of(known));
    }

    private Optional<Starts> decide(AppState app) {
        List<Peer> others = peers.ask(app);
        history.follow(newest(others), progress);
        Decision decision = StartRule.decide(
                node.id(), file.state(), node.controllers(), QuorumPeers.controllers(node, app), others);
        if (decision instanceof Prepares prepares) {
            file.write(new Content(Stage.FOUNDING, Storage.FOUND, true, prepares.controllers()));
            return decide(app);
        }
        if (decision instanceof Waits waits) {
            if (!waits.reason().equals(waitsFor)) {
                waitsFor = waits.reason();
                progress.println("waiting: " + waitsFor);
            }
            return Optional.empty();
        }
        Starts starts = (Starts) decision;
        if (starts.data() == Storage.JOIN
                && history.number() > 0
                && counted(app).isEmpty()) {
            // An unclean election must not find this empty broker before the restored one.
            waitsFor = "no other broker answers";
            return Optional.empty();
        }
        return starts.stage() == Stage.STATIC && starts.controllers().isEmpty() ? counted(app) : Optional.of(starts);
    }

    /** The nodes of a static quorum do not say how many voters there are, but Kafka does. */
    private Optional<Starts> counted(AppState app) {
        for (Instance instance : app.instances()) {
            OptionalInt broker = instance.port("broker");
            if (instance.index() == node.id() || broker.isEmpty()) {
                continue;
            }
            OptionalInt count = voters.apply(instance.host() + ":" + broker.getAsInt());
            if (count.isPresent()) {
                List<Voter> known =
                        Stream.generate(node::voter).limit(count.getAsInt()).toList();
                return Optional.of(new Starts(Stage.STATIC, Storage.JOIN, known));
            }
        }
        return Optional.empty();
    }

    /** A node with data of a static quorum, which was perhaps changed to a dynamic one while the node was down. */
    private Quorum returning(Supplier<Discovery> discovery) throws IOException {
        int count = fixed.count(node.controllers());
        if (count > 1 || node.id() > 0) {
            AppState app = present(discovery);
            if (app != null && isDynamic(StartRule.decide(node.id(), file.state(), count, Map.of(), peers.ask(app)))) {
                progress.println("the quorum of the cluster has become dynamic");
                file.write(new Content(Stage.DYNAMIC, Storage.KEEP, node.id() < count, fixed.saved()));
                return dynamic(file.read(), discovery);
            }
        }
        return fixed(count, discovery);
    }

    private static boolean isDynamic(Decision decision) {
        return decision instanceof Starts starts && starts.stage() == Stage.DYNAMIC;
    }

    private Quorum fixed(int count, Supplier<Discovery> discovery) throws IOException {
        return new Quorum(false, node.id() < count, fixed.find(node.withControllers(count), discovery));
    }

    /** A few addresses are enough: any controller knows the others. */
    private Quorum dynamic(Content own, Supplier<Discovery> discovery) {
        // A member that is no longer wanted stays a controller until it has left the quorum.
        boolean controller = node.id() < node.controllers() || own.controller();
        TreeMap<Integer, Voter> known = new TreeMap<>();
        own.controllers().forEach(voter -> known.put(voter.id(), voter));
        AppState app = present(discovery);
        if (app != null) {
            known.keySet().removeIf(id -> id >= node.controllers());
            known.putAll(QuorumPeers.controllers(node, app));
        }
        if (controller) {
            known.put(node.id(), node.voter());
        }
        if (known.isEmpty()) {
            known.putAll(discovery
                    .get()
                    .await(
                            node.appId(),
                            "the address of a controller",
                            TIMEOUT,
                            (state, waited) -> Optional.of(QuorumPeers.controllers(node, state))
                                    .filter(found -> !found.isEmpty())));
        }
        List<Voter> controllers = List.copyOf(known.values());
        // Founders format with the list that all of them have recorded.
        file.write(new Content(
                Stage.DYNAMIC,
                own.format(),
                controller,
                own.format() == Storage.FOUND ? own.controllers() : controllers));
        return new Quorum(true, controller, controllers);
    }

    private @Nullable AppState present(Supplier<Discovery> discovery) {
        try {
            return discovery.get().find(node.appId()).orElse(null);
        } catch (ClientException | DiscoveryException e) {
            progress.println("the API port does not respond, using the addresses of the last start: "
                    + Objects.requireNonNullElse(e.getMessage(), e.toString()));
            return null;
        }
    }
}
