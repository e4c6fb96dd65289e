package io.slipway.jobs.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppJson;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.EnvValue;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A job as an app with one instance. Runs are placed and started like instances of apps, as in Metronome, so jobs have
 * the rules of apps for artefacts, constraints, secrets and so on.
 */
public final class JobApp {
    private static final List<String> SAME = List.of(
            "cmd",
            "args",
            "user",
            "env",
            "secrets",
            "files",
            "cpus",
            "mem",
            "disk",
            "gpus",
            "resourceLimits",
            "tty",
            "taskKillGracePeriodSeconds",
            "priority",
            "revocable",
            "preferences");

    private static final Map<String, String> RENAMED = Map.of(
            "/fetch", "/artifacts",
            "/constraints", "/placement/constraints",
            "/container/volumes", "/volumes",
            "/container/docker", "/docker");

    private JobApp() {}

    /**
     * Converts a job.
     *
     * @throws ValidationFailure with the paths of the fields in the job
     */
    public static AppDefinition of(Job job) {
        ObjectNode run = job.run().json();
        ObjectNode app = Json.object();
        SAME.forEach(name -> {
            if (run.hasNonNull(name)) {
                app.set(name, run.get(name));
            }
        });
        app.set("fetch", run.path("artifacts"));
        app.set("constraints", constraints(run));
        addContainer(run, app);
        ObjectNode labels = app.putObject("labels");
        job.labels().forEach(labels::put);
        try {
            return AppSpecs.apply(new AppUpdate(job.path(), app), null, false);
        } catch (ValidationFailure e) {
            throw ValidationFailure.notValid(e.violations().stream()
                    .map(one -> new Violation(path(one.path()), one.message(), one.hint()))
                    .toList());
        }
    }

    private static void addContainer(ObjectNode run, ObjectNode app) {
        ObjectNode container = Json.object().put("type", run.has("docker") ? "DOCKER" : "MESOS");
        container.set("volumes", run.path("volumes"));
        if (run.has("docker")) {
            container.set("docker", run.get("docker"));
        } else if (run.has("ucr")) {
            container
                    .putObject("docker")
                    .put("image", run.at("/ucr/image/id").asText())
                    .put("forcePullImage", run.at("/ucr/image/forcePull").asBoolean())
                    .put("privileged", run.at("/ucr/privileged").asBoolean());
        }
        if (run.path("ucr").has("pullConfig")) {
            container.withObjectProperty("docker").set("pullConfig", run.at("/ucr/pullConfig"));
        }
        if (run.has("linuxInfo")) {
            container.set("linuxInfo", run.get("linuxInfo"));
        }
        JsonNode networks = run.path("networks");
        if (!networks.isEmpty() && !networks.path(0).path("mode").asText().equals("host")) {
            app.set("networks", networks);
            container.set("portMappings", Json.array());
        } else {
            app.set("portDefinitions", Json.array());
        }
        if (container.has("docker") || !run.path("volumes").isEmpty()) {
            app.set("container", container);
        }
    }

    private static ArrayNode constraints(ObjectNode run) {
        ArrayNode constraints = Json.array();
        run.path("placement").path("constraints").forEach(constraint -> {
            ArrayNode one = constraints.addArray();
            one.add(constraint.path("attribute")).add(constraint.path("operator"));
            if (constraint.has("value")) {
                one.add(constraint.path("value"));
            }
        });
        return constraints;
    }

    /** Converts the path of a field of the app to the one in the job. */
    private static String path(String path) {
        if (path.startsWith("/labels") || path.equals("/id")) {
            return path;
        }
        for (Map.Entry<String, String> renamed : RENAMED.entrySet()) {
            if (path.startsWith(renamed.getKey())) {
                return "/run" + renamed.getValue()
                        + path.substring(renamed.getKey().length());
            }
        }
        return path.equals("/") ? "/run" : "/run" + path;
    }

    /** The app with these variables, which override its own. */
    public static AppDefinition with(AppDefinition app, Map<String, String> variables) {
        Map<String, EnvValue> all = new LinkedHashMap<>(app.env());
        variables.forEach((name, value) -> all.put(name, new EnvValue.Text(value)));
        return app.with().env(all).build();
    }

    /** The reverse of {@link #of}, for the job of a release. It has some fields that Metronome's jobs lack. */
    public static RunTemplate template(AppDefinition app) {
        ObjectNode json = AppJson.write(app);
        ObjectNode run = json.deepCopy().retain(SAME).put("maxLaunchDelay", Integer.MAX_VALUE);
        run.putObject("restart").put("policy", RunTemplate.Restart.NEVER.name());
        run.set("artifacts", json.withArrayProperty("fetch"));
        run.set("networks", json.withArrayProperty("networks"));
        ObjectNode container = json.withObjectProperty("container");
        run.set("volumes", container.withArrayProperty("volumes"));
        if (container.get("docker") instanceof ObjectNode docker
                && !container.path("type").asText().equals("DOCKER")) {
            ObjectNode ucr = docker.deepCopy().retain("privileged", "pullConfig");
            ucr.putObject("image")
                    .put("id", docker.path("image").asText())
                    .put("kind", "docker")
                    .put("forcePull", docker.path("forcePullImage").asBoolean());
            run.set("ucr", ucr);
            container.remove("docker");
        }
        run.setAll(container.retain("docker", "linuxInfo"));
        ArrayNode constraints = run.putObject("placement").putArray("constraints");
        for (JsonNode one : json.path("constraints")) {
            String operator = one.path(1).asText().replace("CLUSTER", "IS");
            if (!one.path(2).asText().isEmpty()
                    && List.of("IS", "LIKE", "UNLIKE").contains(operator)) {
                constraints
                        .addObject()
                        .put("attribute", one.path(0).asText())
                        .put("operator", operator)
                        .set("value", one.get(2));
            }
        }
        return new RunTemplate(run);
    }
}
