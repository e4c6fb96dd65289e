package io.slipway.agent.container;

import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskOptions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a container with an image needs beyond that of a process.
 *
 * @param name the image, as the task names it
 * @param container networks, mounts and options
 * @param entrypoint the program to which the container's command is passed; null for that of the image
 * @param task whose container it is
 * @param group identifies the task's group on this agent; null without one
 * @param options for its settings of the kernel
 * @param gpus how many GPUs it gets
 */
public record ImageSpec(
        String name,
        ContainerInfo container,
        @Nullable List<String> entrypoint,
        TaskId task,
        @Nullable String group,
        TaskOptions options,
        int gpus) {
    /** Where the container sees its sandbox, as in Mesos. */
    public static final String SANDBOX = "/mnt/mesos/sandbox";
}
