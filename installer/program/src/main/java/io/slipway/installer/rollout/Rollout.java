package io.slipway.installer.rollout;

import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.fleet.Outcome;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.plan.DesiredState;
import io.slipway.installer.plan.Item;
import io.slipway.installer.plan.Layout;
import io.slipway.installer.plan.Node;
import io.slipway.installer.plan.ObservedState;
import io.slipway.installer.plan.Planner;
import io.slipway.installer.plan.Secrets;
import io.slipway.installer.plan.Step;
import io.slipway.installer.preflight.Facts;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.report.ProgressListener;
import io.slipway.installer.state.StateFolder;
import io.slipway.installer.steps.HostSteps;
import io.slipway.installer.steps.Ownership;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Brings hosts to their desired state. First it prepares everything that does not affect daemons, on all hosts in
 * parallel, and each host checks the new settings of its running daemons. Then come the masters ({@link
 * MasterRestarts}), and once they have a majority, the agents ({@link AgentRestarts}). It can be repeated after an
 * interruption. Used by one thread.
 */
public final class Rollout {

    private static final List<String> ROLES = List.of("master", "agent");

    private final Setting setting;
    private final StepRunner work;
    private final MasterLogKeys logKeys;
    private final Map<String, String> numbers = new LinkedHashMap<>();

    /**
     * What it works with.
     *
     * @param secrets of the cluster, for the reachable nodes
     * @param secured whether the cluster has TLS and a login
     * @param cluster the running cluster
     * @param stopAtFirst whether to stop at the first agent that fails
     * @param progress gets progress messages
     * @param listener gets the progress as data
     */
    public record Setting(
            Fleet fleet,
            Inventory inventory,
            StateFolder state,
            ReleaseArchive release,
            Function<List<Node>, Secrets> secrets,
            boolean secured,
            Cluster cluster,
            Clock clock,
            boolean stopAtFirst,
            Consumer<String> progress,
            ProgressListener listener) {}

    /**
     * The result.
     *
     * @param failures the reason for each host that failed
     * @param took the total time of the steps of each host
     * @param done the number of steps of each host
     */
    public record Summary(Map<HostSpec, String> failures, Map<HostSpec, Duration> took, Map<HostSpec, Integer> done) {}

    /** @param setting what it works with */
    public Rollout(Setting setting) {
        this.setting = setting;
        this.work = new StepRunner(setting);
        this.logKeys = new MasterLogKeys(setting, work);
    }

    /**
     * Queries the hosts. Hosts that are unreachable or belong to another cluster are marked as failed.
     *
     * @param hosts the hosts to deploy to
     */
    public List<Node> nodes(Collection<HostSpec> hosts) {
        Map<HostSpec, Outcome<Facts>> facts =
                setting.fleet().onAll(hosts, (spec, host) -> Facts.of(host, setting.inventory(), setting.clock()));
        List<Node> nodes = new ArrayList<>();
        facts.forEach((spec, outcome) -> {
            outcome.value().ifPresent(known -> known.numbers().forEach(numbers::putIfAbsent));
            outcome.failure().ifPresent(failure -> work.fail(spec, failure));
            outcome.value()
                    .flatMap(known -> address(spec, known)
                            .flatMap(address -> javaHome(spec, known).map(java -> new Node(spec, address, java))))
                    .ifPresent(nodes::add);
        });
        KnownAddresses.save(setting.state(), nodes);
        return nodes;
    }

    /**
     * The address by which other hosts reach this one; empty if there is none, or the host belongs to another cluster.
     */
    private Optional<String> address(HostSpec spec, Facts facts) {
        try {
            Ownership.of(setting.inventory().clusterName(), setting.state()).checkDeployment(facts.installed());
            String address = facts.address(spec);
            checkStays(spec, facts, address);
            return Optional.of(address);
        } catch (HostException e) {
            work.fail(spec, e);
            return Optional.empty();
        }
    }

    /** The log of a master is bound to the address that it was installed with. */
    private void checkStays(HostSpec spec, Facts facts, String address) {
        Optional<String> before = KnownAddresses.of(setting.state(), spec);
        if (spec.isMaster()
                && facts.one("master-installed").isPresent()
                && before.filter(known -> !known.equals(address)).isPresent()) {
            throw new HostException(
                    HostException.Kind.BROKEN,
                    "this master was installed with the address " + before.get() + ", but other hosts now reach it at "
                            + address,
                    "restore the address, or correct ip-detect; with several masters, 'slipway install replace-master'"
                            + " replaces it. A cluster that has never started can be installed again: 'slipway install"
                            + " uninstall', then deploy");
        }
    }

    private Optional<String> javaHome(HostSpec spec, Facts facts) {
        try {
            return Optional.of(
                    facts.javaHome(setting.inventory(), setting.release().id().java()));
        } catch (HostException e) {
            work.fail(spec, e);
            return Optional.empty();
        }
    }

    /** @throws RolloutException if a host that responds has no Java for the release */
    public void checkJava() {
        List<String> lacking = new ArrayList<>();
        setting.fleet()
                .onAll(setting.inventory().hosts(), (_, host) -> Facts.of(host, setting.inventory(), setting.clock()))
                .forEach((spec, outcome) -> outcome.value().ifPresent(facts -> {
                    try {
                        facts.javaHome(
                                setting.inventory(), setting.release().id().java());
                    } catch (HostException e) {
                        lacking.add("\n  " + spec.address() + ": " + e.found() + "; " + e.remedy());
                    }
                }));
        if (!lacking.isEmpty()) {
            throw new RolloutException("release " + setting.release().id().id()
                    + " cannot run on all hosts. Nothing was changed:" + String.join("", lacking));
        }
    }

    /** Plans the steps for these hosts. Hosts that cannot be checked are marked as failed. */
    public Map<Node, List<Step>> plan(List<Node> nodes) {
        Secrets secrets = setting.secrets().apply(nodes).with(logKeys.of(nodes));
        DesiredState desired = new DesiredState(
                setting.inventory(),
                withAllMasters(nodes),
                setting.release().id(),
                secrets,
                new MasterHistory(setting.state()).joined(),
                numbers);
        Map<HostSpec, Node> bySpec = new LinkedHashMap<>();
        nodes.forEach(node -> bySpec.put(node.spec(), node));
        Map<Node, List<Step>> plan = new LinkedHashMap<>();
        setting.fleet()
                .onAll(bySpec.keySet(), (spec, host) -> {
                    List<Item> items = desired.on(Objects.requireNonNull(bySpec.get(spec)));
                    ObservedState observed = work.steps(host).observe(items);
                    return Planner.steps(secrets.clusterId(), items, observed);
                })
                .forEach((spec, outcome) -> {
                    outcome.failure().ifPresent(failure -> work.fail(spec, failure));
                    outcome.value().ifPresent(steps -> plan.put(Objects.requireNonNull(bySpec.get(spec)), steps));
                });
        return plan;
    }

    /** A master that cannot be reached stays in the settings of the others, with its last known address. */
    private List<Node> withAllMasters(List<Node> reached) {
        List<Node> all = new ArrayList<>(reached);
        setting.inventory().masters().stream()
                .filter(master -> reached.stream().noneMatch(node -> node.spec().equals(master)))
                .forEach(master -> all.add(KnownAddresses.node(setting.state(), master)));
        all.sort(Comparator.comparingInt(node -> setting.inventory().hosts().indexOf(node.spec())));
        return all;
    }

    /** The reasons why hosts failed. */
    public Map<HostSpec, String> failures() {
        return work.failures();
    }

    /**
     * Lets the new release check the new settings of running daemons on each host.
     *
     * @return for each host, why a daemon would not start
     */
    public Map<HostSpec, String> refusals(Map<Node, List<Step>> plan) {
        Map<HostSpec, Node> bySpec = new LinkedHashMap<>();
        plan.forEach((node, steps) -> {
            if (ROLES.stream().anyMatch(role -> Restart.isDue(steps, role))) {
                bySpec.put(node.spec(), node);
            }
        });
        Map<HostSpec, String> refusals = new LinkedHashMap<>();
        setting.fleet()
                .onAll(bySpec.keySet(), (spec, host) -> {
                    Node node = Objects.requireNonNull(bySpec.get(spec));
                    return refusal(node, work.steps(host), Objects.requireNonNull(plan.get(node)));
                })
                .forEach((spec, outcome) -> {
                    outcome.failure().ifPresent(failure -> work.fail(spec, failure));
                    outcome.value().filter(why -> !why.isEmpty()).ifPresent(why -> refusals.put(spec, why));
                });
        return refusals;
    }

    private String refusal(Node node, HostSteps host, List<Step> steps) {
        String release = Layout.release(setting.release().id().id());
        return ROLES.stream()
                .filter(role -> Restart.isDue(steps, role))
                .flatMap(role -> host.refusal(role, settings(steps, role), release, node.javaHome()).stream())
                .collect(Collectors.joining("\n"));
    }

    private static Optional<String> settings(List<Step> steps, String role) {
        return steps.stream()
                .filter(step -> step.item().name().equals(Layout.settings(role)))
                .map(step -> ((Item.TextFile) step.item()).content())
                .findFirst();
    }

    /** Formats these errors. */
    public static String text(Map<HostSpec, String> refusals) {
        return refusals.entrySet().stream()
                        .map(entry -> "  " + entry.getKey().address() + ": "
                                + entry.getValue().replace("\n", "\n    "))
                        .collect(Collectors.joining("\n", "daemons would not start with their new settings:\n", ""))
                + "\nCorrect them in cluster.yaml.";
    }

    /**
     * Starts a new master that waits to join; other hosts are not changed.
     *
     * @param begins called right before the first change
     */
    public Node join(HostSpec fresh, Runnable begins) {
        List<Node> nodes = nodes(setting.inventory().hosts());
        work.throwIfMasterFailed("nothing was changed");
        begins.run();
        Map<Node, List<Step>> plan = plan(nodes);
        Node joining = nodes.stream()
                .filter(node -> node.spec().address().equals(fresh.address()))
                .findFirst()
                .orElseThrow();
        work.throwIfMasterFailed("no other master was changed");
        // It would take the floating address, because the others do not send to it before they are deployed.
        Map<Node, List<Step>> own = Map.of(
                joining,
                Objects.requireNonNull(plan.get(joining)).stream()
                        .filter(step -> step.item().kind() != Item.Kind.ADDRESS)
                        .toList());
        work.prepare(own);
        work.on(List.of(joining), (node, steps) -> Restart.activating(steps, "master"), own, "master started");
        work.throwIfMasterFailed("the masters of the cluster were not changed");
        return joining;
    }

    /**
     * Deploys to all hosts.
     *
     * @param begins called when nothing can refuse the deployment any more, before the first change that affects a
     * running cluster. Until then the hosts only get what their checks need: the release and certificates
     */
    public Summary deploy(Runnable begins) {
        Map<Node, List<Step>> plan = upToMasters(setting.inventory().hosts(), begins);
        new AgentRestarts(setting, work, this::plan).run(plan);
        return work.summary();
    }

    /** Deploys to the masters only, so that no agent restarts or has to be reached. */
    public void deployMasters() {
        upToMasters(setting.inventory().masters(), () -> {});
    }

    private Map<Node, List<Step>> upToMasters(List<HostSpec> hosts, Runnable begins) {
        List<Node> nodes = nodes(hosts);
        work.throwIfMasterFailed("nothing was changed");
        Map<Node, List<Step>> plan = plan(nodes);
        work.throwIfMasterFailed("nothing was changed");
        plan.forEach((node, steps) -> setting.listener().planned(node.spec().address(), steps.size()));
        if (plan.values().stream().flatMap(List::stream).anyMatch(Step::restarts)) {
            check(plan);
            begins.run();
            work.on(
                    plan.keySet(),
                    (node, steps) ->
                            steps.stream().filter(Rollout::reconfiguresHost).toList(),
                    plan,
                    "configured");
        } else {
            begins.run();
            work.prepare(plan);
        }
        work.throwIfMasterFailed("no daemon was changed");
        new MasterRestarts(setting, work, plan).run();
        return plan;
    }

    private void check(Map<Node, List<Step>> plan) {
        Map<Node, List<Step>> harmless = new LinkedHashMap<>();
        plan.forEach((node, steps) -> harmless.put(
                node, steps.stream().filter(step -> !reconfiguresHost(step)).toList()));
        work.prepare(harmless);
        work.throwIfMasterFailed("no daemon was changed");
        Map<HostSpec, String> refusals = refusals(plan);
        if (!refusals.isEmpty()) {
            throw new RolloutException("no daemon was changed, because " + text(refusals));
        }
        work.throwIfMasterFailed("no daemon was changed");
    }

    /** Whether a step has an effect although it belongs to no restart. */
    private static boolean reconfiguresHost(Step step) {
        Item item = step.item();
        return !item.activates()
                && (item.kind() == Item.Kind.ENGINE
                        || item.kind() == Item.Kind.RESOLVER
                        || item.kind() == Item.Kind.ADDRESS
                        || item.name().equals(Layout.PROXY));
    }

    /**
     * The checks and the backup for a cluster that runs another release.
     *
     * @param repairs whether to go on if no master responds
     */
    public ReleaseChange releaseChange(boolean repairs) {
        return new ReleaseChange(setting, repairs);
    }

    Setting setting() {
        return setting;
    }

    StepRunner work() {
        return work;
    }
}
