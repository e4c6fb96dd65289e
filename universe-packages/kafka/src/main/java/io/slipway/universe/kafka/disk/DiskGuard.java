package io.slipway.universe.kafka.disk;

import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import io.slipway.universe.kafka.access.BrokerConnection;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.KafkaFuture;
import org.apache.kafka.common.Node;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;

/**
 * Measures the volume of this node's broker and restricts the broker before the volume is full, on a thread of its own.
 * {@link DiskPlan} decides. What it does is in the log.
 */
public final class DiskGuard {
    private static final Duration INTERVAL = Duration.ofSeconds(1);
    private static final int INTERVALS_PER_CHECK = 5;
    private static final Duration SETTLES = Duration.ofSeconds(30);
    private static final long MEBIBYTE = 1 << 20;
    private static final int TIMEOUT_MS = 15_000;
    private static final String RATE = "producer_byte_rate";

    private final BrokerConnection broker;
    private final int node;
    private final Path folder;
    private final DiskLimits limits;
    private final PrintStream log;
    private final Clock clock;
    private DiskLevel level = DiskLevel.NORMAL;
    private DiskView.Volume volume = new DiskView.Volume(0, 0, 0);
    private long measuredAt;
    private long quotasChangedAt;
    private String lastProblem = "";

    /**
     * A guard.
     *
     * @param node the id of the broker
     * @param folder its folder for data, as in {@code log.dirs}
     */
    public DiskGuard(BrokerConnection broker, int node, Path folder, DiskLimits limits, Clock clock, PrintStream log) {
        this.broker = broker;
        this.node = node;
        this.folder = folder;
        this.limits = limits;
        this.clock = clock;
        this.measuredAt = clock.nanoTime();
        this.quotasChangedAt = measuredAt - SETTLES.toNanos();
        this.log = log;
    }

    /**
     * Starts the thread, which ends with the process.
     *
     * @param serves whether the broker has ever responded; before that it is left alone
     */
    public void start(BooleanSupplier serves) {
        Daemons.start("disk-guard", () -> run(serves));
    }

    private void run(BooleanSupplier serves) {
        while (!Thread.currentThread().isInterrupted()) {
            Pause.unlessInterrupted(INTERVAL);
            if (!serves.getAsBoolean()) {
                continue;
            }
            try (Admin admin = broker.admin("slipway-disk", TIMEOUT_MS)) {
                for (int i = 0; true; i++) {
                    measure();
                    boolean rises = level.next(volume.usedPercent(), limits).compareTo(level) > 0;
                    if (rises || i % INTERVALS_PER_CHECK == 0) {
                        check(admin);
                    }
                    Pause.unlessInterrupted(INTERVAL);
                }
            } catch (ExecutionException | TimeoutException | IOException | KafkaException e) {
                report(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
    }

    /** A broker that starts or stops does not respond, which its health check reports. */
    private void report(Exception failure) {
        Throwable cause =
                failure instanceof ExecutionException && failure.getCause() != null ? failure.getCause() : failure;
        String problem = String.valueOf(cause.getMessage());
        boolean silent =
                cause instanceof TimeoutException || cause instanceof org.apache.kafka.common.errors.RetriableException;
        if (!silent && !problem.equals(lastProblem)) {
            log.println("cannot protect the volume of node " + node + " from getting full: " + problem);
            lastProblem = problem;
        }
    }

    private void check(Admin admin) throws ExecutionException, TimeoutException, InterruptedException, IOException {
        Set<String> marks = marks(admin);
        DiskLevel next = DiskLevel.NORMAL;
        if (!marks.isEmpty() || next.next(volume.usedPercent(), limits) != next) {
            DiskPlan plan = DiskPlan.of(view(admin, marks), limits);
            apply(admin, plan);
            next = plan.level();
        }
        if (next != level) {
            level = next;
            log.println("the volume of node " + node + " is " + Math.round(volume.usedPercent()) + " % full: "
                    + DiskReport.effect(level));
        }
        lastProblem = "";
    }

    private void measure() throws IOException {
        FileStore store = Files.getFileStore(folder);
        long now = clock.nanoTime();
        long free = store.getUsableSpace();
        long size = store.getTotalSpace() - store.getUnallocatedSpace() + free;
        long added = volume.size() == 0 ? 0 : Math.max(0, volume.free() - free);
        double seconds = Math.max(INTERVAL.toNanos(), now - measuredAt) / 1e9;
        long promised = limits.volumeMb() == 0 ? size : limits.volumeMb() * MEBIBYTE;
        volume = new DiskView.Volume(Math.min(size, promised), free, Math.round(added / seconds));
        measuredAt = now;
    }

    /** The names of the marks in the settings of the cluster. */
    static Set<String> marks(Admin admin) throws ExecutionException, TimeoutException, InterruptedException {
        Set<String> marks = new HashSet<>();
        for (ConfigEntry entry : entries(admin, "")) {
            if (entry.name().startsWith(DiskPlan.MARK)) {
                marks.add(entry.name());
            }
        }
        return marks;
    }

    /** @param name the id of a broker; empty for the settings of the cluster */
    private static List<ConfigEntry> entries(Admin admin, String name)
            throws ExecutionException, TimeoutException, InterruptedException {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, name);
        return List.copyOf(Objects.requireNonNull(
                        get(admin.describeConfigs(List.of(resource)).all()).get(resource))
                .entries());
    }

    private DiskView view(Admin admin, Set<String> marks)
            throws ExecutionException, TimeoutException, InterruptedException {
        String cordoned = "";
        for (ConfigEntry entry : entries(admin, Integer.toString(node))) {
            if (entry.name().equals(DiskPlan.CORDONED_FOLDERS)) {
                cordoned = Objects.requireNonNullElse(entry.value(), "");
            }
        }
        Set<Integer> alive = new HashSet<>();
        for (Node each : get(admin.describeCluster().nodes())) {
            alive.add(each.id());
        }
        Map<ClientQuotaEntity, Long> quotas = new HashMap<>();
        get(admin.describeClientQuotas(ClientQuotaFilter.all()).entities()).forEach((entity, values) -> {
            Double rate = values.get(RATE);
            if (rate != null) {
                quotas.put(entity, rate.longValue());
            }
        });
        return new DiskView(
                node, volume, cordoned, marks, alive, quotas, clock.nanoTime() - quotasChangedAt >= SETTLES.toNanos());
    }

    /** First the marks that are set, and last those that are removed: an interrupted change is then found again. */
    private void apply(Admin admin, DiskPlan plan) throws ExecutionException, TimeoutException, InterruptedException {
        change(admin, "", plan.ofCluster(), true);
        if (!plan.producerQuotas().isEmpty()) {
            List<ClientQuotaAlteration> alterations = new ArrayList<>();
            plan.producerQuotas()
                    .forEach((entity, rate) -> alterations.add(new ClientQuotaAlteration(
                            entity,
                            List.of(new ClientQuotaAlteration.Op(
                                    RATE, rate.map(Long::doubleValue).orElse(null))))));
            get(admin.alterClientQuotas(alterations).all());
            quotasChangedAt = clock.nanoTime();
        }
        change(admin, Integer.toString(node), plan.ofBroker(), true);
        change(admin, Integer.toString(node), plan.ofBroker(), false);
        change(admin, "", plan.ofCluster(), false);
    }

    private static void change(Admin admin, String broker, Map<String, Optional<String>> settings, boolean set)
            throws ExecutionException, TimeoutException, InterruptedException {
        List<AlterConfigOp> operations = new ArrayList<>();
        settings.forEach((name, value) -> {
            if (value.isPresent() == set) {
                operations.add(new AlterConfigOp(
                        new ConfigEntry(name, value.orElse("")),
                        set ? AlterConfigOp.OpType.SET : AlterConfigOp.OpType.DELETE));
            }
        });
        if (!operations.isEmpty()) {
            ConfigResource resource = new ConfigResource(ConfigResource.Type.BROKER, broker);
            get(admin.incrementalAlterConfigs(Map.of(resource, operations)).all());
        }
    }

    private static <T> T get(KafkaFuture<T> future) throws ExecutionException, TimeoutException, InterruptedException {
        return future.get(TIMEOUT_MS, TimeUnit.MILLISECONDS);
    }
}
