package io.slipway.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.autoscale.Autoscaler;
import io.slipway.autoscale.measure.Sources;
import io.slipway.client.Capacity;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.jobs.Jobs;
import io.slipway.jobs.JobsConfig;
import io.slipway.jobs.http.JobsApi;
import io.slipway.marathonapi.PathId;
import io.slipway.replication.ReplicatedLog;
import io.slipway.resources.Attributes;
import io.slipway.routing.ServiceAccess;
import io.slipway.routing.ServiceProxy;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.scheduler.Scheduler;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.launch.TaskFactory;
import io.slipway.simulation.log.Flaw;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Three masters with scheduler, plans, autoscaler, jobs and front door, and four agents. */
final class CombinedCluster {
    static final String TEAM = "shop";
    static final PathId WEB = PathId.absolute("/shop/web");
    static final PathId DB = PathId.absolute("/shop/db");
    static final PathId POD = PathId.absolute("/shop/pod");

    private static final String DOOR = "http://127.0.0.1:7070";
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    final World world;
    /** What users and faults did, for the message of a failure. */
    final List<String> story = new ArrayList<>();
    /** The value of every query of the autoscaler. */
    double load = 30;

    private final Map<MasterNode, Parts> parts = new HashMap<>();

    /** The components of a master's present process. */
    record Parts(
            MasterNode node,
            ComponentContext context,
            Scheduler scheduler,
            HttpHandler marathon,
            Jobs jobs,
            ServiceProxy door) {}

    /** A process on a machine. */
    record Running(SimulatedAgent agent, SimulatedTask task) {
        String id() {
            return task.info().taskId().value();
        }

        String variable(String name) {
            return task.info().command().environment().getOrDefault(name, "");
        }

        boolean isOf(PathId app) {
            return id().startsWith(app.safe() + ".");
        }
    }

    CombinedCluster(long seed) {
        world = new World(seed, new Masters.Plan(3, false, Flaw.NONE));
        world.masters().nodes().forEach(node -> restart(node, (context, log, marathon, scheduler) -> {}));
        Stream.of(WEB, DB, POD).forEach(app -> world.masters().killBudget().allow(app.toString(), 1_000));
        world.setEventsPerCheck(50);
        world.addAgents(4, "cpus:6;mem:4096;disk:1000;ports:[31000-31999]", Attributes.NONE);
        world.until(
                "a master leads, and has all agents",
                () -> leader().isPresent() && world.agents().stream().allMatch(SimulatedAgent::isRegistered),
                Duration.ofMinutes(10));
    }

    /** Starts a master anew, from now on with a further component. */
    void restart(MasterNode node, MasterNode.Extension further) {
        node.restartWith((context, log, marathon, scheduler) -> {
            parts.put(node, start(node, context, log, marathon, scheduler));
            further.start(context, log, marathon, scheduler);
        });
    }

    Parts parts(MasterNode node) {
        return parts.get(node);
    }

    private Parts start(
            MasterNode node, ComponentContext context, ReplicatedLog log, HttpHandler marathon, Scheduler scheduler) {
        Sources sources = new Sources(
                agent -> CompletableFuture.completedFuture(Optional.empty()),
                scheduler.proxies(),
                new LoopbackTransport(request -> CompletableFuture.completedFuture(HttpResponse.empty(404))),
                query -> CompletableFuture.completedFuture(OptionalDouble.of(load)));
        var unused = new Autoscaler(
                context, log, scheduler.view(), scheduler.endpoints(), scheduler.api()::isLeading, sources);
        JobsConfig config = new JobsConfig(
                "simulation",
                () -> DOOR,
                (app, id, offer, fit) -> TaskFactory.single(app, id, offer, fit, DOOR),
                scheduler::groups);
        Jobs jobs = Jobs.start(config, context, log, world.network().direct(node));
        scheduler.shareVolumesWith(jobs.volumes());
        return new Parts(
                node,
                context,
                scheduler,
                marathon,
                jobs,
                new ServiceProxy(
                        scheduler.endpoints(),
                        new Everybody(),
                        () -> CompletableFuture.completedFuture(true),
                        context.clock(),
                        false));
    }

    Optional<Parts> leader() {
        return Optional.ofNullable(world.masters().leader())
                .filter(MasterNode::schedulerLeads)
                .map(parts::get);
    }

    List<Running> processes() {
        return world.agents().stream()
                .flatMap(agent -> agent.tasks().filter(SimulatedTask::isAlive).map(task -> new Running(agent, task)))
                .toList();
    }

    /** Empty if no master leads, or it fails before it answers. */
    <T> Optional<T> ask(Function<Parts, CompletableFuture<T>> question) {
        return leader().map(question).flatMap(answer -> {
            Instant end = world.time().now().plus(PATIENCE);
            while (!answer.isDone() && world.time().now().isBefore(end)) {
                world.step();
            }
            return Optional.ofNullable(answer.exceptionally(failure -> null).getNow(null));
        });
    }

    /** Sends a request to the leader. With status 503 it may or may not have taken effect. */
    HttpResponse.Full send(String method, String path, String body) {
        HttpResponse.Full response = ask(leader -> new LoopbackTransport(
                                path.startsWith("/v1/")
                                        ? new JobsApi(leader.jobs(), new Metrics(), "", "")
                                        : leader.marathon())
                        .send(HttpRequest.json(method, path, body)))
                .orElse(HttpResponse.empty(503));
        note(method + " " + path + " " + body.replaceAll("\\s+", " ") + ": " + response.status()
                + (response.status() < 400 ? "" : " " + response.text()));
        assertThat(response.status()).as("the status of the last request").isNotIn(400, 500);
        return response;
    }

    /** How many instances of an app or pod serve on each agent. */
    List<Integer> instancesByAgent(PathId app) {
        return world.agents().stream()
                .map(agent -> (int) agent.tasks()
                        .filter(SimulatedTask::serves)
                        .flatMap(task -> InstanceId.ofTask(task.info().taskId()).stream())
                        .map(InstanceId.Ref::instance)
                        .filter(instance -> instance.app().equals(app))
                        .distinct()
                        .count())
                .toList();
    }

    Capacity.Spread spread(String path, boolean rebalance) {
        world.until("a master leads", () -> leader().isPresent(), Duration.ofMinutes(1));
        return ask(leader -> leader.node()
                        .master()
                        .fleet()
                        .thenCompose(fleet -> leader.scheduler().spread(fleet, PathId.absolute(path), rebalance)))
                .orElseThrow();
    }

    void note(String what) {
        story.add(world.time().now() + " " + what);
    }

    private static final class Everybody implements ServiceAccess {
        @Override
        public ServiceAccess.Decision check(HttpRequest request, PathId app, boolean ownLogin) {
            return new ServiceAccess.Decision.Allowed(Headers.NONE);
        }

        @Override
        public boolean setsSessionCookie(String name, String value) {
            return false;
        }
    }
}
