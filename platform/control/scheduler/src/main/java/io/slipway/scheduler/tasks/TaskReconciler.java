package io.slipway.scheduler.tasks;

import io.slipway.mesosapi.Call;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.skew.StoredTimes;
import io.slipway.scheduler.instance.Condition;
import io.slipway.scheduler.instance.Instance;
import io.slipway.scheduler.instance.InstanceId;
import io.slipway.scheduler.state.SchedulerCore;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Asks the master for the state of the scheduler's tasks (Mesos' task reconciliation). After each subscription it asks
 * about all tasks. It repeats this with growing pauses for tasks without an answer. Regularly it asks for everything,
 * which also reveals tasks unknown to the scheduler. On the owner's loop.
 *
 * @see <a href="https://mesos.apache.org/documentation/latest/reconciliation/">Mesos: reconciliation</a>
 */
final class TaskReconciler {
    /** The first pause. */
    static final Duration PAUSE_MIN = Duration.ofSeconds(15);

    /** The longest pause, and the interval of requests for everything. */
    static final Duration PAUSE_MAX = Duration.ofMinutes(10);

    /** A launched task without a status update for so long is asked about. */
    static final Duration LAUNCH_TIMEOUT = Duration.ofSeconds(60);

    /** The maximum number of tasks in one request. */
    static final int REQUEST_MAX = 1_000;

    /** The pause between two requests. */
    static final Duration REQUEST_INTERVAL = Duration.ofMillis(20);

    private final EventLoop loop;
    private final Consumer<Call> master;
    /** The tasks without an answer: the instance and its incarnation. */
    private final Map<InstanceId, Integer> unanswered = new LinkedHashMap<>();
    /** The requests that were not sent yet. */
    private final ArrayDeque<Runnable> requests = new ArrayDeque<>();

    private boolean waiting;
    private long subscription;

    /** @param master receives the calls, after all earlier decisions are durable */
    TaskReconciler(EventLoop loop, Consumer<Call> master) {
        this.loop = loop;
        this.master = master;
    }

    /** The scheduler has subscribed to the master. */
    void begin(SchedulerCore core) {
        long started = ++subscription;
        unanswered.clear();
        requests.clear();
        core.instances()
                .byApp()
                .values()
                .forEach(instances -> instances.forEach(instance -> {
                    if (instance.isActive()) {
                        unanswered.put(instance.id(), instance.incarnation());
                    }
                }));
        request(core);
        requests.add(() -> master.accept(new Call.Reconcile(List.of())));
        sendNext();
        repeatUnanswered(core, started, PAUSE_MIN);
        repeatFull(started);
    }

    /** The subscription has ended. */
    void end() {
        subscription++;
        unanswered.clear();
        requests.clear();
    }

    /** A status update arrived for this task. */
    void answered(InstanceId.Ref task) {
        if (!unanswered.isEmpty()) {
            unanswered.remove(task.instance(), task.incarnation());
        }
    }

    private void repeatUnanswered(SchedulerCore core, long started, Duration pause) {
        EventLoop.Timer unused = loop.schedule(pause, () -> {
            if (started != subscription) {
                return;
            }
            if (requests.isEmpty()) {
                addLaunchesWithoutUpdate(core);
                request(core);
                sendNext();
            }
            Duration doubled = pause.multipliedBy(2);
            boolean done = unanswered.isEmpty();
            repeatUnanswered(
                    core, started, done ? LAUNCH_TIMEOUT : doubled.compareTo(PAUSE_MAX) > 0 ? PAUSE_MAX : doubled);
        });
    }

    private void repeatFull(long started) {
        EventLoop.Timer unused = loop.schedule(PAUSE_MAX, () -> {
            if (started == subscription) {
                master.accept(new Call.Reconcile(List.of()));
                repeatFull(started);
            }
        });
    }

    private void addLaunchesWithoutUpdate(SchedulerCore core) {
        Instant before = loop.clock().now().minus(LAUNCH_TIMEOUT);
        for (Instance instance : core.instances().all()) {
            if (instance.condition() == Condition.PROVISIONED
                    && (instance.since().isBefore(before) || StoredTimes.isAhead(instance.since(), before))) {
                unanswered.put(instance.id(), instance.incarnation());
            }
        }
    }

    /** Splits the request, so that answers do not arrive faster than they can be processed. */
    private void request(SchedulerCore core) {
        unanswered.entrySet().removeIf(entry -> !isPresent(core, entry.getKey(), entry.getValue()));
        List<InstanceId> ids = List.copyOf(unanswered.keySet());
        for (int begin = 0; begin < ids.size(); begin += REQUEST_MAX) {
            List<InstanceId> part = ids.subList(begin, Math.min(ids.size(), begin + REQUEST_MAX));
            requests.add(() -> request(core, part));
        }
    }

    private static boolean isPresent(SchedulerCore core, InstanceId id, int incarnation) {
        return core.instances()
                .get(id)
                .filter(instance -> instance.run() != null && instance.incarnation() == incarnation)
                .isPresent();
    }

    private void request(SchedulerCore core, List<InstanceId> ids) {
        List<Call.TaskRef> tasks = new ArrayList<>();
        for (InstanceId id : ids) {
            Integer incarnation = unanswered.get(id);
            if (incarnation != null && isPresent(core, id, incarnation)) {
                Instance instance = core.instances().get(id).orElseThrow();
                instance.taskIds()
                        .forEach(task -> tasks.add(
                                new Call.TaskRef(task, instance.placed().agentId())));
            }
        }
        if (!tasks.isEmpty()) {
            master.accept(new Call.Reconcile(tasks));
        }
    }

    private void sendNext() {
        Runnable request = requests.poll();
        if (request != null) {
            request.run();
        }
        if (!requests.isEmpty() && !waiting) {
            waiting = true;
            EventLoop.Timer unused = loop.schedule(REQUEST_INTERVAL, () -> {
                waiting = false;
                sendNext();
            });
        }
    }
}
