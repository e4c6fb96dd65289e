package io.slipway.scheduler;

import io.slipway.marathonapi.ApiEvent;
import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.instance.VolumeLocation;
import io.slipway.scheduler.snapshot.SchedulerSnapshot;
import io.slipway.scheduler.tasks.TaskKiller;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out what the core has decided, once the decision is durable. Runs on the event loop. */
final class EffectRunner {
    private static final Logger LOG = LoggerFactory.getLogger(EffectRunner.class);

    private final TaskKiller taskKiller;
    private final Consumer<ApiEvent> events;
    private final EventLog eventLog;
    private final Metrics metrics;
    private final Consumer<SchedulerSnapshot> readers;

    EffectRunner(
            TaskKiller taskKiller,
            Consumer<ApiEvent> events,
            EventLog eventLog,
            Metrics metrics,
            Consumer<SchedulerSnapshot> readers) {
        this.taskKiller = taskKiller;
        this.events = events;
        this.eventLog = eventLog;
        this.metrics = metrics;
        this.readers = readers;
    }

    void run(Effect effect) {
        if (effect instanceof Effect.Send send) {
            taskKiller.send(send.call());
        } else if (effect instanceof Effect.Kill kill) {
            eventLog.log("task-kill", "task", kill.task().value(), "reason", kill.reason());
            taskKiller.end(kill);
        } else if (effect instanceof Effect.VolumesLost lost) {
            logLostVolumes(lost);
        } else if (effect instanceof Effect.PublishEvent published) {
            publish(published.event());
        } else if (effect instanceof Effect.PublishSnapshot next) {
            readers.accept(next.snapshot());
        }
    }

    private void publish(ApiEvent event) {
        if (event instanceof ApiEvent.ReleaseChanged changed && changed.ended()) {
            metrics.count("scheduler.releases.ended", "state", changed.state());
        }
        events.accept(event);
        EventLogEntries.of(event).ifPresent(entry -> eventLog.log(entry.kind(), entry.fields()));
    }

    private void logLostVolumes(Effect.VolumesLost lost) {
        String volumes = lost.volumes().stream()
                .map(VolumeLocation::persistenceId)
                .sorted()
                .collect(Collectors.joining(", "));
        String host = lost.volumes().get(0).hostname();
        LOG.warn("scheduler: agent {} on {} is permanently lost with its volumes {}", lost.agent(), host, volumes);
        eventLog.log("volumes-lost", "agent", lost.agent().value(), "host", host, "volumes", volumes);
    }
}
