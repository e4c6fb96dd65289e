package io.slipway.scheduler.inplace;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.TaskId;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Makes agents fetch images ahead of the tasks that need them. Thread-safe; does not block. */
@FunctionalInterface
public interface ImagePuller {

    /** For a scheduler that does not reach agents: tasks fetch their images when they start. */
    ImagePuller NONE = pull -> CompletableFuture.completedFuture(true);

    /**
     * An image for the successor of a running task.
     *
     * @param secret the path of the secret with its login; null without one
     * @param labels those of the next task
     * @param inherited the paths at which it gets the volumes of earlier images
     * @param mounted the paths at which its definition mounts something
     */
    record Pull(
            AgentId agent,
            TaskId task,
            String image,
            boolean force,
            @Nullable String secret,
            Map<String, String> labels,
            List<String> inherited,
            List<String> mounted) {}

    /** Returns false if the agent needs more time, and is to be asked again. The messages of failures are for users. */
    CompletableFuture<Boolean> pull(Pull pull);
}
