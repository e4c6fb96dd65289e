package io.slipway.universe.postgresql;

import io.slipway.client.App;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.universe.discovery.AppState;
import io.slipway.universe.discovery.Instance;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Keeps this node in the service's etcd: it joins, or founds one by the rule of {@link Founding}. Thread-safe. */
final class Membership {
    /** The field of the report {@code seat} that says whether the watchdog is set. */
    static final String GUARDED = "guarded";

    private final NodeSettings node;
    private final EtcdServer server;
    private final Etcd local;
    private final DataFolders folders;
    private final SlipwayClient cluster;

    private volatile boolean acceptLoss;
    private boolean left;

    Membership(NodeSettings node, EtcdServer server, Etcd local, DataFolders folders, SlipwayClient cluster) {
        this.node = node;
        this.server = server;
        this.local = local;
        this.folders = folders;
        this.cluster = cluster;
    }

    /** Takes the next step, and returns what the node waits for. A member with a quorum does not need the masters. */
    synchronized Optional<String> keep() throws IOException {
        if (left) {
            return Optional.empty();
        }
        server.keepRunning();
        Optional<Etcd.Members> own = server.isSeated() ? withQuorum(local, false) : Optional.empty();
        if (own.isPresent()) {
            server.remember(own.get());
            acceptLoss = false;
            return Optional.empty();
        }
        App app = app();
        for (Instance peer : others(app)) {
            Optional<Etcd.Members> members = withQuorum(etcdOf(peer), true);
            if (members.isPresent()) {
                join(peer, members.get(), app);
                return Optional.empty();
            }
        }
        Optional<String> obstacle = whyNotFound(app, acceptLoss);
        if (obstacle.isEmpty()) {
            server.found();
        }
        return obstacle.map(reason -> "no quorum: " + reason);
    }

    private Optional<String> whyNotFound(App app, boolean despiteLoss) {
        List<Founding.Report> reports = new ArrayList<>(List.of(report()));
        others(app).forEach(peer -> reportOf(peer).map(Founding.Report::of).ifPresent(reports::add));
        return Founding.obstacle(
                node.self().index(),
                Math.max(app.instances(), app.tasks().size()),
                reports,
                despiteLoss,
                node.service());
    }

    /** Lets this node found a new etcd although others have lost their data. */
    String recover() {
        if (withQuorum(local, false).isPresent()) {
            return "the nodes have a quorum, so nothing was changed";
        }
        whyNotFound(app(), true).ifPresent(obstacle -> {
            throw new IllegalStateException("cannot recover on " + node.name() + ": " + obstacle);
        });
        acceptLoss = true;
        return node.name() + " becomes the primary, with the data that it has";
    }

    /** @param toJoin whether it must also be {@linkplain Founding#isComplete open to others} */
    private static Optional<Etcd.Members> withQuorum(Etcd etcd, boolean toJoin) {
        try {
            return Founding.isComplete(etcd.all().keySet()) || !toJoin ? Optional.of(etcd.members()) : Optional.empty();
        } catch (IllegalStateException e) {
            return Optional.empty();
        }
    }

    private void join(Instance other, Etcd.Members members, App app) throws IOException {
        Etcd peer = etcdOf(other);
        boolean guarded =
                reportOf(other).map(seat -> seat.get(GUARDED).flag(false)).orElse(false);
        String url = EtcdServer.peerUrl(node.self());
        switch (MembershipRules.towards(members, url, seatedIn(), guarded)) {
            case WAIT -> {}
            case PROMOTE -> members.at(url).ifPresent(peer::promote);
            case JOIN -> {
                server.erase();
                List<String> present =
                        others(app).stream().map(EtcdServer::peerUrl).toList();
                members.inTheWayOf(node.name(), url, present).forEach(peer::remove);
                server.join(peer.addLearner(url));
            }
        }
    }

    private String seatedIn() {
        return server.isSeated() ? server.seat().cluster() : "";
    }

    Founding.Report report() {
        try {
            String rank = folders.rank();
            return new Founding.Report(
                    node.self().index(),
                    seatedIn(),
                    server.seat().voters(),
                    rank.isEmpty() ? new RestoredCopy(folders).rank() : rank);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Json> reportOf(Instance peer) {
        try {
            Json answer = Json.parse(
                    local.calls().get("http://" + NodeSettings.addressOf(peer, "health") + "/questions/show-seat"));
            return answer.get("yes").flag(false)
                    ? Optional.of(Json.parse(answer.get("reason").text("")))
                    : Optional.empty();
        } catch (IllegalStateException e) {
            return Optional.empty();
        }
    }

    /** Removes members that were scaled in while they were down. */
    void prune(ClusterState state) {
        App app = app();
        Set<String> alive = new HashSet<>(state.members().keySet());
        app.tasks().forEach(task -> alive.add(NodeSettings.nameOf(task.instanceIndex())));
        MembershipRules.surplus(local.members(), app.instances(), alive).forEach(local::remove);
    }

    /** Leaves etcd for good, through a node that stays. */
    synchronized void leave(Instance staying) throws IOException {
        Etcd peer = etcdOf(staying);
        peer.members().at(EtcdServer.peerUrl(node.self())).ifPresent(peer::remove);
        left = true;
        server.erase();
    }

    /** The other nodes that are not being stopped. */
    List<Instance> staying() {
        return others(app());
    }

    private List<Instance> others(App app) {
        return AppState.of(app).instances().stream()
                .filter(one -> one.index() != node.self().index())
                .toList();
    }

    Etcd etcdOf(Instance peer) {
        return new Etcd(local.calls(), NodeSettings.addressOf(peer, "etcd"));
    }

    App app() {
        return cluster.apps().find(node.app()).orElseThrow(() -> new IllegalStateException("the app was removed"));
    }
}
