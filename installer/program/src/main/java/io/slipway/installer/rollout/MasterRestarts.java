package io.slipway.installer.rollout;

import io.slipway.client.ClientException;
import io.slipway.client.Master;
import io.slipway.installer.host.HostException;
import io.slipway.installer.plan.Layout;
import io.slipway.installer.plan.Node;
import io.slipway.installer.plan.Step;
import io.slipway.settings.MasterKeys;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/**
 * Starts and restarts masters. Stopped ones are started in parallel. Running ones are restarted one after the other,
 * the leader last, and only while the others have a majority without them. It stops at the first failure.
 */
final class MasterRestarts {
    private static final Duration QUORUM_LIMIT = Duration.ofMinutes(2);
    private static final Duration REPORT_PERIOD = Duration.ofSeconds(10);

    /** Longer than any election: if there is no leader after this time, there is no majority to lose. */
    private static final Duration ELECTION_LIMIT = Duration.ofSeconds(15);

    /** A master that has not responded to the leader for this time counts as down. */
    private static final long SILENCE_MAX_MS = 5_000;

    private final Rollout.Setting setting;
    private final StepRunner work;
    private final Map<Node, List<Step>> plan;
    private final List<Node> masters;

    MasterRestarts(Rollout.Setting setting, StepRunner work, Map<Node, List<Step>> plan) {
        this.setting = setting;
        this.work = work;
        this.plan = plan;
        this.masters =
                plan.keySet().stream().filter(node -> node.spec().isMaster()).toList();
    }

    /** @throws RolloutException if a master fails, or there is no majority */
    void run() {
        List<Node> running = masters.stream()
                .filter(node -> Restart.isDue(Objects.requireNonNull(plan.get(node)), "master"))
                .toList();
        StepRunner.Choice chosen = (node, steps) -> Restart.activating(steps, "master");
        work.on(masters.stream().filter(node -> !running.contains(node)).toList(), chosen, plan, "master started");
        work.throwIfMasterFailed("other masters may have been started");
        Restart restart = new Restart(setting, work, "master", plan);
        for (Node master : leaderLast(running)) {
            awaitOthers(master);
            restart.of(
                    master,
                    chosen,
                    () -> await(List.of(master), "master " + master.address() + " to catch up", () -> lagging(master)));
            work.throwIfMasterFailed("the masters before it are up to date, the others were not changed");
        }
        await(
                masters.stream().filter(this::isStarted).toList(),
                "a majority of the masters",
                () -> masters.stream()
                        .map(setting.cluster()::missing)
                        .flatMap(Optional::stream)
                        .findFirst());
        setting.progress().accept("masters: all running");
    }

    private boolean isStarted(Node master) {
        return Objects.requireNonNull(plan.get(master)).stream()
                .anyMatch(step -> step.item().name().equals(Layout.unit("master")));
    }

    /** Reports what it waits for, and gives up as soon as one of the {@code started} masters has ended. */
    private void await(List<Node> started, String what, Supplier<Optional<String>> missing) {
        AtomicLong reported = new AtomicLong(setting.clock().nanoTime());
        Poller.until(setting.clock(), QUORUM_LIMIT, what, () -> {
            Optional<String> now = Poller.poll(missing);
            started.forEach(this::checkRunning);
            if (now.isPresent() && setting.clock().nanoTime() - reported.get() > REPORT_PERIOD.toNanos()) {
                reported.set(setting.clock().nanoTime());
                setting.progress().accept("waiting for " + what + ": " + now.get());
            }
            return now;
        });
    }

    private void checkRunning(Node master) {
        Optional<String> exit = setting.fleet()
                .on(master.spec(), (spec, host) -> work.steps(host).exit("master"))
                .orThrow();
        if (exit.isPresent()) {
            throw new RolloutException("on " + master.address() + ", " + exit.get());
        }
    }

    private Optional<String> lagging(Node master) {
        Optional<String> missing = setting.cluster().missing(master);
        if (missing.isPresent()) {
            return missing;
        }
        return setting.cluster().at(master).masters().list().stream()
                .filter(one -> one.id().equals(master.memberId()))
                .filter(one -> one.lag().orElse(0L) > 0 || one.role().equals("candidate"))
                .map(one -> master.address() + " is " + one.lag().orElse(0L) + " entries behind")
                .findFirst();
    }

    /** Followers first: when the leader stops, it hands over to one that is up to date. */
    private List<Node> leaderLast(List<Node> running) {
        Optional<String> leader = members().stream()
                .filter(one -> one.role().equals("leader"))
                .map(Master::id)
                .findFirst();
        return running.stream()
                .sorted(Comparator.comparing(node -> leader.equals(Optional.of(node.memberId()))))
                .toList();
    }

    /**
     * Waits until the cluster has a majority without this master. A cluster without a leader has no majority to lose.
     */
    private void awaitOthers(Node master) {
        if (masters.size() == 1) {
            return;
        }
        long begin = setting.clock().nanoTime();
        await(
                List.of(),
                "the other masters to have a majority without " + master.address() + ", which was not changed",
                () -> {
                    List<Master> members = members();
                    return members.isEmpty()
                                    && setting.clock().nanoTime() - begin
                                            > electionLimit().toNanos()
                            ? Optional.empty()
                            : needed(members, master.memberId());
                });
    }

    private Duration electionLimit() {
        return Optional.ofNullable(setting.inventory().masterSettings().get(MasterKeys.ELECTION_TIMEOUT.key()))
                .map(text -> MasterKeys.ELECTION_TIMEOUT.reader().apply(text).multipliedBy(10))
                .orElse(ELECTION_LIMIT);
    }

    /** Why a master is needed for the majority; empty if it is not. */
    static Optional<String> needed(List<Master> members, String id) {
        if (members.isEmpty()) {
            return Optional.of("there is no leader");
        }
        List<String> silent = members.stream()
                .filter(one -> !one.id().equals(id) && !isResponding(one))
                .map(Master::id)
                .toList();
        long there = members.stream()
                .filter(one -> !one.id().equals(id) && isResponding(one))
                .count();
        return there * 2 > members.size()
                ? Optional.empty()
                : Optional.of(silent.size() + " of " + members.size() + " masters do not respond: "
                        + String.join(", ", silent));
    }

    private static boolean isResponding(Master one) {
        return one.role().equals("leader") || one.silentMs().orElse(Long.MAX_VALUE) < SILENCE_MAX_MS;
    }

    /** The members as the leader sees them; empty if there is no leader or no master responds. */
    private List<Master> members() {
        List<String> why = new ArrayList<>();
        for (Node one : masters) {
            try {
                List<Master> members = setting.cluster().at(one).masters().list();
                if (members.stream().anyMatch(member -> member.role().equals("leader"))) {
                    return members;
                }
                why.add(one.address() + " knows no leader");
            } catch (HostException | ClientException e) {
                why.add(one.address() + ": " + e.getMessage());
            }
        }
        setting.state().journal("cannot determine the leader: " + String.join("; ", why));
        return List.of();
    }
}
