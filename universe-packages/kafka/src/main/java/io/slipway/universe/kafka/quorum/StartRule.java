package io.slipway.universe.kafka.quorum;

import io.slipway.universe.kafka.quorum.QuorumState.Stage;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides how a node starts. Pure.
 *
 * <p>A quorum is founded once. Its first controllers write down that they are ready, with the addresses of all of them,
 * and start when all have done so. So each of them has its data before the quorum decides anything, and a controller
 * without data that finds a started one has lost its disk: it joins as a new member. A node that cannot reach another
 * one waits, because that one might have data.
 */
final class StartRule {
    private StartRule() {}

    /** What to do next. */
    sealed interface Decision {}

    /**
     * Asks again later.
     *
     * @param reason what it waits for
     */
    record Waits(String reason) implements Decision {}

    /**
     * Writes down that it is ready to found the quorum, then asks again.
     *
     * @param controllers all founders
     */
    record Prepares(List<Voter> controllers) implements Decision {}

    /**
     * Starts.
     *
     * @param stage the kind of quorum: {@link Stage#DYNAMIC} or {@link Stage#STATIC}
     * @param data what the node does with its storage
     * @param controllers the founders, or the voters that others know
     */
    record Starts(Stage stage, Storage data, List<Voter> controllers) implements Decision {}

    /** What a node does with its storage before it starts. */
    enum Storage {
        /** It has data. */
        KEEP,
        /** Formats it as a founder. */
        FOUND,
        /** Formats it as a new member. */
        JOIN
    }

    /**
     * Another node.
     *
     * @param state empty if it does not answer
     */
    record Peer(int id, Optional<QuorumState> state) {
        boolean is(Stage stage) {
            return state.filter(known -> known.stage() == stage).isPresent();
        }

        long history() {
            return state.map(QuorumState::history).orElse(0L);
        }
    }

    /**
     * Decides.
     *
     * @param id of this node
     * @param own what its data says
     * @param wanted how many controllers there shall be; the nodes with the lowest ids are controllers
     * @param present the controllers that have an address now, by id, with this node
     * @param all the other nodes, also those that should exist
     */
    static Decision decide(int id, QuorumState own, int wanted, Map<Integer, Voter> present, List<Peer> all) {
        // The data of a node that has not yet followed a restore is of no use, and neither is its answer.
        List<Peer> peers = all.stream()
                .map(peer -> peer.history() < own.history() ? new Peer(peer.id(), Optional.empty()) : peer)
                .toList();
        Optional<Peer> served = find(peers, Stage.DYNAMIC);
        return switch (own.stage()) {
            case DYNAMIC -> new Starts(Stage.DYNAMIC, Storage.KEEP, List.of());
            case STATIC -> new Starts(served.isPresent() ? Stage.DYNAMIC : Stage.STATIC, Storage.KEEP, List.of());
            case FOUNDING ->
                served.isPresent()
                        ? new Starts(Stage.DYNAMIC, Storage.FOUND, own.controllers())
                        : found(id, own, wanted, present, peers);
            case EMPTY -> {
                if (served.isPresent()) {
                    List<Voter> known = served.get().state().orElseThrow().controllers();
                    yield known.size() == 1 && known.get(0).id() == id
                            ? new Waits("this node was the only controller, so the metadata of the cluster is lost with"
                                    + " its disk, and the data of the other nodes cannot be used. Restore the disk, or"
                                    + " uninstall the service and install it again")
                            : new Starts(Stage.DYNAMIC, Storage.JOIN, List.of());
                }
                Optional<Peer> fixed = find(peers, Stage.STATIC);
                if (fixed.isPresent()) {
                    yield new Starts(
                            Stage.STATIC,
                            Storage.JOIN,
                            fixed.get().state().orElseThrow().controllers());
                }
                String silent = names(
                        peers.stream().filter(peer -> peer.state().isEmpty()).toList());
                if (!silent.isEmpty()) {
                    yield new Waits("node " + silent + " does not answer, and may have data of this cluster");
                }
                yield id < wanted
                        ? found(id, own, wanted, present, peers)
                        : new Waits("the controllers have not started yet");
            }
        };
    }

    private static Decision found(int id, QuorumState own, int wanted, Map<Integer, Voter> present, List<Peer> peers) {
        List<Voter> founders = new TreeMap<>(present)
                .values().stream().filter(voter -> voter.id() < wanted).toList();
        if (founders.size() < wanted) {
            return new Waits("only " + founders.size() + " of " + wanted + " controllers have an address");
        }
        if (own.stage() == Stage.EMPTY || !own.controllers().equals(founders)) {
            return new Prepares(founders);
        }
        QuorumState ready = new QuorumState(Stage.FOUNDING, founders, own.history());
        List<Peer> late = peers.stream()
                .filter(peer -> peer.id() < wanted && peer.id() != id)
                .filter(peer -> !Objects.equals(peer.state().orElse(null), ready))
                .toList();
        return late.isEmpty()
                ? new Starts(Stage.DYNAMIC, Storage.FOUND, founders)
                : new Waits("node " + names(late) + " is not ready to found the quorum");
    }

    private static Optional<Peer> find(List<Peer> peers, Stage stage) {
        return peers.stream().filter(peer -> peer.is(stage)).findFirst();
    }

    private static String names(List<Peer> peers) {
        return peers.stream().map(peer -> Integer.toString(peer.id())).collect(Collectors.joining(", "));
    }
}
