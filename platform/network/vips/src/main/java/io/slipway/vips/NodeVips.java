package io.slipway.vips;

import io.slipway.client.Vips;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Clock;
import io.slipway.vips.copy.VipFile;
import io.slipway.vips.liveness.BackendWatch;
import io.slipway.vips.liveness.Target;
import io.slipway.vips.liveness.UsedNames;
import io.slipway.vips.nft.NftPath;
import io.slipway.vips.nft.Programs;
import io.slipway.vips.proxy.LocalAddresses;
import io.slipway.vips.proxy.ProxyPath;
import io.slipway.vips.table.Usage;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The virtual IPs of one node. Its data path is chosen with the first of them, so a cluster without any leaves the
 * machine alone. Thread-safe.
 */
public final class NodeVips implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(NodeVips.class);
    private static final long REPAIR_SECONDS = 15;
    private static final long SAVE_SECONDS = 5;
    private static final UnitHealth.Unit UNIT = new UnitHealth.Unit(
            "slipway-vips", "Slipway Virtual IPs", "Sends connections to virtual IPs on to their tasks");

    private final Config config;
    private final Programs programs;
    private final Clock clock;
    private final VipFile file;
    private final BackendWatch watch;
    private final UsedNames used;
    private final LocalAddresses addresses;
    private final ScheduledExecutorService worker =
            Executors.newSingleThreadScheduledExecutor(Daemons.named("vip-path"));
    private volatile @Nullable VipTable wanted;
    private volatile @Nullable VipTable applied;
    private volatile Mode mode;
    private volatile BooleanSupplier yields = () -> false;
    private volatile UnitHealth health = UNIT.well("no virtual IPs are known yet");

    private volatile @Nullable DataPath path;
    private volatile Supplier<List<Usage>> carriedElsewhere = List::of;

    // Owned by the worker.
    private VipTable saved = VipTable.EMPTY;
    private VipTable carried = VipTable.EMPTY;
    private String whyProxy = "";
    private List<String> problems = List.of();

    /** The data path. */
    public enum Mode {
        /** nftables if that works, otherwise the proxy. */
        AUTO,
        /** Rules in the kernel. */
        NFTABLES,
        /** Ports of this process. */
        PROXY,
        /** None. */
        OFF
    }

    /**
     * @param file where the last table is kept
     * @param table the name of its table in nftables
     * @param alone whether this process is the whole cluster, so that other proxies on the machine are foreign
     */
    public record Config(Mode mode, Path file, String table, boolean alone) {}

    private NodeVips(Config config, Programs programs, Clock clock) {
        this.config = config;
        this.programs = programs;
        this.clock = clock;
        this.mode = config.mode();
        this.addresses = config.alone()
                ? LocalAddresses.claim(config.file().resolveSibling("vip-addresses"), Files.exists(config.file()))
                : LocalAddresses.SHARED;
        this.file = new VipFile(config.file());
        this.used = new UsedNames(config.file().resolveSibling("used-names"));
        this.watch = new BackendWatch(clock, used);
    }

    /** Starts with the table of its last run. */
    public static NodeVips start(Config config, Programs programs, Clock clock) {
        NodeVips vips = new NodeVips(config, programs, clock);
        vips.file.read().ifPresent(vips::resume);
        Future<?> unused = vips.worker.scheduleWithFixedDelay(
                () -> vips.apply(vips.wanted, true), REPAIR_SECONDS, REPAIR_SECONDS, TimeUnit.SECONDS);
        unused = vips.worker.scheduleWithFixedDelay(vips::save, SAVE_SECONDS, SAVE_SECONDS, TimeUnit.SECONDS);
        if (config.mode() != Mode.OFF) {
            vips.watch.start(
                    () -> vips.table().orElse(VipTable.EMPTY),
                    () -> vips.worker.execute(() -> vips.apply(vips.wanted, true)),
                    (vip, backend) -> vips.worker.execute(
                            () -> Optional.ofNullable(vips.path).ifPresent(path -> path.disconnect(vip, backend))));
        }
        return vips;
    }

    /** It is applied even if an empty one follows at once, which then removes the rules of the last run. */
    private void resume(VipTable table) {
        wanted = table;
        worker.execute(() -> {
            saved = table;
            apply(table, false);
        });
    }

    /** Applies a table soon, unless a later one comes first. */
    public void offer(VipTable table) {
        wanted = table;
        worker.execute(() -> apply(wanted, false));
    }

    /** The last table that it was given. */
    public Optional<VipTable> table() {
        return Optional.ofNullable(wanted);
    }

    /** The table whose names it answers for: a name exists only when its address works. */
    public Optional<VipTable> applied() {
        return Optional.ofNullable(applied);
    }

    /** Notes that a client of this node has looked its name up, and returns it. */
    public Vip lookedUp(Vip vip) {
        used.add(vip);
        return vip;
    }

    /** The address for clients on this machine. */
    public String localAddress(Vip vip) {
        return mode == Mode.PROXY && !yields.getAsBoolean() ? addresses.of(vip) : vip.address();
    }

    /**
     * Sends local clients to the rules of an agent on this machine, while there is one. A proxy hides their team.
     */
    public void yieldWhile(BooleanSupplier agentIsHere) {
        yields = agentIsHere;
    }

    /** See {@link DataPath#entrance}. Blocks. */
    public Optional<InetSocketAddress> entrance(Vip vip) {
        return Optional.ofNullable(path).flatMap(present -> present.entrance(vip));
    }

    private void apply(@Nullable VipTable table, boolean again) {
        if (table == null || (table.equals(applied) && (!again || (table.vips().isEmpty() && problems.isEmpty())))) {
            return;
        }
        if (saved.vips().isEmpty()) {
            save(); // so that the next process knows that there may be rules to remove
        }
        List<String> found;
        try {
            Set<Target> dead = watch.dead();
            VipTable open = mode == Mode.OFF ? table : watch.throughGates(table);
            found = new ArrayList<>(carry(
                    dead.isEmpty() ? open : open.avoiding((vip, backend) -> dead.contains(Target.of(vip, backend)))));
            dead.stream()
                    .map(target -> "the backend " + target + " does not answer this node")
                    .sorted()
                    .forEach(found::add);
            carried = table;
            health = UNIT.well(describe(table, found))
                    .withProblems(Optional.ofNullable(path)
                            .map(DataPath::missingPrograms)
                            .orElse(List.of()));
        } catch (IOException | RuntimeException e) {
            found = List.of("virtual IPs do not follow their tasks: " + e.getMessage());
            health = UNIT.unwell(found.get(0) + "; correct that, or change the setting 'vips' of this node");
        }
        found.stream().filter(problem -> !problems.contains(problem)).forEach(problem -> LOG.warn("{}", problem));
        problems = found;
        applied = table;
    }

    /** Unhealthy while the table cannot be applied. A port that one app cannot have is only mentioned. */
    public UnitHealth health() {
        return health;
    }

    private String describe(VipTable table, List<String> found) {
        if (mode == Mode.OFF) {
            return "switched off";
        }
        return table.vips().isEmpty()
                ? "there are no virtual IPs"
                : "serves " + table.vips().size() + " with " + (mode == Mode.PROXY ? "a proxy" : "nftables")
                        + (found.isEmpty() ? "" : "; " + found.get(0));
    }

    private List<String> carry(VipTable table) throws IOException {
        DataPath present = path;
        if (present != null) {
            present.apply(table);
        } else if (mode == Mode.OFF || table.vips().isEmpty()) {
            return List.of();
        } else {
            present = choose(table);
            path = present;
            LOG.info(
                    "virtual IPs use {}", mode == Mode.PROXY ? "a proxy on loopback addresses" + whyProxy : "nftables");
        }
        return present.problems();
    }

    private DataPath choose(VipTable table) throws IOException {
        if (mode != Mode.PROXY) {
            try {
                DataPath kernel = new NftPath(config.table(), programs);
                kernel.apply(table);
                mode = Mode.NFTABLES;
                return kernel;
            } catch (IOException e) {
                if (mode == Mode.NFTABLES) {
                    throw e;
                }
                whyProxy = ", because nftables does not work here (" + e.getMessage() + ")";
            }
        }
        mode = Mode.PROXY;
        DataPath proxy = new ProxyPath(clock, addresses);
        proxy.apply(table);
        return proxy;
    }

    private void save() {
        VipTable table = wanted;
        if (table != null && !table.equals(saved)) {
            file.write(table);
            saved = table;
        }
        table().ifPresent(used::save);
    }

    /** Whether it has a data path with any virtual IP. */
    public boolean isUsed() {
        return mode != Mode.OFF
                && applied().filter(table -> !table.vips().isEmpty()).isPresent();
    }

    /** The weights that some tasks have in its data path, and the TCP connections to those that are to stop. */
    public CompletableFuture<Map<String, TaskTraffic>> traffic(Set<String> tasks) {
        return CompletableFuture.supplyAsync(
                () -> {
                    save(); // the answer lets tasks stop, so the next process must not begin with an older table
                    return VipTraffic.of(carried, tasks, this::usage);
                },
                worker);
    }

    /** Adds connections that do not pass its data path, so that stops wait for them too. The source may block. */
    public void alsoCount(Supplier<List<Usage>> source) {
        carriedElsewhere = source;
    }

    private List<Usage> connections() throws IOException {
        List<Usage> all = new ArrayList<>(path == null ? List.of() : path.usage());
        all.addAll(carriedElsewhere.get());
        return all;
    }

    private List<Usage> usage() {
        try {
            return connections();
        } catch (IOException e) {
            LOG.debug("cannot count connections", e);
            return List.of();
        }
    }

    /** Its data path, its problems and its connections. */
    public CompletableFuture<Vips.Report> report() {
        return CompletableFuture.supplyAsync(
                () -> {
                    List<String> all = new ArrayList<>(problems);
                    List<Usage> usage = List.of();
                    try {
                        usage = connections();
                    } catch (IOException e) {
                        all.add("cannot count connections: " + e.getMessage());
                    }
                    return new Vips.Report(
                            mode.name().toLowerCase(Locale.ROOT),
                            all,
                            usage.stream()
                                    .map(one -> new Vips.Usage(one.vip(), one.backend(), one.open(), one.total()))
                                    .toList());
                },
                worker);
    }

    @Override
    public void close() {
        watch.close();
        worker.execute(() -> {
            save();
            Optional.ofNullable(path).ifPresent(DataPath::close);
            addresses.close();
        });
        worker.shutdown();
        try {
            worker.awaitTermination(REPAIR_SECONDS, TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
