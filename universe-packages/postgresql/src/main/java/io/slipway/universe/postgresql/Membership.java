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
import java.util.stream.IntStream;

/** Keeps this node in the service's etcd: it joins, or founds one by the rule of {@link Founding}. Thread-safe. */
final class Membership {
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

    /**
     * Takes the next step. A member with a quorum does not need the masters.
     *
     * @throws IllegalStateException with what it waits for
     */
    synchronized void keep() throws IOException {
        if (left) {
            return;
        }
        server.keepRunning();
        Optional<Etcd.Members> own = server.isSeated() ? withQuorum(local, false) : Optional.empty();
        if (own.isPresent()) {
            server.remember(own.get().cluster(), own.get().voters());
            acceptLoss = false;
            return;
        }
        App app = app();
        for (Instance peer : others(app)) {
            Optional<Etcd.Members> members = withQuorum(etcdOf(peer), true);
            if (members.isPresent()) {
                join(etcdOf(peer), members.get(), app);
                return;
            }
        }
        Optional<String> obstacle = whyNotFound(app, acceptLoss);
        if (obstacle.isPresent()) {
            throw new IllegalStateException("no quorum: " + obstacle.get());
        }
        server.found();
    }

    private Optional<String> whyNotFound(App app, boolean despiteLoss) {
        List<Founding.Report> reports = new ArrayList<>(List.of(report()));
        others(app).forEach(peer -> reportOf(peer).ifPresent(reports::add));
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

    private void join(Etcd peer, Etcd.Members members, App app) throws IOException {
        String url = EtcdServer.peerUrl(node.self());
        Optional<Etcd.Member> self = members.at(url);
        if (self.isPresent() && server.isSeated() && server.seat().cluster().equals(members.cluster())) {
            self.filter(Etcd.Member::learner).ifPresent(peer::promote);
            return;
        }
        server.erase();
        List<String> present = others(app).stream().map(EtcdServer::peerUrl).toList();
        members.inTheWayOf(node.name(), url, present).forEach(peer::remove);
        server.join(peer.addLearner(url));
    }

    Founding.Report report() {
        try {
            String seatedIn = server.isSeated() ? server.seat().cluster() : "";
            return new Founding.Report(
                    node.self().index(), seatedIn, server.seat().voters(), folders.rank());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Optional<Founding.Report> reportOf(Instance peer) {
        try {
            Json answer = Json.parse(
                    local.calls().get("http://" + NodeSettings.addressOf(peer, "health") + "/questions/show-seat"));
            return answer.get("yes").flag(false)
                    ? Optional.of(
                            Founding.Report.of(Json.parse(answer.get("reason").text(""))))
                    : Optional.empty();
        } catch (IllegalStateException e) {
            return Optional.empty();
        }
    }

    /** Removes members that were scaled in while they were down. */
    void prune(ClusterState state) {
        App app = app();
        Set<String> wanted = new HashSet<>(state.members().keySet());
        IntStream.range(0, app.instances()).forEach(index -> wanted.add(NodeSettings.nameOf(index)));
        app.tasks().forEach(task -> wanted.add(NodeSettings.nameOf(task.instanceIndex())));
        if (app.instances() > 0) {
            local.members().all().stream()
                    .filter(one -> !one.learner() && !wanted.contains(one.name()))
                    .forEach(local::remove);
        }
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

    private App app() {
        return cluster.apps().find(node.app()).orElseThrow(() -> new IllegalStateException("the app was removed"));
    }
}
