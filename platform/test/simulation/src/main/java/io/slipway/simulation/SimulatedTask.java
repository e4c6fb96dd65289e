package io.slipway.simulation;

import io.slipway.agent.restart.MasterContact;
import io.slipway.agent.restart.Restarter;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A task on a simulated agent: a simulated process, and its status updates that wait for an acknowledgement. */
public final class SimulatedTask {
    /** The label with the number of milliseconds after which a task ends successfully. Without it, it runs on. */
    public static final String LIFETIME_LABEL = "SIMULATED_LIFETIME_MS";

    private static final Duration FIRST_RESEND = Duration.ofSeconds(10);

    private final SimulatedTime time;
    private final Faults faults;
    private final Ids ids;
    private final TaskInfo info;
    private final AgentId agent;
    private final Observer observer;
    private final Outlet outlet;
    private final ArrayDeque<TaskStatus> reports = new ArrayDeque<>();
    private TaskStatus latest;
    private boolean alive = true;
    /** The final state of a process that ended while the agent was down. */
    private @Nullable TaskState unseen;

    private boolean killing;
    private @Nullable MasterContact contact;
    private @Nullable Restarter restarter;
    private int restarts;
    private @Nullable String eviction;
    private final long startNanos;
    private Duration resend = FIRST_RESEND;
    private @Nullable SimulatedLoop loop;
    private EventLoop.@Nullable Timer timer;

    /** Sends status updates. They are lost without a session. */
    interface Outlet {
        void send(TaskStatus status, TaskState latest);
    }

    /** Observes what really happens to the task. */
    interface Observer {
        /** A status update was created. */
        void made(TaskStatus status);

        /** The task is killed. {@code state} is its last reported state. */
        void killed(TaskState state);

        /** Its process has ended. */
        void over();

        /** Its agent has started its process again. */
        void restarted();
    }

    SimulatedTask(
            SimulatedTime time,
            Faults faults,
            Ids ids,
            TaskInfo info,
            AgentId agent,
            Observer observer,
            Outlet outlet) {
        this.time = time;
        this.startNanos = time.nanoTime();
        this.faults = faults;
        this.ids = ids;
        this.info = info;
        this.agent = agent;
        this.observer = observer;
        this.outlet = outlet;
        this.latest = TaskStatus.of(info.taskId(), TaskState.TASK_STAGING, TaskStatus.Source.SOURCE_AGENT, time.now())
                .on(agent);
    }

    TaskInfo info() {
        return info;
    }

    TaskStatus latest() {
        return latest;
    }

    boolean isAlive() {
        return alive;
    }

    /** Whether its process has started, and was not asked to end. */
    boolean serves() {
        return alive && !killing && latest.state() == TaskState.TASK_RUNNING;
    }

    boolean hasReports() {
        return !reports.isEmpty();
    }

    String describe() {
        return info.taskId() + " " + latest.state() + (alive ? ", alive" : ", ended")
                + (killing ? ", being killed" : "")
                + ", pending status updates: "
                + reports.stream().map(TaskStatus::state).toList();
    }

    void start(SimulatedLoop agentLoop, boolean crashes) {
        loop = agentLoop;
        report(TaskState.TASK_STARTING);
        EventLoop.Timer unused = agentLoop.schedule(faults.between(5, 500), () -> {
            if (alive && !killing) {
                report(TaskState.TASK_RUNNING);
            }
        });
        String lifetime = info.labels().get(LIFETIME_LABEL);
        if (lifetime != null) {
            Duration life = Duration.ofMillis(Long.parseLong(lifetime));
            SimulatedTime.Event ignored = time.after(life, () -> end(TaskState.TASK_FINISHED));
        }
        if (crashes) {
            SimulatedTime.Event ignored = time.after(faults.between(1_000, 60_000), () -> end(TaskState.TASK_FAILED));
        }
    }

    /** The agent has restarted after a crash. */
    void recovered(SimulatedLoop agentLoop) {
        loop = agentLoop;
        resend = FIRST_RESEND;
        restarter = null;
        if (unseen != null) {
            seen(unseen);
        } else if (alive && killing) {
            endSoon();
        } else if (alive && latest.state() == TaskState.TASK_STARTING) {
            report(TaskState.TASK_RUNNING);
        }
    }

    long startNanos() {
        return startNanos;
    }

    boolean isEnding() {
        return killing;
    }

    /** Its process has done its work. */
    void finish() {
        end(TaskState.TASK_FINISHED);
    }

    /** The agent ends it; nobody has ordered that. */
    void evict(String message) {
        eviction = message;
        killing = true;
        endSoon();
    }

    /** Its process fails. */
    void fail() {
        end(TaskState.TASK_FAILED);
    }

    /** The machine has lost power. */
    void powerLost() {
        die();
        unseen = null;
        restarter = null;
    }

    /** The agent has restarted after a reboot of its machine. */
    void rebooted(SimulatedLoop agentLoop) {
        loop = agentLoop;
        resend = FIRST_RESEND;
        if (!latest.state().terminal()) {
            report(TaskState.TASK_GONE);
        }
    }

    void kill() {
        release();
        if (alive && !killing) {
            killing = true;
            observer.killed(latest.state());
            endSoon();
        }
    }

    private void endSoon() {
        if (alive) {
            SimulatedTime.Event unused = time.after(faults.between(5, 2_000), () -> end(TaskState.TASK_KILLED));
        }
    }

    /** The framework was removed: the process ends without a status update. */
    void forget() {
        if (restarter != null) {
            restarter.cancel();
        }
        die();
        reports.clear();
        cancel();
    }

    /** Sends the oldest pending status update. */
    void sendNow() {
        TaskStatus oldest = reports.peek();
        SimulatedLoop present = loop;
        if (oldest == null || present == null) {
            return;
        }
        outlet.send(oldest, latest.state());
        cancel();
        timer = present.schedule(resend, this::sendNow);
        resend = resend.multipliedBy(2).compareTo(Duration.ofMinutes(10)) > 0
                ? Duration.ofMinutes(10)
                : resend.multipliedBy(2);
    }

    /** A status update is acknowledged. Returns true if it was the last one of a task that has ended. */
    boolean acknowledged(UUID uuid) {
        TaskStatus oldest = reports.peek();
        if (oldest == null || !uuid.equals(oldest.uuid())) {
            return false;
        }
        reports.remove();
        cancel();
        resend = FIRST_RESEND;
        sendNow();
        return reports.isEmpty() && latest.state().terminal();
    }

    private void end(TaskState state) {
        if (!alive) {
            return;
        }
        die();
        if (loop != null && !loop.isCrashed()) {
            seen(state);
        } else {
            unseen = state;
        }
    }

    /** Makes it one that its agent restarts. */
    void restartWithout(MasterContact master) {
        contact = master;
    }

    int restarts() {
        return restarts;
    }

    /** Reports an end that is held back. */
    void release() {
        if (restarter != null) {
            restarter.release();
        }
    }

    private void seen(TaskState end) {
        Runnable report = () -> {
            unseen = null;
            report(end);
        };
        if (contact == null || killing) {
            report.run();
            return;
        }
        unseen = end;
        if (restarter == null) {
            restarter = new Restarter(Objects.requireNonNull(loop), contact, ids.random());
        }
        restarter.ended(report, () -> {
            unseen = null;
            alive = true;
            observer.restarted();
            report(TaskState.TASK_RUNNING, Map.of(TaskStatus.RESTARTS_LABEL, String.valueOf(++restarts)));
        });
    }

    private void die() {
        if (alive) {
            alive = false;
            observer.over();
        }
    }

    private void report(TaskState state) {
        report(state, Map.of());
    }

    private void report(TaskState state, Map<String, String> labels) {
        latest = TaskStatus.of(info.taskId(), state, TaskStatus.Source.SOURCE_EXECUTOR, time.now())
                .withUuid(ids.uuid())
                .with(CheckResults.NONE, new TaskStatus.Attached(null, Bytes.NONE, labels))
                .on(agent);
        if (eviction != null && state == TaskState.TASK_KILLED) {
            latest = latest.because(TaskStatus.Reason.REASON_CONTAINER_PREEMPTED, eviction);
        }
        observer.made(latest);
        reports.add(latest);
        if (reports.size() == 1) {
            resend = FIRST_RESEND;
            sendNow();
        }
    }

    private void cancel() {
        if (timer != null) {
            timer.cancel();
            timer = null;
        }
    }
}
