package io.slipway.jobs.definition;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppJson;
import io.slipway.marathonapi.EnvValue;
import io.slipway.marathonapi.JobAsApp;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.marathonapi.catalogue.Catalogue;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A job as an app with one instance. Runs are placed and started like instances of apps, as in Metronome, so jobs have
 * the rules of apps for artefacts, constraints, secrets and so on.
 */
public final class JobApp {
    private static final List<String> OF_RUN = Catalogue.names("StoredRun", field -> true);

    private JobApp() {}

    /**
     * Converts a job.
     *
     * @throws ValidationFailure with the paths of the fields in the job
     */
    public static AppDefinition of(Job job) {
        return JobAsApp.read(job.path(), job.labels(), job.run().json());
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
        ObjectNode run = json.deepCopy()
                .retain(OF_RUN)
                .remove(List.of("networks", "everyNode", "disruptionPercent"))
                .put("maxLaunchDelay", Integer.MAX_VALUE);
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
