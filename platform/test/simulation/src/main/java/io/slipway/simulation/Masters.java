package io.slipway.simulation;

import io.slipway.marathonapi.PathId;
import io.slipway.replication.LogChannel;
import io.slipway.runtime.testing.ClockError;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.scheduler.snapshot.Snapshot;
import io.slipway.simulation.log.CrashPoints;
import io.slipway.simulation.log.Flaw;
import io.slipway.simulation.log.LogChecker;
import io.slipway.simulation.log.LogGroup;
import io.slipway.simulation.log.PeerNetwork;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** All masters of a cluster with their log and network, and a user who sends changes to the leader. */
public final class Masters {
    private static final int MAX_TRIES = 150;
    private static final Duration RESTART_DELAY = Duration.ofSeconds(2);
    /** Changes of apps are longer and need several appends, so that crashes can happen in between. */
    private static final int SHORT_APPEND_BYTES = 600;

    private final World world;
    private final List<MasterNode> nodes = new ArrayList<>();
    private LogGroup group;
    private final long[] flushMs;
    private final List<String> acknowledged = new ArrayList<>();
    private final KillBudget killBudget = new KillBudget();
    private int created;
    private int target;
    private @Nullable CompletableFuture<?> scaling;
    private long retryAtNanos;
    private long checkedTerm = -1;
    private @Nullable Progress progress;

    /**
     * The configuration of the masters.
     *
     * @param number 1, 3 or 5
     * @param clocksOff whether their clocks differ by up to an hour, and run up to 5 % too fast or too slow
     * @param flaw the injected bug of their log
     */
    public record Plan(int number, boolean clocksOff, Flaw flaw) {
        public static Plan of(int number) {
            return new Plan(number, true, Flaw.NONE);
        }
    }

    Masters(World world, Plan plan) {
        this.world = world;
        Faults faults = world.faults();
        PeerNetwork mail = new PeerNetwork(world.time(), faults::delay, faults::loses, faults::repeats);
        this.flushMs = new long[plan.number];
        this.group = new LogGroup(
                plan.number,
                mail,
                faults.random(),
                new LogGroup.Settings(
                        member -> Duration.ofMillis(1 + faults.below(10) + flushMs[member]),
                        59, // a prime, so that snapshots do not always coincide with the same step of a periodic change
                        plan.flaw == Flaw.NONE ? SHORT_APPEND_BYTES : LogChannel.MAX_APPEND_BYTES,
                        plan.flaw,
                        this::failed));
        for (int i = 0; i < plan.number; i++) {
            ClockError watch = plan.clocksOff
                    ? new ClockError(faults.between(-3_600_000, 3_600_000), 0.95 + faults.below(101) / 1000.0)
                    : ClockError.EXACT;
            nodes.add(new MasterNode(i, world, group, watch));
        }
        world.history().checkKills(killBudget);
    }

    void start() {
        nodes.forEach(MasterNode::start);
    }

    /** The process of a member with a failed log exits, and its supervisor restarts it. */
    private void failed(int member) {
        MasterNode node = nodes.get(member);
        SimulatedTime.Event unused = world.time().after(Duration.ofMillis(1), node::crash);
        node.startAfter(RESTART_DELAY);
    }

    public List<MasterNode> nodes() {
        return nodes;
    }

    public LogGroup group() {
        return group;
    }

    public LogChecker checker() {
        return group.checker();
    }

    /** The leader of the newest term; null if there is none. */
    public @Nullable MasterNode leader() {
        int newest = checker().newestLeader();
        return newest >= 0 && nodes.get(newest).leads() ? nodes.get(newest) : null;
    }

    /** A random running follower; null if there is none. */
    public @Nullable MasterNode follower() {
        List<MasterNode> followers =
                nodes.stream().filter(node -> node.isUp() && !node.leads()).toList();
        return followers.isEmpty() ? null : followers.get(world.faults().below(followers.size()));
    }

    /** Slows the disk of a member down by this time per flush. */
    public void slowDisk(int member, long milliseconds) {
        flushMs[member] = milliseconds;
    }

    /** Cuts the network between {@code node} and the others in the given directions. */
    public void cut(MasterNode node, boolean in, boolean out) {
        for (MasterNode other : nodes) {
            if (other != node && out) {
                group.peerNetwork().cut(node.number(), other.number());
            }
            if (other != node && in) {
                group.peerNetwork().cut(other.number(), node.number());
            }
        }
    }

    /** Repairs network and disks, and starts all masters that are down. */
    public void repair() {
        group.peerNetwork().repair();
        group.setCrashPoints(CrashPoints.NONE);
        for (int i = 0; i < flushMs.length; i++) {
            flushMs[i] = 0;
        }
        nodes.forEach(MasterNode::start);
    }

    /** A user scales {@code /app} at the leader. Does nothing without a leader. */
    public void scale(int instances) {
        MasterNode leader = leader();
        if (leader == null) {
            return;
        }
        killBudget.allow("/app", Math.max(0, Math.max(target, highest()) - instances));
        target = instances;
        scaling = leader.put(
                "/app",
                "{\"cmd\":\"sleep 1000\",\"cpus\":1,\"mem\":64,\"instances\":" + instances
                        + ",\"backoffSeconds\":1,\"maxLaunchDelaySeconds\":30}");
    }

    /** Scales {@code /app} and retries until the change is acknowledged. */
    public void scaleReliably(int instances) {
        scaling = null;
        world.until(
                "scaling to " + instances + " instances is acknowledged",
                () -> {
                    CompletableFuture<?> asked = scaling;
                    if (asked == null
                            || asked.isCompletedExceptionally()
                            || world.time().nanoTime() > retryAtNanos) {
                        retryAtNanos = world.time().nanoTime() + 60_000_000_000L;
                        scale(instances);
                        return false;
                    }
                    return asked.isDone();
                },
                Duration.ofMinutes(10));
    }

    /** Repeats a request to the leader until it is acknowledged, and returns the answer. */
    <T> T reliably(Function<MasterNode, CompletableFuture<T>> request) {
        CompletableFuture<T> answer = new CompletableFuture<>();
        for (int tries = 0; tries < MAX_TRIES; tries++) {
            MasterNode leader = leader();
            answer = leader == null ? answer : request.apply(leader);
            world.pass(Duration.ofMillis(100L * (tries + 1)));
            if (answer.isDone() && !answer.isCompletedExceptionally()) {
                return answer.join();
            }
        }
        throw new AssertionError("no leader has acknowledged a request: " + answer);
    }

    /** All machines lose power at the same time and restart after a delay. */
    public void losePower() {
        nodes.forEach(MasterNode::crash);
        nodes.forEach(node -> node.startAfter(world.faults().between(10, 30_000)));
    }

    /** All machines lose power. New ones with this log take their place, and are not started yet. */
    void replaceAll(LogGroup restored) {
        nodes.forEach(MasterNode::crash);
        group = restored;
        nodes.replaceAll(old -> new MasterNode(old.number(), world, restored, ClockError.EXACT));
    }

    /** All machines lose power the next time a member reaches {@code place}. */
    public void losePowerAt(CrashPoints.Place place) {
        group.setCrashPoints((member, reached) -> {
            if (reached == place) {
                group.setCrashPoints(CrashPoints.NONE);
                losePower();
            }
        });
    }

    /** The highest number of running instances of {@code /app} in any scheduler's state. */
    private int highest() {
        int most = 0;
        for (MasterNode node : nodes) {
            most = node.isUp() ? Math.max(most, running(node).size()) : most;
        }
        return most;
    }

    /** A user creates a further app without instances at the leader. It must never be lost once acknowledged. */
    public void create() {
        MasterNode leader = leader();
        if (leader != null) {
            String app = "/kept/" + created++;
            var unused = leader.put(app, "{\"cmd\":\"sleep 1000\",\"instances\":0}")
                    .whenComplete((done, failure) -> {
                        if (failure == null) {
                            acknowledged.add(app);
                        }
                    });
        }
    }

    /** The number of acknowledged creations. */
    public int acknowledged() {
        return acknowledged.size();
    }

    /** The tasks of {@code /app} that run according to the leader. */
    public Set<String> running() {
        MasterNode leader = leader();
        return leader == null ? Set.of() : progress(leader).running();
    }

    /** What scenarios ask after each event. Few events change the scheduler's snapshot. */
    private record Progress(Snapshot snapshot, Set<String> running, boolean idle) {}

    @SuppressWarnings("ReferenceEquality") // comparing the content would cost more than it saves
    private Progress progress(MasterNode node) {
        Snapshot snapshot = node.apps();
        if (progress == null || progress.snapshot() != snapshot) {
            Set<String> running = Collections.unmodifiableSet(running(node));
            progress = new Progress(snapshot, running, snapshot.deployments().isEmpty());
        }
        return progress;
    }

    private static Set<String> running(MasterNode node) {
        return node.apps().tasks(PathId.absolute("/app")).stream()
                .filter(task -> task.state().equals("TASK_RUNNING"))
                .map(task -> task.id())
                .collect(Collectors.toSet());
    }

    /** Whether there is a leader and no deployment. */
    public boolean isIdle() {
        MasterNode leader = leader();
        return leader != null && progress(leader).idle();
    }

    /** An agent's tasks were considered lost: others may replace them. */
    void agentLost(SimulatedAgent agent) {
        agent.alive().forEach(killBudget::allowOneLike);
    }

    KillBudget killBudget() {
        return killBudget;
    }

    /**
     * Checks that the leader has all acknowledged apps at the start of its term, and then the last one.
     *
     * @param apps whether to check apps, too, which is slow with many tasks
     */
    void check(boolean apps) {
        String violation = checker().violation();
        if (violation != null) {
            throw new AssertionError(violation);
        }
        MasterNode leader = leader();
        if (!apps || leader == null || acknowledged.isEmpty() || !leader.schedulerLeads()) {
            return;
        }
        Snapshot shown = leader.apps();
        boolean all = checkedTerm != checker().newestTerm();
        checkedTerm = checker().newestTerm();
        for (String app : all ? acknowledged : acknowledged.subList(acknowledged.size() - 1, acknowledged.size())) {
            if (!shown.root().app(PathId.absolute(app)).isPresent()) {
                throw new AssertionError(app + " was acknowledged, but " + leader + " does not have it");
            }
        }
    }
}
