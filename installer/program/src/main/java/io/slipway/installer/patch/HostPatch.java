package io.slipway.installer.patch;

import io.slipway.client.Capacity;
import io.slipway.client.Node;
import io.slipway.client.Nodes;
import io.slipway.client.SlipwayClient;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.patch.PatchJournal.Stage;
import io.slipway.installer.patch.PatchJournal.Turn;
import io.slipway.installer.plan.Layout;
import io.slipway.installer.rollout.MasterReplacement;
import io.slipway.installer.rollout.RolloutException;
import io.slipway.installer.steps.PatchSteps;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The turn of one host: wait until it can be spared, drain it, run the command, reboot, wait for its daemons, check
 * its names, activate it, wait for its apps, run a test app, and spread its apps again.
 * A host that cannot be drained is activated again; one
 * whose command, reboot or names fail stays out of use. Used by one thread.
 */
final class HostPatch {
    /** After the deadline the scheduler has this long to stop its tasks gently; then the master kills what is left. */
    private static final Duration GENTLE_STOP = Duration.ofMinutes(1);

    /** How long the problems of a reboot may stay listed after it. */
    private static final Duration SETTLING = Duration.ofMinutes(1);

    /** After this time, an instance that can only return to this host stops for the patch. */
    private static final Duration NO_ROOM = Duration.ofMinutes(1);

    /** Shorter than the minute after which the master stops the nodes of services, whether they agree or not. */
    private static final Duration CONSENT_AGAIN = Duration.ofSeconds(30);

    private static final int LINES_SHOWN = 15;

    private final MasterReplacement.Setting setting;
    private final PatchOrder order;
    private final PatchJournal journal;
    private final HostSpec host;
    private final PatchedCluster cluster;
    private final String address;
    private boolean silenced;

    HostPatch(MasterReplacement.Setting setting, PatchOrder order, PatchJournal journal, HostSpec host) {
        this.setting = setting;
        this.order = order;
        this.journal = journal;
        this.host = host;
        this.cluster = new PatchedCluster(setting, order);
        this.address = cluster.address(host);
    }

    /** @param attempts makes a new name for a run of the command */
    void run(Supplier<String> attempts) {
        try {
            steps(attempts);
        } finally {
            if (silenced) {
                cluster.silence(host, SETTLING);
            }
        }
    }

    private void steps(Supplier<String> attempts) {
        if (journal.turn(host).filter(turn -> turn.stage() == Stage.PATCHED).isEmpty()) {
            if (!isStillOutOfUse()) {
                takeOutOfUse(attempts);
            }
            command(attempts);
            if (order.reboot()) {
                reboot();
            }
            journal.put(host, turn().at(Stage.PATCHED));
        }
        cluster.await(
                host, "its daemons", () -> on(steps -> steps.missing(units())).or(() -> cluster.absence(host)));
        HostPostflight postflight = new HostPostflight(setting, order, cluster, host);
        postflight.beforeActivation();
        if (turn().activates()) {
            activate();
            cluster.await(host, "its apps to recover", () -> cluster.unrecovered(host, turn()));
            postflight.afterActivation();
            cluster.rebalance(host, turn().serving().keySet());
        } else if (host.runsTasks()) {
            cluster.note(host, "stays drained, because it got no tasks before either");
        }
        boolean unused = on(steps -> {
            steps.forget();
            return true;
        });
        journal.complete(host);
    }

    private Turn turn() {
        return journal.turn(host).orElseThrow();
    }

    /** Somebody may have activated it since it failed. And the failure may have left it without its agent. */
    private boolean isStillOutOfUse() {
        return journal.turn(host).filter(turn -> turn.stage() == Stage.DRAINED).isPresent()
                && (!host.runsTasks()
                        || cluster.ask(host, client -> cluster.agent(client, host))
                                .map(HostPatch::isDrained)
                                .orElse(true));
    }

    private static boolean isDrained(Node agent) {
        return agent.state().equals("drained");
    }

    private void takeOutOfUse(Supplier<String> attempts) {
        Optional<Node> agent = host.runsTasks() ? Optional.of(agent()) : Optional.empty();
        awaitConsent(order.waitLimit());
        Workloads before = cluster.ask(host, Workloads::of);
        if (journal.turn(host).isEmpty()) {
            journal.put(
                    host,
                    new Turn(
                            Stage.BEGUN,
                            attempts.get(),
                            agent.filter(Node::active).isPresent(),
                            before.serving(address),
                            before.healthyServices(address)));
        }
        if (agent.isPresent() && !isDrained(agent.get())) {
            drain(agent.get(), before);
        }
        journal.put(host, turn().at(Stage.DRAINED));
    }

    private void awaitConsent(Duration limit) {
        cluster.await(
                host,
                "the cluster to spare it",
                limit,
                () -> cluster.obstacles(host, Workloads.of(cluster.client())).stream()
                        .reduce((one, other) -> one + "; " + other));
    }

    private Node agent() {
        List<Node> found = new ArrayList<>();
        cluster.await(host, "its agent", () -> {
            cluster.agent(cluster.client(), host).ifPresent(found::add);
            return found.isEmpty() ? Optional.of("it is not connected") : Optional.empty();
        });
        return found.get(0);
    }

    private void drain(Node agent, Workloads atStart) {
        Set<String> cramped = cluster.ask(host, client -> PatchedCluster.withoutRoom(client, agent)).stream()
                .map(Capacity.Fit::id)
                .collect(Collectors.toSet());
        boolean only = setting.inventory().agents().stream()
                        .filter(other -> other.is(Role.PUBLIC_AGENT) == host.is(Role.PUBLIC_AGENT))
                        .count()
                == 1;
        cluster.note(host, "draining");
        Optional<Duration> end = order.deadline().map(GENTLE_STOP::plus);
        cluster.tell(
                host,
                client -> client.nodes()
                        .drain(
                                agent.id(),
                                new Nodes.Drain(Optional.empty(), end, OptionalInt.empty(), false),
                                order.finishLimit()));
        long begin = setting.clock().nanoTime();
        Set<String> stopped = new TreeSet<>();
        try {
            boolean waited = awaitWork(begin);
            if (waited) {
                awaitConsent(Collections.min(List.of(CONSENT_AGAIN, order.waitLimit())));
            }
            Workloads before = waited ? cluster.ask(host, Workloads::of) : atStart;
            Workloads spared = before.ableToSpare(address, cramped, only);
            cluster.await(host, "its tasks to move", order.waitLimit().plus(end.orElse(Duration.ZERO)), () -> {
                SlipwayClient client = cluster.client();
                // Nodes of services stop at once, while their consent holds.
                boolean late = order.deadline()
                        .filter(time -> setting.clock().nanoTime() - begin >= time.toNanos())
                        .isPresent();
                stop(client, late ? before.ordinaryTasks(address) : before.tiedTasks(address), stopped);
                stopPods(client, before.tiedPodInstances(address), stopped);
                if (setting.clock().nanoTime() - begin >= NO_ROOM.toNanos()) {
                    stop(client, spared.ordinaryTasks(address), stopped);
                    stopPods(client, spared.podInstances(address), stopped);
                }
                Optional<Node> now = cluster.agent(client, host);
                return now.filter(HostPatch::isDrained).isPresent()
                        ? Optional.empty()
                        : Optional.of(now.map(HostPatch::remaining).orElse("its agent is not connected"));
            });
        } catch (RolloutException e) {
            if (turn().activates()) {
                activate();
            }
            journal.cancel(host);
            throw e;
        }
    }

    /**
     * Waits for the host's builds and jobs, which may need its nodes of services. Like the master, it leaves half of a
     * deadline to these nodes. Returns whether there were any.
     */
    private boolean awaitWork(long beginNanos) {
        AtomicBoolean waited = new AtomicBoolean();
        Duration most = order.deadline().map(time -> time.dividedBy(2)).orElse(order.finishLimit());
        cluster.await(host, "its builds and jobs", order.finishLimit().plus(order.waitLimit()), () -> {
            Optional<String> work = cluster.agent(cluster.client(), host)
                    .map(Node::awaited)
                    .or(() -> Optional.of("its agent is not connected").filter(any -> waited.get()))
                    .filter(text -> !text.isEmpty() && setting.clock().nanoTime() - beginNanos < most.toNanos());
            if (work.isPresent() && !waited.getAndSet(true)) {
                cluster.note(host, "waiting for its builds and jobs: " + work.get());
            }
            return work;
        });
        return waited.get();
    }

    private static String remaining(Node agent) {
        if (!agent.finishing().isEmpty()) {
            return agent.awaited();
        }
        return agent.drainWaits().stream().findFirst().orElse("the agent is " + agent.state())
                + " (--deadline stops tasks that find no room elsewhere)";
    }

    private static void stop(SlipwayClient client, List<String> tasks, Set<String> stopped) {
        List<String> fresh = tasks.stream().filter(id -> !stopped.contains(id)).toList();
        if (!fresh.isEmpty()) {
            client.apps().kill(fresh);
            stopped.addAll(fresh);
        }
    }

    private static void stopPods(SlipwayClient client, Map<String, String> instances, Set<String> stopped) {
        instances.forEach((instance, pod) -> {
            if (!stopped.contains(instance)) {
                client.pods().kill(pod, instance);
                stopped.add(instance);
            }
        });
    }

    private void activate() {
        String id = agent().id();
        cluster.tell(host, client -> client.nodes().activate(id));
        cluster.note(host, "activated");
    }

    private void command(Supplier<String> attempts) {
        awaitQuorum();
        if (!order.command().isEmpty()) {
            cluster.note(host, "running the command");
        }
        List<String> failure = new ArrayList<>();
        cluster.await(host, "the command", order.runLimit(), () -> {
            on(steps -> steps.run(turn().attempt(), order.command())).ifPresent(failure::add);
            return failure.isEmpty() ? Optional.of("it is still running") : Optional.empty();
        });
        String output = on(PatchSteps::output);
        setting.state().log(host.address(), "patch: output of the command:\n" + output);
        if (!failure.get(0).isEmpty()) {
            journal.put(host, turn().again(attempts.get()));
            List<String> lines = output.lines().toList();
            throw new RolloutException(failure.get(0)
                    + lines.stream()
                            .skip(Math.max(0, lines.size() - LINES_SHOWN))
                            .map(line -> "\n  " + line)
                            .collect(Collectors.joining()));
        }
    }

    private void reboot() {
        awaitQuorum();
        cluster.silence(host, order.waitLimit().plus(SETTLING));
        silenced = true;
        cluster.note(host, "rebooting");
        cluster.await(
                host,
                "the reboot",
                () -> on(PatchSteps::reboot) ? Optional.empty() : Optional.of("the host has not shut down yet"));
    }

    /** Another master may have failed during the step before. */
    private void awaitQuorum() {
        cluster.await(host, "the other masters to have a majority", () -> cluster.quorumObstacle(host));
    }

    private List<String> units() {
        List<String> units = new ArrayList<>();
        if (host.isMaster()) {
            units.add(Layout.unit("master"));
        }
        if (host.runsTasks()) {
            units.add(Layout.unit("agent"));
        }
        return units;
    }

    private <T> T on(Function<PatchSteps, T> step) {
        Duration timeout = setting.inventory().ssh().commandTimeout();
        return setting.fleet()
                .on(host, (spec, open) -> step.apply(new PatchSteps(open, timeout)))
                .orThrow();
    }
}
