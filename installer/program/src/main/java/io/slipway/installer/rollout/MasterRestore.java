package io.slipway.installer.rollout;

import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.plan.Layout;
import io.slipway.installer.plan.Node;
import io.slipway.installer.plan.Step;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.steps.RestoreSteps;
import io.slipway.runtime.files.Sha256;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Rebuilds all masters from a backup. What is left of the old ones is set aside. The first master starts alone with the
 * backup, the agents return to it, and when it has adopted their tasks, the other masters join. Once the first master
 * has the backup, a repeated run continues with its log; before, it begins again. Used by one thread.
 */
public final class MasterRestore {
    /** The installer's file with the token of an unfinished restore: its time, and the digest of its backup. */
    public static final String PENDING = "restore";

    private static final Duration START_LIMIT = Duration.ofMinutes(5);

    /** Longer than the master waits for an agent. */
    private static final Duration ADOPTION_LIMIT = Duration.ofMinutes(7);

    private final MasterReplacement.Setting cluster;
    private final Rollout rollout;
    private final Order order;
    private final HostSpec first;
    private final List<HostSpec> others;
    private final List<HostSpec> former;
    private final Map<HostSpec, RestoreSteps.Remains> remains;
    private final LostAgents lostAgents;
    private final String digest;

    /**
     * What to restore.
     *
     * @param backup a plain one
     * @param masters those of the last deployment
     * @param allAgents whether the inventory is known to have the agents that joined after the backup
     * @param replacedAgents those that the operator has taken out of the inventory
     * @param epoch the highest in the backup location
     * @param schedule how the backup was reached
     */
    public record Order(
            byte[] backup,
            Set<String> masters,
            boolean allAgents,
            boolean runMissedJobs,
            List<HostSpec> replacedAgents,
            long epoch,
            RestoredSchedule schedule) {}

    /** Looks at the old and the new masters' hosts. */
    public MasterRestore(MasterReplacement.Setting cluster, Rollout rollout, Order order) {
        this.cluster = cluster;
        this.rollout = rollout;
        this.order = order;
        this.lostAgents = new LostAgents(cluster, order.replacedAgents());
        this.digest = Sha256.of(order.backup()).substring(0, 12);
        List<HostSpec> masters = cluster.inventory().masters();
        this.first = masters.get(0);
        this.others = masters.subList(1, masters.size());
        this.former = order.masters().stream()
                .filter(name ->
                        masters.stream().noneMatch(host -> host.address().equals(name)))
                .map(name -> cluster.inventory().hosts().stream()
                        .filter(host -> host.address().equals(name))
                        .findFirst()
                        .orElseGet(() -> HostSpec.of(name, Role.MASTER)))
                .toList();
        this.remains = new LostState(cluster)
                .survey(Stream.concat(masters.stream(), former.stream()).toList());
    }

    /** Whether a restore has begun and not ended. */
    public static boolean isPending(StateFolder state) {
        return !state.read(PENDING).orElse("").isEmpty();
    }

    /** Ends the restore: other commands work again. */
    public void end() {
        cluster.state().write(PENDING, "");
    }

    private boolean continues() {
        RestoreSteps.Remains there = remains.get(first);
        return there != null
                && there.hasLog()
                && there.token().endsWith(digest)
                && cluster.state().read(PENDING).equals(Optional.of(there.token()));
    }

    private List<HostSpec> ours(Predicate<RestoreSteps.Remains> wanted) {
        return remains.entrySet().stream()
                .filter(host -> cluster.state()
                                .clusterId()
                                .equals(Optional.of(host.getValue().cluster()))
                        && wanted.test(host.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private List<HostSpec> unreached() {
        return former.stream().filter(host -> !remains.containsKey(host)).toList();
    }

    /**
     * Changes nothing.
     *
     * @param force whether to restore although the masters might come back with their own state
     * @throws RolloutException if the cluster is alive, or could be
     */
    public void check(boolean force) {
        for (HostSpec master : cluster.inventory().masters()) {
            remains.computeIfAbsent(master, host -> on(host, RestoreSteps::survey)); // tells why it cannot be reached
        }
        lostAgents.check();
        if (continues()) {
            return;
        }
        List<HostSpec> withState = new ArrayList<>(ours(RestoreSteps.Remains::hasLog));
        for (HostSpec host : ours(RestoreSteps.Remains::active)) {
            if (new LostState(cluster).hasAnotherLog(host)) {
                withState.remove(host);
            } else if (cluster.cluster()
                    .missing(KnownAddresses.node(cluster.state(), host))
                    .isEmpty()) {
                throw new RolloutException(
                        "the cluster is alive: master " + host.address() + " knows a leader. No host was changed."
                                + " Replace single masters with 'slipway install replace-master'. To return to the "
                                + "backup on purpose,"
                                + " run 'systemctl stop slipway-master' on all masters, and use --force.");
            }
        }
        if (!force) {
            checkLost(withState);
        }
    }

    private void checkLost(List<HostSpec> withState) {
        if (withState.size() * 2 > order.masters().size() && !isPending(cluster.state())) {
            throw new RolloutException(
                    "most masters still have their state, which is newer than the backup: " + names(withState)
                            + ". No host was changed. Start them with 'slipway install deploy', or set it aside"
                            + " with --force.");
        }
        int port = cluster.inventory().ports().log();
        for (HostSpec host : unreached()) {
            if (on(
                    first,
                    steps -> steps.reaches(
                            KnownAddresses.node(cluster.state(), host).address(), port))) {
                throw new RolloutException("the cluster may be alive: the old master " + host.address()
                        + " cannot be reached by SSH, but listens at port " + port
                        + ". No host was changed. Switch it off, or use --force if that is another program.");
            }
        }
    }

    private static String names(List<HostSpec> hosts) {
        return hosts.stream().map(HostSpec::address).collect(Collectors.joining(", "));
    }

    /**
     * Returns when all masters have the state.
     *
     * @param begins called when the old masters are stopped, to save the new ones
     * @return what the operator should know, in sentences
     */
    public List<String> run(Runnable begins) {
        lostAgents.remember();
        List<Node> nodes = rollout.nodes(cluster.inventory().hosts());
        StepRunner work = rollout.work();
        work.throwIfMasterFailed("nothing was changed");
        Node leader = nodes.stream()
                .filter(node -> node.spec().equals(first))
                .findFirst()
                .orElseThrow();
        List<String> notes = new ArrayList<>();
        boolean fresh = !continues();
        if (fresh) {
            setAside(notes);
        }
        new MasterHistory(cluster.state()).restored(others);
        begins.run();
        Map<Node, List<Step>> plan = rollout.plan(nodes);
        work.prepare(plan);
        work.throwIfMasterFailed("no daemon was started");
        if (fresh) {
            write(leader, plan, options(agents(nodes)));
        }
        work.on(List.of(leader), (node, steps) -> Restart.activating(steps, "master"), plan, "master started");
        if (!fresh) { // those that had joined are needed for a majority
            work.on(
                    nodes.stream().filter(node -> others.contains(node.spec())).toList(),
                    (node, steps) -> Restart.activating(steps, "master"),
                    plan,
                    "master started");
        }
        work.throwIfMasterFailed("no agent was restarted");
        awaitLeader(leader);
        notes.addAll(lostAgents.markGone(first));
        notes.addAll(order.schedule().update(cluster.cluster().at(first).backups()));
        if (!unreached().isEmpty()) {
            notes.add("Old masters that were not reached are fenced if they start again: " + names(unreached()) + ".");
        }
        cluster.progress().accept("masters: " + leader.address() + " has the backup, and waits for the agents");
        new AgentRestarts(rollout.setting(), work, rollout::plan).runTogether(rollout.plan(nodes));
        if (!agents(nodes).isEmpty()) {
            notes.addAll(awaitAdoption());
        }
        new MasterGrowth(cluster, others).run(rollout);
        return notes;
    }

    private List<String> agents(List<Node> nodes) {
        return nodes.stream()
                .filter(node -> node.spec().runsTasks() && !rollout.work().hasFailed(node))
                .map(Node::address)
                .toList();
    }

    private List<String> options(List<String> agents) {
        List<String> options = new ArrayList<>();
        if ((order.allAgents() || lostAgents.areAll()) && !agents.isEmpty()) {
            options.add("--agents=" + String.join(",", agents));
        }
        long epoch = Math.max(order.epoch(), lostAgents.epoch());
        if (epoch > 0) {
            options.add("--after-epoch=" + epoch);
        }
        if (order.runMissedJobs()) {
            options.add("--run-missed-jobs");
        }
        return options;
    }

    private void setAside(List<String> notes) {
        String token = "restore-" + cluster.clock().now().toEpochMilli() + "-" + digest;
        cluster.state().write(PENDING, token);
        cluster.state().write(MasterReplacement.EMPTIED, "");
        cluster.state().journal("began " + token);
        for (HostSpec host : ours(any -> true)) {
            on(host, steps -> {
                steps.setAside(token);
                return true;
            });
        }
        ours(RestoreSteps.Remains::hasLog)
                .forEach(host -> notes.add("The old log of " + host.address() + " is kept there in " + Layout.LIB
                        + "/master/before-" + token + "."));
        unreached().forEach(host -> new MasterHistory(cluster.state()).addFormer(host, true));
    }

    private void write(Node leader, Map<Node, List<Step>> plan, List<String> options) {
        rollout.work()
                .on(
                        List.of(leader),
                        (node, steps) -> steps.stream()
                                .filter(step -> Set.of(Layout.settings("master"), Layout.unitFile("master"))
                                        .contains(step.item().name()))
                                .toList(),
                        plan,
                        "configured");
        rollout.work().throwIfMasterFailed("no daemon was started");
        String release = Layout.release(rollout.setting().release().id().id());
        on(first, steps -> {
            steps.restore(
                    order.backup(), cluster.state().read(PENDING).orElseThrow(), release, leader.javaHome(), options);
            return true;
        });
    }

    private void awaitLeader(Node leader) {
        Poller.until(cluster.clock(), START_LIMIT, "the restored master to lead", () -> {
            cluster.fleet()
                    .on(first, (spec, host) -> rollout.work().steps(host).exit("master"))
                    .orThrow()
                    .ifPresent(exit -> {
                        throw new RolloutException("on " + leader.address() + ", " + exit);
                    });
            return cluster.cluster().missing(leader);
        });
    }

    private List<String> awaitAdoption() {
        cluster.progress()
                .accept("masters: adopting the running tasks; this takes up to 5 minutes if an agent is missing");
        List<String> report = new ArrayList<>();
        Poller.until(cluster.clock(), ADOPTION_LIMIT, "the master to adopt the running tasks", () -> {
            report.addAll(on(first, RestoreSteps::report));
            return report.isEmpty() ? Optional.of("it still waits for agents") : Optional.empty();
        });
        return report;
    }

    private <T> T on(HostSpec where, Function<RestoreSteps, T> action) {
        try {
            return cluster.fleet()
                    .on(
                            where,
                            (spec, host) -> action.apply(new RestoreSteps(
                                    host, cluster.inventory().ssh().commandTimeout())))
                    .orThrow();
        } catch (HostException e) {
            throw new HostException(
                    e.kind(),
                    where.address() + ": " + e.found(),
                    e.remedy()
                            + (e.kind() == HostException.Kind.UNREACHABLE ? "; name other hosts with --masters" : ""));
        }
    }
}
