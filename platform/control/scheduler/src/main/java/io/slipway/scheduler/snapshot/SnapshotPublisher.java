package io.slipway.scheduler.snapshot;

import io.slipway.endpoints.EndpointPublisher;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** The newest snapshot for readers on other threads, and the endpoints that follow from it. Thread-safe. */
public final class SnapshotPublisher {
    private final EndpointPublisher endpoints = new EndpointPublisher();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile SchedulerSnapshot snapshot;

    /** @param empty the snapshot before any state is known */
    public SnapshotPublisher(SchedulerSnapshot empty) {
        this.snapshot = empty;
    }

    /** The newest one. */
    public SchedulerSnapshot snapshot() {
        return snapshot;
    }

    /** All apps with their endpoints. */
    public EndpointPublisher endpoints() {
        return endpoints;
    }

    /** Whether a task of an app runs, or has not finished stopping. */
    public boolean runs(String task) {
        return snapshot.task(task)
                .filter(one -> List.of("TASK_RUNNING", "TASK_KILLING").contains(one.state()))
                .isPresent();
    }

    /** Runs {@code listener} after each new snapshot. It must not block. */
    public void onSnapshot(Runnable listener) {
        listeners.add(listener);
    }

    /** Replaces the snapshot. Only on the scheduler's loop. */
    public void publish(SchedulerSnapshot next) {
        SchedulerSnapshot before = snapshot;
        snapshot = next;
        endpoints.publish(EndpointViews.next(endpoints.apps(), before, next));
        listeners.forEach(Runnable::run);
    }
}
