package io.slipway.agent.task;

import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskInfo;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a task runs, by the rules of Mesos. Pure.
 *
 * @param entrypoint replaces that of the image; null to keep it, and for a process
 * @param arguments of the entry point, empty for those of the image; for a process they begin with the program
 * @see <a href="https://mesos.apache.org/documentation/latest/container-image/">Mesos: container images</a>
 */
record TaskCommand(@Nullable List<String> entrypoint, List<String> arguments) {
    static TaskCommand of(TaskInfo task) {
        CommandInfo command = task.command();
        ContainerInfo container = task.container();
        String value = Objects.requireNonNullElse(command.value(), "");
        List<String> afterName = command.arguments().stream().skip(1).toList();
        if (container == null || container.image() == null) {
            return new TaskCommand(null, command.shell() ? List.of("/bin/sh", "-c", value) : join(value, afterName));
        }
        if (command.value() == null) {
            return new TaskCommand(null, command.arguments());
        }
        if (command.shell()) {
            return new TaskCommand(List.of("/bin/sh"), List.of("-c", value));
        }
        return container.type() == ContainerInfo.Type.DOCKER
                ? new TaskCommand(null, join(value, command.arguments()))
                : new TaskCommand(List.of(value), afterName);
    }

    private static List<String> join(String first, List<String> rest) {
        return Stream.concat(Stream.of(first), rest.stream()).toList();
    }
}
