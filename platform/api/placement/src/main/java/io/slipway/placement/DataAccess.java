package io.slipway.placement;

import io.slipway.marathonapi.Constraint;
import io.slipway.marathonapi.NamedVolume;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.template.MountTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskInfo;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Where the next tasks of a definition find their data.
 *
 * @param obstacle why none may start now; empty if they may
 * @param nodes those that have the data; empty if any node will do
 * @param volumes its named volumes, by the full names that it has for them
 */
public record DataAccess(String obstacle, List<AgentId> nodes, Map<String, ContainerInfo.Source.Named> volumes) {
    /** Of a definition whose tasks can start anywhere. */
    public static final DataAccess FREE = new DataAccess("", List.of(), Map.of());

    /** The field of the constraint for {@link #nodes}. */
    static final String FIELD = "@data";

    /** No task may start, for this reason. */
    public static DataAccess blocked(String why) {
        return new DataAccess(why, List.of(), Map.of());
    }

    /** Whether tasks may start somewhere. */
    public boolean isOpen() {
        return obstacle.isEmpty();
    }

    /** Whether a task may start on this agent. */
    public boolean allows(AgentId agent) {
        return isOpen() && (nodes.isEmpty() || nodes.contains(agent));
    }

    /** The requirements, limited to the nodes with the data. */
    public Requirements restrict(Requirements wanted) {
        return nodes.isEmpty()
                ? wanted
                : wanted.boundToData()
                        .with(new Constraint(
                                FIELD,
                                Constraint.Operator.LIKE,
                                nodes.stream()
                                        .distinct()
                                        .map(agent -> Pattern.quote(agent.value()))
                                        .collect(Collectors.joining("|"))));
    }

    /** Gives the task of the container with this index its named volumes. */
    public TaskInfo mount(TaskInfo task, RunSpec spec, int container) {
        if (volumes.isEmpty()) {
            return task;
        }
        List<ContainerInfo.Mount> mounts = new ArrayList<>();
        for (MountTemplate mount :
                TaskTemplate.of(spec).containers().get(container).mounts()) {
            if (mount.source() instanceof MountTemplate.Named named) {
                String name =
                        NamedVolume.fullName(spec.id().parent(), named.volume().name());
                mounts.add(new ContainerInfo.Mount(
                        mount.path(), mount.readOnly(), Objects.requireNonNull(volumes.get(name))));
            }
        }
        return task.mounting(mounts);
    }
}
