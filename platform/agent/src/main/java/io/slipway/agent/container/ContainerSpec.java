package io.slipway.agent.container;

import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ContainerInfo;
import java.nio.file.Path;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A container to launch.
 *
 * @param id unique on the machine
 * @param records an existing folder for what the containerizer must remember when the agent restarts; only the agent
 *     has access to it
 * @param sandbox an existing folder; the task's working folder, with its {@code stdout} and {@code stderr}
 * @param folders more folders that the task's user must own, such as persistent volumes
 * @param command the program and its arguments, at least the program; with an image the arguments of its entry point
 * @param environment all variables of the task
 * @param user the user it runs as; null for the agent's own
 * @param limits its resource limits
 * @param secrets the names of the variables whose values must never be written to disk. They may be missing from {@code
 *     environment} when an earlier agent process launched the container
 * @param image null for a process
 * @param terminal whether it gets a pseudo-terminal
 * @param confinement null for a task that is not kept apart from others
 * @param builds null for a task that builds no images
 */
public record ContainerSpec(
        ContainerId id,
        Path records,
        Path sandbox,
        List<Path> folders,
        List<String> command,
        Map<String, String> environment,
        @Nullable String user,
        ContainerLimits limits,
        Set<String> secrets,
        @Nullable ImageSpec image,
        boolean terminal,
        @Nullable Confinement confinement,
        @Nullable ImageBuilds builds) {
    /**
     * Copies the collections.
     *
     * @throws IllegalArgumentException without a program
     */
    public ContainerSpec {
        if (command.isEmpty() && image == null) {
            throw new IllegalArgumentException("container " + id + ": no program to run");
        }
        folders = List.copyOf(folders);
        command = List.copyOf(command);
        environment = Collections.unmodifiableMap(new LinkedHashMap<>(environment));
        secrets = Set.copyOf(secrets);
    }

    /** A process without secrets. */
    public ContainerSpec(
            ContainerId id,
            Path records,
            Path sandbox,
            List<Path> folders,
            List<String> command,
            Map<String, String> environment,
            @Nullable String user,
            ContainerLimits limits) {
        this(id, records, sandbox, folders, command, environment, user, limits, Set.of(), null, false, null, null);
    }

    /** The same with more variables. */
    public ContainerSpec withVariables(Map<String, String> more) {
        Map<String, String> all = new LinkedHashMap<>(environment);
        all.putAll(more);
        return new ContainerSpec(
                id,
                records,
                sandbox,
                folders,
                command,
                all,
                user,
                limits,
                secrets,
                image,
                terminal,
                confinement,
                builds);
    }

    @Override
    public String toString() {
        return "container " + id + " in " + sandbox;
    }

    /** Whether its image has one of its folders only through read-only mounts. */
    public boolean onlyReads(Path folder) {
        return image != null
                && image.container().mounts().stream()
                        .filter(mount -> mount.source().equals(new ContainerInfo.Source.HostPath(folder.toString())))
                        .map(ContainerInfo.Mount::readOnly)
                        .reduce(Boolean::logicalAnd)
                        .orElse(false);
    }
}
