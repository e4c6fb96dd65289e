package io.slipway.pipeline.timeseries.watch;

import io.slipway.pipeline.timeseries.cassandra.WatchTables;
import io.slipway.pipeline.timeseries.core.Loss;
import io.slipway.pipeline.timeseries.core.Losses;
import io.slipway.pipeline.timeseries.core.StoreException;
import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.runtime.loop.Daemons;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Turns the {@link Losses} of a process into problems. They go through the keyspace, because the leader only asks the
 * app {@code schema}, and they end an hour after the last loss. Thread-safe.
 */
public final class LossWatch implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(LossWatch.class);
    private static final long INTERVAL_SECONDS = 10;
    private static final Duration LIFE = Duration.ofHours(1);

    private final String installation;
    private final Set<Loss> ignored = EnumSet.noneOf(Loss.class);
    private final Set<Loss> logged = EnumSet.noneOf(Loss.class);
    private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor(Daemons.named("losses"));
    private volatile List<String> warnings = List.of();
    private boolean cleared;

    /** @param installation its id; empty outside a package */
    public LossWatch(Settings settings, String installation) {
        this.installation = installation;
        List<String> labels = Stream.of(Loss.values()).map(Loss::label).toList();
        for (String label : settings.list("IGNORED_LOSSES")) {
            Stream.of(Loss.values())
                    .filter(loss -> loss.label().equals(label))
                    .findAny()
                    .ifPresentOrElse(
                            ignored::add,
                            () -> settings.problem("IGNORED_LOSSES", label, "some of " + String.join(", ", labels)));
        }
    }

    /** @param reads whether it also collects the {@link #warnings} of all processes */
    public LossWatch start(Losses losses, WatchTables tables, boolean reads) {
        var unused = timer.scheduleWithFixedDelay(
                () -> {
                    try {
                        publish(losses, tables);
                        warnings = reads ? listed(tables.losses(installation)) : List.of();
                    } catch (StoreException e) {
                        LOG.debug("cannot store or read the problems about losses: {}", e.getMessage());
                    }
                },
                0,
                INTERVAL_SECONDS,
                TimeUnit.SECONDS);
        return this;
    }

    /** The leader keeps only the beginning of a long problem, so that names all reasons. */
    private static List<String> listed(Map<String, String> problems) {
        List<String> all = new ArrayList<>(problems.values());
        if (all.size() > 1) {
            all.add(0, "points are lost or merged for the reasons " + String.join(", ", problems.keySet()));
        }
        return all;
    }

    private void publish(Losses losses, WatchTables tables) {
        if (!cleared) {
            ignored.forEach(loss -> tables.forgetLoss(installation, loss));
            cleared = true;
        }
        losses.report((loss, problem) -> {
            if (!ignored.contains(loss)) {
                if (logged.add(loss)) {
                    LOG.warn("{}", problem);
                }
                tables.reportLoss(installation, loss, problem, LIFE);
            }
        });
    }

    /** What is wrong, in sentences without the last full stop. */
    public List<String> warnings() {
        return warnings;
    }

    @Override
    public void close() {
        timer.shutdownNow();
    }
}
