package io.slipway.agent.container;

import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskFile;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskOptions;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
 * @param files the config files to mount, by their paths on the host
 * @param gpus how many GPUs it gets
 * @param inherited the paths of the volumes that it only has because an earlier task's image had them
 */
public record ImageSpec(
        String name,
        ContainerInfo container,
        @Nullable List<String> entrypoint,
        TaskId task,
        @Nullable String group,
        TaskOptions options,
        Map<Path, TaskFile> files,
        int gpus,
        List<String> inherited) {
    /** Where the container sees its sandbox, as in Mesos. */
    public static final String SANDBOX = "/mnt/mesos/sandbox";
}
