package io.slipway.endpoints;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/**
 * The scheduler, for other components of its master, with all permissions. These can lead before the scheduler has read
 * the log, and must not take the apps that it lacks until then for removed. So all calls fail unless it leads. A change
 * that it refuses fails with an {@link io.slipway.marathonapi.ApiError}. Thread-safe.
 */
public interface SchedulerView {

    /** Empty if there is no such app or pod. */
    CompletableFuture<Optional<AppView>> app(PathId id);

    /** Ends a task, with or without its data. A task that has ended already is no error. */
    CompletableFuture<?> kill(String task, boolean wipe);

    /** Pauses an instance or resumes it, and returns whether that changed anything; 404 if it does not exist. */
    CompletableFuture<Boolean> pause(PathId app, int index, boolean pause);

    /** Scales an app without force, and returns the deployment; 409 if anybody has changed it since it was read. */
    CompletableFuture<String> scale(RunSpec read, int instances);

    /** Ends a deployment, and leaves its apps as they are. */
    CompletableFuture<?> end(String deployment);
}
