package io.slipway.topology.network.agent;

import io.slipway.json.JsonException;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.agent.TaskNetworks;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.text.ShortNames;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.topology.network.kernel.Devices;
import io.slipway.topology.network.kernel.Resident;
import io.slipway.topology.network.kernel.Ruleset;
import io.slipway.topology.network.kernel.Site;
import io.slipway.topology.network.plan.Audience;
import io.slipway.topology.network.plan.NetworkPlan;
import io.slipway.topology.network.plan.NodeReport;
import io.slipway.topology.network.plan.Party;
import io.slipway.topology.network.plan.Peer;
import io.slipway.topology.network.plan.TeamMode;
import io.slipway.topology.network.plan.Tenant;
import io.slipway.vips.nft.Programs;
import io.slipway.vips.table.VipTable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.NetworkInterface;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The container network on one agent. It leaves the machine alone until a plan names this agent, and leaves all in
 * place when it is closed, because tasks keep running. Thread-safe; one worker changes the kernel.
 */
public final class AgentNetwork implements TaskNetworks, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(AgentNetwork.class);
    private static final long VERIFY_SECONDS = 3;
    private static final Duration ADMISSION_LIMIT = Duration.ofSeconds(30);
    private static final Duration REPAIR_SHOWN = Duration.ofMinutes(10);
    /** A transaction fails if the cgroup of a task ends while nft reads it. */
    private static final Retry APPLY = Retry.every(Duration.ZERO).attempts(3);

    private static final UnitHealth.Unit UNIT = new UnitHealth.Unit(
            "slipway-network", "Slipway Container Network", "Connects containers across nodes, and closes teams");

    private final String host;
    private final Path file;
    private final Clock clock;
    private final EventLog events;
    private final Machine machine;
    private final Kernel kernel;
    private final TaskCgroups cgroups;
    private final Residents residents;
    private final Refusals refusals = new Refusals();
    private final Set<Admission> waiting = ConcurrentHashMap.newKeySet();
    private final AtomicBoolean started = new AtomicBoolean();
    private final AtomicBoolean due = new AtomicBoolean();
    private final ScheduledExecutorService worker = new ScheduledThreadPoolExecutor(
            1, Daemons.named("container-network"), new ThreadPoolExecutor.DiscardPolicy());

    private volatile Supplier<Optional<VipTable>> vips = Optional::empty;
    private volatile NetworkPlan.Page wanted;
    private volatile boolean recovered;
    private volatile String applied = "";
    private volatile String failure = "";
    private volatile String failedVersion = "";
    private volatile Instant lastWorked;
    private volatile List<String> unfiltered = List.of();
    private volatile Optional<Problem> repair = Optional.empty();

    /** Owned by the worker. */
    private Optional<NetworkPlan> saved;

    private record Admission(ContainerId id, Tenant tenant, Instant deadline, CompletableFuture<Void> done) {}

    /** Reads the plan of its last run from the home, and applies it once the tasks are {@link #recovered}. */
    public AgentNetwork(String host, Path home, Programs programs, Clock clock, EventLog events) {
        this.host = host;
        this.file = home.resolve("network.json");
        this.clock = clock;
        this.events = events;
        this.machine = new Machine(programs, home.resolve("network.key"));
        this.cgroups = new TaskCgroups(programs);
        this.residents = new Residents(clock.now().hashCode());
        this.saved = read(file);
        this.wanted = new NetworkPlan.Page("", saved);
        this.lastWorked = clock.now();
        this.kernel = new Kernel(machine, this::refused, this::repaired);
    }

    private static Optional<NetworkPlan> read(Path file) {
        try {
            return Files.exists(file)
                    ? Optional.of(NetworkPlan.JSON.read(Files.readAllBytes(file), NetworkPlan.class))
                    : Optional.empty();
        } catch (IOException | JsonException e) {
            LOG.warn("cannot read {}: {}; the network stays as it is until a leader answers", file, e.getMessage());
            return Optional.empty();
        }
    }

    /** Applies a plan soon. */
    public void offer(NetworkPlan plan, String version) {
        wanted = new NetworkPlan.Page(version, Optional.of(plan));
        applySoon();
    }

    NetworkPlan plan() {
        return wanted.plan().orElse(NetworkPlan.OFF);
    }

    /** Returns the version of the plan that is in effect. */
    public String version() {
        return applied;
    }

    @Override
    public CompletableFuture<Void> admit(ContainerId id, TaskInfo task, String namespace) {
        boolean restart = residents.all().stream().anyMatch(known -> known.id().equals(id));
        Tenant tenant = residents.expect(id, task, namespace);
        boolean joins = TaskNetworks.replaces(tenant.network());
        boolean waits = wanted.plan()
                .map(NetworkPlan::settings)
                .map(settings -> (joins && settings.containers())
                        || settings.teams() != TeamMode.OPEN
                        || settings.ports().mode() == TeamMode.CLOSED)
                .orElse(!restart && (joins || tenant.uid() > 0));
        if (!waits) {
            return CompletableFuture.completedFuture(null);
        }
        Admission admission = new Admission(id, tenant, clock.now().plus(ADMISSION_LIMIT), new CompletableFuture<>());
        waiting.add(admission);
        applySoon();
        return admission.done();
    }

    @Override
    public void running(ContainerId id, TaskInfo task, String namespace, String address, long pid) {
        residents.running(id, task, namespace, address, pid);
        started.compareAndSet(false, !address.isEmpty());
        applySoon();
    }

    @Override
    public void recovered() {
        recovered = true;
        Future<?> _ = worker.scheduleWithFixedDelay(() -> apply(true), 0, VERIFY_SECONDS, TimeUnit.SECONDS);
    }

    @Override
    public void ended(ContainerId id) {
        residents.remove(id);
        applySoon();
    }

    @Override
    public Optional<Lease> lease(ContainerId id) {
        NetworkPlan plan = plan();
        String address = residents.address(id);
        return plan.peer(host)
                .filter(self -> self.subnet().contains(address))
                .map(self -> new Lease(
                        address, self.subnet().toString(), plan.settings().innerMtu()));
    }

    /** Makes {@link #guards} cover the virtual IPs whose addresses apps have chosen. */
    public void guardAlso(Supplier<Optional<VipTable>> table) {
        vips = table;
    }

    @Override
    public boolean guards(InetSocketAddress place) {
        NetworkPlan plan = plan();
        InetAddress address = place.getAddress();
        if (plan.settings().teams() != TeamMode.CLOSED || address == null) {
            return plan.settings().teams() == TeamMode.CLOSED;
        }
        String ip = address.getHostAddress();
        boolean node = isLocal(address)
                || plan.peers().stream().anyMatch(peer -> peer.address().equals(ip));
        return (node && !plan.controlPorts().contains(place.getPort()))
                || ip.matches("11\\..*|127\\.[1-9].*")
                || vips.get().stream()
                        .flatMap(table -> table.vips().values().stream())
                        .anyMatch(vip -> vip.address().equals(ip))
                || plan.settings().range().contains(ip)
                || residents.all().stream().anyMatch(task -> task.address().equals(ip));
    }

    private static boolean isLocal(InetAddress address) {
        try {
            return address.isLoopbackAddress()
                    || address.isAnyLocalAddress()
                    || NetworkInterface.getByInetAddress(address) != null;
        } catch (IOException e) {
            return true;
        }
    }

    /** Returns the group whose short names the local container with this address uses. */
    public Optional<String> groupAt(InetAddress client) {
        String address = client.getHostAddress();
        return residents.all().stream()
                .filter(known -> known.address().equals(address))
                .findFirst()
                .map(known -> known.task()
                        .command()
                        .environment()
                        .getOrDefault(
                                "SLIPWAY_GROUP",
                                ShortNames.groupOf(known.tenant().path())));
    }

    @Override
    public Optional<String> fault() {
        return Optional.of(failure)
                .filter(why -> !why.isEmpty()
                        && plan().settings().containers()
                        && lastWorked.plus(ADMISSION_LIMIT).isBefore(clock.now()))
                .map(why -> "the container network does not work: " + why);
    }

    private void applySoon() {
        if (recovered && due.compareAndSet(false, true)) {
            worker.execute(() -> {
                due.set(false);
                apply(false);
            });
        }
    }

    private void apply(boolean verify) {
        List<Admission> admissions = List.copyOf(waiting);
        NetworkPlan.Page page = wanted;
        String before = failure;
        try {
            apply(
                    page.plan().orElseThrow(() -> new IOException("no leader has sent its plan yet")),
                    admissions,
                    verify);
            applied = page.version();
            failure = "";
            lastWorked = clock.now();
            admissions.forEach(one -> one.done().complete(null));
        } catch (IOException | RuntimeException e) {
            failure = String.valueOf(e.getMessage());
            failedVersion = page.version();
            if (!failure.equals(before) && plan().peer(host).isPresent()) {
                LOG.warn("cannot set up the container network; retrying: {}", failure);
            }
            admissions.stream()
                    .filter(one -> one.deadline().isBefore(clock.now()))
                    .forEach(one -> refuse(
                            one,
                            "the container network does not work on its agent: " + failure
                                    + "; see 'slipway network status'"));
        }
        waiting.removeIf(one -> one.done().isDone());
    }

    private void apply(NetworkPlan plan, List<Admission> admissions, boolean verify) throws IOException {
        if (plan.peer(host).isEmpty() && !plan.settings().containers()) {
            unfiltered = List.of();
            if (saved.isPresent() || Files.exists(file)) {
                kernel.remove();
                Files.deleteIfExists(file);
                saved = Optional.empty();
            }
            return;
        }
        Peer self = plan.peer(host).orElseThrow(() -> new IOException("the leader has not given this agent a subnet"));
        save(plan);
        admissions.forEach(one -> prepare(one, plan, self));
        Site _ = APPLY.call(
                () -> {
                    Site site = site(plan, self);
                    kernel.apply(site, verify);
                    return site;
                },
                IOException.class::isInstance);
        if (started.getAndSet(false)) {
            machine.shell(Devices.BRIDGE, self.subnet().toString(), self.address());
        }
    }

    /** A full disk must not keep a change from the kernel. */
    private void save(NetworkPlan plan) {
        try {
            if (!saved.equals(Optional.of(plan))) {
                saved = Optional.of(NetworkPlan.OFF);
                WholeFile.replace(file, NetworkPlan.JSON.bytes(plan));
                saved = Optional.of(plan);
            }
        } catch (IOException e) {
            LOG.debug("cannot save {}; retrying", file, e);
        }
    }

    private void prepare(Admission admission, NetworkPlan plan, Peer self) {
        Tenant tenant = admission.tenant();
        if (plan.settings().containers()
                && TaskNetworks.replaces(tenant.network())
                && !residents.lease(admission.id(), self.subnet())) {
            refuse(admission, "all addresses of its agent's subnet " + self.subnet() + " are in use; add an agent");
        } else if (plan.settings().teams() == TeamMode.CLOSED
                && needsCgroup(tenant)
                && cgroups.ofEngine().isEmpty()) {
            refuse(
                    admission,
                    "while teams are closed, a container on the host's network needs Linux 5.13,"
                            + " nftables 0.9.9 and cgroups of version 2 on its agent;"
                            + " give it the network mode container/bridge");
        }
    }

    private static boolean needsCgroup(Tenant tenant) {
        return tenant.uid() > 0 && tenant.image() && tenant.isOnHost();
    }

    private static void refuse(Admission admission, String why) {
        admission.done().completeExceptionally(new IOException(why));
    }

    private Site site(NetworkPlan plan, Peer self) {
        Map<String, Long> engine = cgroups.ofEngine();
        List<Resident> all = new ArrayList<>();
        Set<String> unknown = new TreeSet<>();
        for (Residents.Known task : residents.all()) {
            boolean onHost = task.address().isEmpty() && task.pid() > 0;
            // An operator's process counts as the node, and like the node it keeps SSH outside the tunnel.
            boolean marked = onHost && !engine.isEmpty() && new Audience(plan, task.tenant()).id() != Party.NODE;
            String cgroup = marked ? cgroups.of(task.id(), task.tenant().image(), task.pid()) : "";
            all.add(new Resident(task.tenant(), task.address(), cgroup));
            if (onHost
                    && cgroup.isEmpty()
                    && needsCgroup(task.tenant())
                    && Files.exists(Path.of("/proc/" + task.pid() + "/cwd"))) {
                unknown.add(task.tenant().path()
                        + " reaches all teams, because its container is on the host's network and the"
                        + " filter cannot match its cgroup; give it the network mode container/bridge");
            }
        }
        unfiltered = plan.settings().teams() == TeamMode.OPEN ? List.of() : List.copyOf(unknown);
        return new Site(plan, self, all, engine);
    }

    private void refused(Ruleset.Flow flow) {
        refusals.add(flow, plan(), host, residents.all(), clock.now());
    }

    private void repaired(String what) {
        String cause = "another program has removed or changed " + what
                + ", and the agent has restored that; look for 'nft flush ruleset' or a restart of the host's network";
        LOG.warn("{}", cause);
        events.log("network-repaired", "host", host, "reason", cause);
        repair = Optional.of(Problem.warning("network-repaired", Problem.THIS_NODE, cause, "slipway network status")
                .withSince(clock.now()));
    }

    /** Returns its health. The leader reports lasting faults, because it also knows those between agents. */
    public UnitHealth health() {
        NetworkPlan plan = plan();
        return UNIT.reporting(
                repair.filter(last -> last.since().plus(REPAIR_SHOWN).isAfter(clock.now())).stream()
                        .toList(),
                fault().or(() -> plan.peer(host)
                                .map(self -> "has the subnet " + self.subnet() + "; teams: "
                                        + plan.settings().teams().word()))
                        .orElse("switched off"));
    }

    /** Returns whether the leader asks before it moves a working tunnel into WireGuard. */
    boolean beginsWireguard(NodeReport.Question question) {
        return question.settings().wireguard()
                && plan().peer(host).isPresent()
                && !plan().settings().wireguard();
    }

    /** Returns its report, with what its probes have found. Blocks. */
    NodeReport report(NodeReport.Question question, Map<String, String> silent, List<String> further)
            throws IOException {
        if (question.refusals() && recovered) {
            CompletableFuture.runAsync(() -> apply(true), worker)
                    .completeOnTimeout(null, VERIFY_SECONDS, TimeUnit.SECONDS)
                    .join();
        }
        Machine.Facts facts = machine.facts(question.settings(), question.address());
        Optional<String> trial = beginsWireguard(question) ? machine.obstacleToWireguard() : Optional.empty();
        return new NodeReport(
                recovered ? applied : "",
                machine.publicKey(),
                read(file).flatMap(last -> last.peer(host)).map(Peer::subnet),
                facts.mtu(),
                (int) residents.all().stream()
                        .filter(task -> lease(task.id()).isPresent())
                        .count(),
                Stream.of(facts.obstacles().stream(), further.stream(), trial.stream())
                        .flatMap(some -> some)
                        .toList(),
                Stream.concat(
                                Stream.of(failure)
                                        .filter(why -> !why.isEmpty()
                                                && failedVersion.equals(wanted.version())
                                                && plan().peer(host).isPresent()),
                                unfiltered.stream())
                        .toList(),
                silent,
                question.refusals() ? refusals.list(clock.now()) : List.of());
    }

    @Override
    public void close() {
        worker.shutdown();
        try {
            worker.awaitTermination(ADMISSION_LIMIT.toSeconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
