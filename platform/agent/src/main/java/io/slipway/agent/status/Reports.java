package io.slipway.agent.status;

import io.slipway.agent.checkpoint.ReportRecord;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.mesosapi.agent.FromAgent;
import io.slipway.runtime.loop.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the reports of one task until they are acknowledged. They are saved to disk first, so that a restarted agent
 * can send them again. If that fails, they are sent all the same: a report that may get lost is better than none.
 * Owner: the agent's loop.
 */
public final class Reports {
    private static final Logger LOG = LoggerFactory.getLogger(Reports.class);

    private final FrameworkId frameworkId;
    private final TaskId taskId;
    private final ContainerId containerId;
    private final EventLoop loop;
    private final Outlet outlet;
    private final ReportStream stream;
    private EventLoop.@Nullable Timer resend;
    private boolean connected;
    private boolean closed;
    private long version;
    private long saved;
    private boolean saving;
    private final List<Runnable> afterSave = new ArrayList<>();

    /** Sends and saves the reports. Methods are called on the loop and do not block. */
    public interface Outlet {
        /** Sends to the master; drops the update without a session. */
        void send(FromAgent.Update update);

        /** Saves to disk. For one container, a save starts when the one before is complete. */
        CompletableFuture<Void> save(ContainerId id, ReportRecord record);

        /** The task has ended, and all its reports are acknowledged. */
        void finished(FrameworkId frameworkId, TaskId taskId);
    }

    /**
     * @param record the reports when the agent was last restarted; {@link ReportRecord#NONE} for a new task
     */
    public Reports(
            FrameworkId frameworkId,
            TaskId taskId,
            ContainerId containerId,
            ReportRecord record,
            EventLoop loop,
            Outlet outlet) {
        this.frameworkId = frameworkId;
        this.taskId = taskId;
        this.containerId = containerId;
        this.loop = loop;
        this.outlet = outlet;
        this.stream = new ReportStream(record);
    }

    /**
     * Reports {@code status}. With a uuid it is sent until it is acknowledged; without one it is sent once, and only if
     * there is a session.
     */
    public void report(TaskStatus status) {
        if (status.uuid() == null) {
            stream.setLatest(status);
            if (connected && stream.head() == null && !closed) {
                outlet.send(new FromAgent.Update(frameworkId, status, status.state()));
            }
            return;
        }
        boolean next = stream.add(status);
        save();
        if (next) {
            sendHead();
        }
    }

    /**
     * Reports an update of an executor, unless it is there already: an executor repeats it until it is acknowledged.
     *
     * @param then runs when it is on disk, or could not be written
     */
    public void reportOnce(TaskStatus status, Runnable then) {
        TaskStatus latest = stream.latest();
        boolean known = (latest != null && Objects.equals(latest.uuid(), status.uuid()))
                || stream.has(Objects.requireNonNull(status.uuid()));
        if (!known) {
            report(status);
        }
        if (saved == version) {
            then.run();
        } else {
            afterSave.add(then);
        }
    }

    /** The framework has acknowledged the report {@code uuid}. */
    public void acknowledge(UUID uuid) {
        if (!stream.acknowledge(uuid)) {
            LOG.debug("task {}: ignored acknowledgement {}, which is not for the latest report sent", taskId, uuid);
            return;
        }
        stopResending();
        if (stream.finished()) {
            outlet.finished(frameworkId, taskId);
            return;
        }
        save();
        sendHead();
    }

    /** A session has started: the report that is not acknowledged is sent again. */
    public void connected() {
        connected = true;
        stream.resetBackoff();
        stopResending();
        sendHead();
    }

    /** The session has ended; reports wait for the next one. */
    public void disconnected() {
        connected = false;
        stopResending();
    }

    /** Stops sending. */
    public void close() {
        closed = true;
        stopResending();
    }

    /** The latest report; null before the first. */
    public @Nullable TaskStatus latest() {
        return stream.latest();
    }

    /** Whether the task has ended and all its reports are acknowledged. */
    public boolean finished() {
        return stream.finished();
    }

    private void save() {
        version++;
        if (!saving) {
            saveNow();
        }
    }

    private void saveNow() {
        saving = true;
        long writing = version;
        outlet.save(containerId, stream.record())
                .whenComplete((done, failure) -> runOnLoop(() -> saved(writing, failure)));
    }

    private void saved(long written, @Nullable Throwable failure) {
        saving = false;
        if (failure != null) {
            LOG.error(
                    "cannot save the reports of task {} to disk; sending them all the same: {}",
                    taskId,
                    failure.toString());
        }
        boolean waited = saved < version;
        saved = written;
        if (written == version) {
            List<Runnable> due = List.copyOf(afterSave);
            afterSave.clear();
            due.forEach(Runnable::run);
        }
        if (closed) {
            return;
        }
        if (written < version) {
            saveNow();
        }
        if (waited && resend == null) {
            sendHead();
        }
    }

    /** Sends the oldest report if it is on disk, and schedules the retry. */
    private void sendHead() {
        TaskStatus head = stream.head();
        if (head == null || !connected || closed || saved < version) {
            return;
        }
        TaskStatus latest = stream.latest();
        TaskState latestState = latest == null ? head.state() : latest.state();
        outlet.send(new FromAgent.Update(frameworkId, head, latestState));
        stopResending();
        resend = loop.schedule(stream.nextBackoff(), () -> {
            resend = null;
            sendHead();
        });
    }

    private void stopResending() {
        if (resend != null) {
            resend.cancel();
            resend = null;
        }
    }

    private void runOnLoop(Runnable action) {
        if (loop.inLoop()) {
            action.run();
        } else {
            loop.execute(action);
        }
    }
}
