package io.slipway.scheduler.launch;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.EnvValue;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.Timestamps;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.marathonapi.template.ContainerTemplate;
import io.slipway.marathonapi.template.TaskTemplate;
import io.slipway.mesosapi.TaskId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * The environment variables for the tasks of one container. Marathon has two conventions: the own variables of a single
 * task override those of the scheduler, and in a group it is the reverse. Ports and resources have other names, too.
 *
 * @see <a href="https://mesosphere.github.io/marathon/docs/task-environment-vars.html">Marathon: task environment</a>
 */
final class TaskEnvironment {
    private static final String TASK_ID = "MESOS_TASK_ID";
    private static final String HOST = "HOST";
    private static final String INDEX = "SLIPWAY_INSTANCE_INDEX";
    private static final int MAX_LABEL_KEY = 493;
    private static final int MAX_LABEL_VALUE = 512;

    private final TaskTemplate template;
    private final ContainerTemplate container;
    private final boolean hasPortVariables;
    private final Map<String, String> identity = new LinkedHashMap<>();
    private final Map<String, String> resources = new LinkedHashMap<>();
    private final Map<String, String> labels = new LinkedHashMap<>();

    TaskEnvironment(TaskTemplate template, ContainerTemplate container) {
        RunSpec spec = template.spec();
        this.template = template;
        this.container = container;
        this.hasPortVariables = Labels.named(AppDefinition.PORT_VARIABLES_LABEL).isOn(spec.labels());
        identity.put("MARATHON_APP_ID", spec.id().toString());
        identity.put("MARATHON_APP_VERSION", Timestamps.format(spec.version()));
        if (container.engine() == Container.Type.DOCKER && container.image() != null) {
            identity.put("MARATHON_APP_DOCKER_IMAGE", container.image().image());
        }
        String prefix = template.isGroup() ? "MARATHON_CONTAINER_RESOURCE_" : "MARATHON_APP_RESOURCE_";
        // All tasks of a cluster share these names.
        resources.put(
                (prefix + "CPUS").intern(), Double.toString(container.size().cpus()));
        resources.put(
                (prefix + "MEM").intern(), Double.toString(container.size().mem()));
        resources.put(
                (prefix + "DISK").intern(), Double.toString(container.size().disk()));
        resources.put(
                (prefix + "GPUS").intern(), Integer.toString(container.size().gpus()));
        Map<String, String> bySuffix = labelVariables(spec.labels());
        labels.put("MARATHON_APP_LABELS", String.join(" ", bySuffix.keySet()));
        bySuffix.forEach((suffix, value) -> labels.put("MARATHON_APP_LABEL_" + suffix, value));
    }

    /** Labels whose names and values can be passed as variables, by the suffix of the variable. */
    private static Map<String, String> labelVariables(Map<String, String> all) {
        Map<String, String> labels = new LinkedHashMap<>();
        all.forEach((key, value) -> {
            if (key.length() < MAX_LABEL_KEY && value.length() < MAX_LABEL_VALUE) {
                labels.put(key.replaceAll("[^a-zA-Z0-9_]+", "_").toUpperCase(Locale.ROOT), value);
            }
        });
        return labels;
    }

    /** @param ports those of the whole instance */
    Map<String, String> of(TaskSpec spec, List<TaskPort> ports, TaskId id) {
        Map<String, String> variables = new LinkedHashMap<>();
        if (template.isGroup()) {
            addOwn(variables);
            addInstance(variables, spec);
            variables.putAll(labels);
            ports.forEach(port -> addEndpoint(variables, port));
            variables.put(TASK_ID, id.value());
            variables.put("MARATHON_CONTAINER_ID", container.name());
            variables.putAll(resources);
            return variables;
        }
        variables.put(TASK_ID, id.value());
        addInstance(variables, spec);
        variables.putAll(resources);
        variables.putAll(labels);
        if (hasPortVariables) {
            addPorts(variables, ports);
        } else {
            variables.remove(HOST);
        }
        addOwn(variables);
        return variables;
    }

    /** The variables that can differ between single tasks without ports. All others are equal. */
    Map<String, String> particular(TaskSpec spec) {
        Map<String, String> values = new HashMap<>();
        values.put(TASK_ID, spec.taskId().value());
        values.put(HOST, spec.hostname());
        values.put(INDEX, Integer.toString(spec.index()));
        container.program().environments().forEach(own -> values.keySet().removeAll(own.keySet()));
        return values;
    }

    private void addOwn(Map<String, String> variables) {
        for (Map<String, EnvValue> own : container.program().environments()) {
            own.forEach((name, value) -> {
                if (value instanceof EnvValue.Text text) {
                    variables.put(name, text.value());
                } else if (!template.isGroup()) {
                    variables.remove(name); // the agent sets it
                }
            });
        }
    }

    private void addInstance(Map<String, String> variables, TaskSpec spec) {
        variables.putAll(identity);
        variables.put("MARATHON_APP_ENFORCE_GROUP_ROLE", spec.enforceGroupRole() ? "TRUE" : "FALSE");
        variables.put(HOST, spec.hostname());
        variables.put("SLIPWAY_URL", spec.frontDoor());
        variables.put(INDEX, Integer.toString(spec.index()));
    }

    private static void addPorts(Map<String, String> variables, List<TaskPort> ports) {
        List<String> assigned = new ArrayList<>();
        for (int i = 0; i < ports.size(); i++) {
            PortRequest request = ports.get(i).request();
            String port = Integer.toString(ports.get(i).reachable());
            variables.put("PORT" + i, port);
            variables.put("PORT_" + (request.requested() == 0 ? port : Integer.toString(request.requested())), port);
            if (request.name() != null) {
                variables.put("PORT_" + request.name().toUpperCase(Locale.ROOT), port);
            }
            if (ports.get(i).isOnHost()) {
                assigned.add(port);
            }
        }
        if (!assigned.isEmpty()) {
            variables.put("PORT", assigned.get(0));
            variables.put("PORTS", String.join(",", assigned));
        }
    }

    /** The end of the names of an endpoint's variables. */
    static String endpointName(PortRequest endpoint) {
        return Objects.requireNonNull(endpoint.name()).toUpperCase(Locale.ROOT).replace('-', '_');
    }

    private void addEndpoint(Map<String, String> variables, TaskPort port) {
        String name = endpointName(port.request());
        Integer given = port.request().containerPort();
        boolean same = template.spec().usesHostNetwork() || (port.isOnHost() && Objects.equals(given, 0));
        Integer inside = same ? Integer.valueOf(port.host()) : given;
        if (port.isOnHost()) {
            variables.put("EP_HOST_" + name, Integer.toString(port.host()));
        }
        if (inside != null) {
            variables.put("EP_CONTAINER_" + name, inside.toString());
            variables.put("ENDPOINT_" + name, inside.toString());
        }
    }
}
