package io.slipway.scheduler;

import io.slipway.replication.Decision;
import io.slipway.runtime.id.Ids;
import io.slipway.scheduler.analysis.ReleaseObserver;
import io.slipway.scheduler.decision.DecisionBuilder;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.operations.ReleaseJobs;
import io.slipway.scheduler.operations.Releases;
import io.slipway.scheduler.release.Observation;
import io.slipway.scheduler.release.Release;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;

/** Advances all active releases, which depend on time and on proxies as well as on tasks. On the engine's loop. */
final class ReleaseLoop {
    private final SchedulerCore core;
    private final Ids ids;
    private final ReleaseObserver observer;
    private final Predicate<Function<DecisionBuilder, Decision<Entry, Effect, Boolean>>> decide;
    private final Map<String, Instant> recordedAt = new HashMap<>();

    /** @param decide makes a decision and returns its reply */
    ReleaseLoop(
            SchedulerCore core,
            Ids ids,
            ReleaseObserver observer,
            Predicate<Function<DecisionBuilder, Decision<Entry, Effect, Boolean>>> decide) {
        this.core = core;
        this.ids = ids;
        this.observer = observer;
        this.decide = decide;
    }

    /**
     * Returns whether any has changed.
     *
     * @param published the releases that readers see
     */
    boolean advance(List<Release> published, Instant now) {

        boolean moved = false;
        for (Release release : core.releases().all()) {
            if (release.status().jobs().stream().anyMatch(job -> !job.phase().isEnd())) {
                moved |= decide.test(builder ->
                        ReleaseJobs.advance(builder, release, observer.jobs().reports(release)));
            }
        }
        Map<String, Observation> seen = observer.observe(published, now);
        recordedAt.keySet().retainAll(seen.keySet());
        for (Release release : core.releases().active()) {
            String id = release.id();
            if (decide.test(builder -> new Releases(builder, ids)
                    .advance(
                            release,
                            seen.getOrDefault(id, Observation.NONE),
                            recordedAt.getOrDefault(id, Instant.EPOCH)))) {
                recordedAt.put(id, now);
                moved = true;
            }
        }
        observer.jobs().ask(core.releases().all());
        return moved;
    }
}
