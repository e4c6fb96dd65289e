package io.slipway.scheduler.launch;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Container;
import io.slipway.marathonapi.EnvValue;
import io.slipway.marathonapi.PortRequest;
import io.slipway.marathonapi.Timestamps;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

/**
 * The environment variables of a task. The app's own variables override those of the scheduler.
 *
 * @see <a href="https://mesosphere.github.io/marathon/docs/task-environment-vars.html">Marathon: task environment</a>
 */
final class TaskEnvironment {
    private static final String TASK_ID = "MESOS_TASK_ID";
    private static final String HOST = "HOST";
    private static final String INDEX = "SLIPWAY_INSTANCE_INDEX";
    private static final int MAX_LABEL_KEY = 493;
    private static final int MAX_LABEL_VALUE = 512;

    private final AppDefinition app;
    private final Constants constants;
    private final TaskSpec spec;
    private final Map<String, String> variables = new LinkedHashMap<>();

    /** The values that all tasks of an app share. They are created once, so that the tasks share the objects. */
    record Constants(
            String id,
            String version,
            String cpus,
            String mem,
            String disk,
            String gpus,
            Map<String, String> labels,
            String labelNames,
            List<PortRequest> ports) {
        static Constants of(AppDefinition app) {
            Map<String, String> labels = labelVariables(app.labels());
            return new Constants(
                    app.id().toString(),
                    Timestamps.format(app.version()),
                    Double.toString(app.cpus()),
                    Double.toString(app.mem()),
                    Double.toString(app.disk()),
                    Integer.toString(app.gpus()),
                    labels,
                    String.join(" ", labels.keySet()),
                    app.portRequests());
        }
    }

    /** Labels whose names and values can be passed as variables, by the suffix of the variable. */
    static Map<String, String> labelVariables(Map<String, String> all) {
        Map<String, String> labels = new LinkedHashMap<>();
        all.forEach((key, value) -> {
            if (key.length() < MAX_LABEL_KEY && value.length() < MAX_LABEL_VALUE) {
                labels.put(key.replaceAll("[^a-zA-Z0-9_]+", "_").toUpperCase(Locale.ROOT), value);
            }
        });
        return labels;
    }

    private TaskEnvironment(AppDefinition app, Constants constants, TaskSpec spec) {
        this.app = app;
        this.constants = constants;
        this.spec = spec;
    }

    static Map<String, String> of(AppDefinition app, Constants constants, TaskSpec spec) {
        TaskEnvironment environment = new TaskEnvironment(app, constants, spec);
        environment.addIdentity();
        environment.addResources();
        environment.addLabels();
        if (hasPortVariables(app)) {
            environment.addPorts();
        } else {
            environment.variables.remove(HOST);
        }
        app.env().forEach((name, value) -> {
            if (value instanceof EnvValue.Text text) {
                environment.variables.put(name, text.value());
            } else {
                environment.variables.remove(name); // the agent sets it
            }
        });
        return environment.variables;
    }

    /**
     * The variables that differ between tasks of an app without ports, and are not set by the app itself. All other
     * variables are equal for all of its tasks.
     */
    static Map<String, String> particular(AppDefinition app, TaskSpec spec) {
        Map<String, String> values = new HashMap<>();
        values.put(TASK_ID, spec.taskId().value());
        if (hasPortVariables(app)) {
            values.put(HOST, spec.hostname());
        }
        values.put(INDEX, Integer.toString(spec.index()));
        app.env().forEach((name, value) -> {
            if (value instanceof EnvValue.Text) {
                values.remove(name);
            }
        });
        return values;
    }

    private static boolean hasPortVariables(AppDefinition app) {
        return !"false".equals(app.labels().get(AppDefinition.PORT_VARIABLES_LABEL));
    }

    private void addIdentity() {
        put(TASK_ID, spec.taskId().value());
        put("MARATHON_APP_ID", constants.id());
        put("MARATHON_APP_VERSION", constants.version());
        Container container = app.container();
        Container.Docker docker = container == null ? null : container.docker();
        if (container != null && container.type() == Container.Type.DOCKER && docker != null) {
            put("MARATHON_APP_DOCKER_IMAGE", docker.image());
        }
        put("MARATHON_APP_ENFORCE_GROUP_ROLE", spec.enforceGroupRole() ? "TRUE" : "FALSE");
        put(HOST, spec.hostname());
        put("SLIPWAY_URL", spec.frontDoor());
        put(INDEX, Integer.toString(spec.index()));
    }

    private void addResources() {
        put("MARATHON_APP_RESOURCE_CPUS", constants.cpus());
        put("MARATHON_APP_RESOURCE_MEM", constants.mem());
        put("MARATHON_APP_RESOURCE_DISK", constants.disk());
        put("MARATHON_APP_RESOURCE_GPUS", constants.gpus());
    }

    private void addLabels() {
        put("MARATHON_APP_LABELS", constants.labelNames());
        constants.labels().forEach((key, value) -> put("MARATHON_APP_LABEL_" + key, value));
    }

    private void addPorts() {
        List<PortRequest> requests = constants.ports();
        List<String> assigned = new ArrayList<>();
        for (int i = 0; i < requests.size(); i++) {
            PortRequest request = requests.get(i);
            String port = Integer.toString(spec.effectivePort(request, i));
            put("PORT" + i, port);
            put("PORT_" + (request.requested() == 0 ? port : Integer.toString(request.requested())), port);
            String name = request.name();
            if (name != null) {
                put("PORT_" + name.toUpperCase(Locale.ROOT), port);
            }
            if (spec.ports().get(i) > 0) {
                assigned.add(port);
            }
        }
        if (!assigned.isEmpty()) {
            put("PORT", assigned.get(0));
            put("PORTS", String.join(",", assigned));
        }
    }

    private void put(String name, String value) {
        variables.put(Objects.requireNonNull(name), value);
    }
}
