package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.master.view.MasterView;
import io.slipway.membership.epoch.EpochFiles;
import io.slipway.membership.epoch.Epochs;
import io.slipway.membership.epoch.Fence;
import io.slipway.membership.epoch.KnownEpochs;
import io.slipway.simulation.log.LogGroup;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.IntConsumer;

/**
 * All masters are lost and restored at new addresses, sometimes twice from one backup. Then the old ones come back, and
 * either the new leader or an agent reaches them. They must admit no agent and be fenced, and no present master may be.
 */
final class CombinedRestores {
    private static final int LIMIT_SECONDS = 300;
    private static final int LOSSES_MAX = 2;

    private final CombinedCluster cluster;
    private final World world;
    private final IntConsumer pass;
    private final Map<MasterEndpoint, Host> hosts = new LinkedHashMap<>();
    private final Map<SimulatedAgent, KnownEpochs> agents = new HashMap<>();
    private Optional<Epochs.Restore> pending = Optional.empty();
    private boolean mastersConnected;
    private boolean agentsForget;
    private int losses;

    /** What the machine of a master has besides its log. */
    private final class Host {
        final URI door = URI.create("http://master-" + hosts.size() + ":7070");
        final EpochFiles files = new EpochFiles.Memory(new HashMap<>());
        final MasterNode node;
        Epochs epochs;

        Host(MasterNode node) {
            this.node = node;
        }

        CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
            HttpHandler inner = any -> CompletableFuture.completedFuture(HttpResponse.empty(202));
            return node.isUp()
                    ? new LoopbackTransport(epochs.inFrontOf(inner, any -> true)).send(request)
                    : CompletableFuture.failedFuture(new IOException("it is down"));
        }
    }

    /** @param pass lets seconds pass under the other rules */
    CombinedRestores(CombinedCluster cluster, IntConsumer pass) {
        this.cluster = cluster;
        this.world = cluster.world;
        this.pass = pass;
    }

    /** An injected bug: agents name no epoch. */
    void letAgentsForget() {
        agentsForget = true;
    }

    void loseAllMasters() {
        if (++losses > LOSSES_MAX) {
            return;
        }
        pass.accept(20); // the restarts of earlier failovers
        if (hosts.isEmpty()) {
            startMasters();
        }
        awaitAgents();
        pass.accept(5);
        await("a master leads", () -> cluster.leader().isPresent());
        LogGroup backup = world.masters()
                .group()
                .copyOf(cluster.leader().orElseThrow().node().number());
        cluster.note("a backup is taken");
        world.pass(world.faults().between(0, 3_000));
        List<MasterNode> lost = restore(backup);
        if (world.faults().chance(0.3)) {
            comeBack(restore(backup), false); // the backup does not know their addresses
        }
        comeBack(lost, !agentsForget && world.faults().chance(0.5));
    }

    private void startMasters() {
        List<MasterNode> members = List.copyOf(world.masters().nodes());
        members.forEach(node -> hosts.put(node, new Host(node)));
        List<URI> doors = members.stream().map(node -> hosts.get(node).door).toList();
        for (MasterNode node : members) {
            Host host = hosts.get(node);
            cluster.restart(node, (context, log, marathon, scheduler) -> {
                host.epochs = new Epochs(
                        context,
                        log,
                        new Epochs.Self(
                                "simulation", () -> doors, this::toMaster, host.files, why -> fenced(node, why)),
                        pending);
                pending.ifPresent(restore -> {
                    scheduler.hold();
                    cluster.parts(node).jobs().hold(restore.at(), false);
                });
            });
        }
        await(
                "the masters have an epoch",
                () -> cluster.leader()
                        .flatMap(leader -> hosts.get(leader.node()).epochs.current())
                        .filter(epoch -> epoch.masters().contains(doors.get(0).toString()))
                        .isPresent());
        world.agents().forEach(agent -> point(agent, members));
    }

    private HttpTransport toMaster(URI door) {
        Host host = hosts.values().stream()
                .filter(one -> one.door.equals(door))
                .findFirst()
                .orElseThrow();
        return new LoopbackTransport(request -> mastersConnected && host.node.isUp()
                ? host.send(request)
                : CompletableFuture.completedFuture(HttpResponse.empty(502)));
    }

    private void fenced(MasterNode node, String why) {
        var unused = world.time().after(Duration.ZERO, () -> {
            assertThat(world.masters().nodes())
                    .as("the present masters, of which one says: %s", why)
                    .doesNotContain(node);
            assertThat(why)
                    .contains(hosts.get(world.masters().nodes().get(0)).door.toString());
            node.crash();
        });
    }

    private void point(SimulatedAgent agent, List<MasterNode> masters) {
        KnownEpochs known =
                agents.computeIfAbsent(agent, any -> new KnownEpochs(new EpochFiles.Memory(new HashMap<>())));
        agent.crash();
        agent.connections().route(masters, master -> {
            Host host = hosts.get(master);
            HttpResponse answer = host.send(
                            HttpRequest.get("/").withHeaders(agentsForget ? Headers.NONE : known.addTo(Headers.NONE)))
                    .join();
            boolean admitted = answer.status() == 202 && host.node.leads();
            if (admitted) {
                assertThat(world.masters().nodes())
                        .as("%s went back to a former master", agent)
                        .contains(host.node);
                known.learn(answer.headers());
            }
            return admitted;
        });
        agent.start();
    }

    /** Returns the masters that are lost. */
    private List<MasterNode> restore(LogGroup backup) {
        cluster.note("all masters are lost, and restored");
        List<MasterNode> lost = List.copyOf(world.masters().nodes());
        world.masters().replaceAll(backup.copyOf(0));
        world.history().mastersWereRestored();
        pending = Optional.of(new Epochs.Restore(world.time().now(), 0));
        startMasters();
        awaitAgents();
        await(
                "the tasks are adopted",
                () -> cluster.ask(leader -> leader.node().view())
                        .filter(view -> view.agents().size() >= world.agents().size())
                        .map(MasterView::survivors)
                        .flatMap(found -> cluster.ask(leader -> leader.scheduler()
                                .adopt(found)
                                .thenCombine(leader.jobs().adopt(found), (apps, jobs) -> apps)))
                        .isPresent());
        pending = Optional.empty();
        for (MasterNode node : world.masters().nodes()) {
            hosts.get(node).epochs.adopted();
            cluster.parts(node).scheduler().resume();
            cluster.parts(node).jobs().resume();
        }
        return lost;
    }

    private void comeBack(List<MasterNode> former, boolean toldByLeader) {
        cluster.note("former masters start, and are reached by " + (toldByLeader ? "the leader" : "an agent"));
        SimulatedAgent agent = world.agents().get(0);
        mastersConnected = toldByLeader;
        former.forEach(MasterNode::start);
        if (!toldByLeader) {
            await("the former masters elect a leader", () -> former.stream().anyMatch(MasterNode::leads));
            point(agent, former);
            world.pass(Duration.ofSeconds(10));
            point(agent, world.masters().nodes());
        }
        await("all former masters are fenced", () -> former.stream().noneMatch(MasterNode::isUp));
        assertThat(former).allMatch(node -> Fence.of(hosts.get(node).files).isPresent(), "fenced on its disk");
        awaitAgents();
    }

    private void awaitAgents() {
        world.agents().forEach(SimulatedAgent::start);
        await("all agents are registered", () -> world.agents().stream().allMatch(SimulatedAgent::isRegistered));
    }

    private void await(String what, BooleanSupplier condition) {
        for (int second = 0; !condition.getAsBoolean(); second++) {
            assertThat(second).as("seconds until %s", what).isLessThan(LIMIT_SECONDS);
            world.pass(Duration.ofSeconds(1));
        }
    }
}
