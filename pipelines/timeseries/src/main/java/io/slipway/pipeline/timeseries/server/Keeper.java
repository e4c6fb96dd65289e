package io.slipway.pipeline.timeseries.server;

import io.slipway.pipeline.timeseries.http.ProgramStatus;
import io.slipway.pipeline.timeseries.http.Response;
import io.slipway.pipeline.timeseries.ingest.kafka.watch.TopicWatch;
import io.slipway.pipeline.timeseries.model.Findings;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.pipeline.timeseries.settings.SettingsException;
import io.slipway.pipeline.timeseries.storage.cassandra.InstallationTable;
import io.slipway.pipeline.timeseries.storage.cassandra.Keyspace;
import io.slipway.pipeline.timeseries.storage.cassandra.Lease;
import io.slipway.pipeline.timeseries.storage.cassandra.PointStore;
import io.slipway.pipeline.timeseries.storage.installations.Brokers;
import io.slipway.pipeline.timeseries.storage.installations.OldPrograms;
import io.slipway.pipeline.timeseries.storage.installations.Placement;
import io.slipway.pipeline.timeseries.storage.installations.Registration;
import io.slipway.runtime.loop.Daemons;
import java.time.Duration;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The work that one instance of a pipeline does for all, while it has a lease: it compacts, applies the retention and
 * watches the topic. It stores what it finds, because any instance may be asked for that. Thread-safe.
 */
final class Keeper implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Keeper.class);
    private static final Duration TERM = Duration.ofSeconds(60);
    private static final Duration INTERVAL = Duration.ofSeconds(5);

    private final Program program;
    private final Placement placement;
    private final Supplier<TopicWatch> watches;
    private final StorageKeeper storage;
    private final RetentionKeeper retention;
    private final boolean mayChangeFormat;
    private final String holder = UUID.randomUUID().toString();
    private volatile @Nullable InstallationTable table;
    private volatile @Nullable Term term;
    private volatile Findings last = Findings.NONE;

    private record Term(Lease lease, TopicWatch watch) {}

    /** @param mayChangeFormat false in a package that can still go back to the last release */
    Keeper(
            Program program,
            Settings settings,
            Placement placement,
            Registration registration,
            Brokers brokers,
            boolean mayChangeFormat) {
        this.program = program;
        this.placement = placement;
        this.mayChangeFormat = mayChangeFormat;
        var watch = TopicWatch.Plan.from(settings, placement.name());
        watches = () -> new TopicWatch(watch, brokers, InstantSource.system());
        storage = new StorageKeeper(settings);
        retention = new RetentionKeeper(settings, placement.name(), registration);
    }

    /**
     * Checks the retention, and then competes for the lease. Returns false after SIGTERM.
     *
     * @param created whether this start has created the keyspace
     */
    boolean start(Keyspace keyspace, PointStore points, boolean created, ProgramStatus status) {
        Optional<String> refusal =
                program.retry(() -> retention.accept(keyspace, points, created), StoreException.class, status);
        if (refusal == null) {
            return false;
        }
        if (refusal.isPresent()) {
            throw new SettingsException(List.of(refusal.get()));
        }
        table = points.installations();
        program.closeAtEnd(this);
        var old = new OldPrograms(System.getenv());
        BooleanSupplier spreads = () -> mayChangeFormat && (created || areGone(old, keyspace));
        Daemons.start("keeper", () -> compete(keyspace, points, spreads));
        return true;
    }

    /** A cluster that does not answer is no failure of the compaction, which asks again. */
    private static boolean areGone(OldPrograms old, Keyspace keyspace) {
        try {
            return old.areGoneForGood(keyspace);
        } catch (StoreException e) {
            LOG.info("the log stays in one partition for now: {}", e.getMessage());
            return false;
        }
    }

    private void compete(Keyspace keyspace, PointStore points, BooleanSupplier spreads) {
        for (; !program.isStopping(); program.pause(INTERVAL)) {
            try {
                Lease lease = Lease.acquire(keyspace, "keeper " + placement.name(), holder, TERM);
                if (lease != null) {
                    keep(lease, keyspace, points, spreads);
                }
            } catch (StoreException e) {
                LOG.debug("cannot ask for the keeper's lease: {}", e.getMessage());
            }
        }
    }

    /** Returns when the lease is lost and the work has ended, or after SIGTERM. */
    private void keep(Lease lease, Keyspace keyspace, PointStore points, BooleanSupplier spreads) {
        LOG.info("this instance compacts, and applies the retention");
        BooleanSupplier keeps = () -> !program.isStopping() && !lease.isLost();
        try (TopicWatch watch = watches.get().start(points.watchTables(), () -> placement.group(keyspace))) {
            term = new Term(lease, watch);
            List<Thread> work = List.of(
                    Daemons.start("upkeep", () -> storage.run(program, points, keeps, spreads)),
                    Daemons.start("retention", () -> retention.run(program, keyspace, points, keeps)));
            for (Findings stored = null; keeps.getAsBoolean(); program.pause(INTERVAL)) {
                stored = publish(points.installations(), stored);
            }
            while (!program.isStopping() && work.stream().anyMatch(Thread::isAlive)) {
                program.pause(INTERVAL);
            }
        } finally {
            if (lease.isLost()) {
                LOG.warn("the keeper's lease has run out, so another instance may do that work");
                close();
            }
        }
    }

    /** Returns those that are stored now. */
    private @Nullable Findings publish(InstallationTable installations, @Nullable Findings stored) {
        Findings found = findings();
        try {
            if (!found.equals(stored)) {
                installations.report(placement.name(), found);
            }
            return found;
        } catch (StoreException e) {
            LOG.debug("cannot store the findings: {}", e.getMessage());
            return null;
        }
    }

    /** Those of the instance that has the lease. */
    Findings findings() {
        Term own = term;
        InstallationTable installations = table;
        if (own != null) {
            last = new Findings(
                    storage.loss(),
                    Stream.of(own.watch.warnings(), retention.warnings(), storage.warnings())
                            .flatMap(List::stream)
                            .toList());
        } else if (installations != null) {
            try {
                last = installations.findings(placement.name());
            } catch (StoreException e) {
                LOG.debug("cannot read the findings, so the last ones stay: {}", e.getMessage());
            }
        }
        return last;
    }

    /** The fields of the status. */
    Map<String, Object> counters() {
        Term own = term;
        var counters = new LinkedHashMap<String, Object>(own == null ? Map.of() : own.watch.counters());
        counters.put("keeper", own != null);
        return counters;
    }

    /** The error that is being retried, or null. */
    @Nullable
    String error() {
        return term == null ? null : retention.error();
    }

    /** {@code GET /storage}. */
    Response storage(PointStore points) {
        return storage.report(points);
    }

    /** What other options would delete. */
    String deletions(Keyspace keyspace, PointStore points, Map<String, String> options) {
        return retention.deletions(keyspace, points, options);
    }

    /** Lets another instance take over at once. */
    @Override
    public void close() {
        Term own = term;
        term = null;
        if (own != null) {
            own.lease.close();
        }
    }
}
