package io.slipway.universe.kafkaconnect;

import io.slipway.client.json.Json;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Pause;
import io.slipway.universe.discovery.TaskSettings;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;

/** Finds the tasks of this worker that run and have work, but do not advance. One thread looks, any may read. */
final class StallWatch implements StallsMXBean {
    private static final Duration EVERY = Duration.ofSeconds(10);

    private record Waiting(long records, Instant since) {}

    private final Duration limit;
    private final BiFunction<Json, Long, Optional<TaskProgress>> progress;
    private Map<String, Waiting> waiting = Map.of();
    private volatile Map<String, Json> reasons = Map.of();
    private volatile Map<String, Integer> counts = Map.of();

    StallWatch(Duration limit, BiFunction<Json, Long, Optional<TaskProgress>> progress) {
        this.limit = limit;
        this.progress = progress;
    }

    /** Reads {@code CONNECT_STALL_SECONDS}; with 0 no task is ever stalled. */
    static StallWatch start(WorkerProbe probe, Map<String, String> environment, Clock clock) {
        TaskSettings task = new TaskSettings(environment);
        Duration limit = Duration.ofSeconds(task.number("CONNECT_STALL_SECONDS", 300, 0, 604_800));
        task.throwIfAny();
        MBeanServer beans = ManagementFactory.getPlatformMBeanServer();
        StallWatch watch =
                new StallWatch(limit, (connector, number) -> TaskProgress.read(beans, probe, connector, number));
        try {
            beans.registerMBean(watch, new ObjectName("slipway.connect:type=Stalls"));
        } catch (JMException e) {
            throw new IllegalStateException("cannot register the metric of stalled connectors", e);
        }
        Daemons.start("stalls", () -> {
            while (!limit.isZero()) {
                Pause.unlessInterrupted(EVERY);
                try {
                    watch.round(probe.settingsAndStatus(), probe.own().getAuthority(), clock.now());
                } catch (RuntimeException e) {
                    System.err.println("cannot look for stalled connectors yet: " + e.getMessage());
                }
            }
        });
        return watch;
    }

    /** @param connectors by name, with their {@code info} and {@code status} */
    void round(Json connectors, String worker, Instant now) {
        Map<String, Waiting> still = new HashMap<>();
        Map<String, Json> found = new HashMap<>();
        Map<String, Integer> numbers = new HashMap<>();
        connectors.fields().forEach((name, connector) -> {
            numbers.put(name, 0);
            for (long number : running(connector, worker)) {
                String task = RetryLog.task(name, number);
                progress.apply(connector, number)
                        .filter(seen -> !seen.waiting().isEmpty())
                        .ifPresent(seen -> {
                            Waiting before = waiting.get(task);
                            Instant since = before != null && before.records() == seen.records() ? before.since() : now;
                            still.put(task, new Waiting(seen.records(), since));
                            if (!now.isBefore(since.plus(limit)) && !now.isBefore(since.plus(seen.pause()))) {
                                found.put(
                                        task,
                                        Json.of(seen.waiting() + " since " + since.truncatedTo(ChronoUnit.SECONDS)));
                                numbers.merge(name, 1, Integer::sum);
                            }
                        });
            }
        });
        waiting = still;
        reasons = Map.copyOf(found);
        counts = Map.copyOf(numbers);
    }

    /** Why, for each stalled {@link RetryLog#task}. */
    Json reasons() {
        return Json.object(reasons);
    }

    @Override
    public Map<String, Integer> getTasks() {
        return counts;
    }

    private static List<Long> running(Json connector, String worker) {
        return connector.at("status", "tasks").items().stream()
                .filter(task -> task.get("state").text("").equals("RUNNING"))
                .filter(task -> task.get("worker_id").text("").equals(worker))
                .map(task -> task.get("id").number(0))
                .toList();
    }
}
