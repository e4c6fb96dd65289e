package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.marathonapi.Constraint.Operator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads the stored {@code run} of a job as an app with one instance. Jobs have the rules and permissions of apps, as in
 * Metronome.
 */
public final class JobAsApp {
    private JobAsApp() {}

    /**
     * @param run may get the standard spelling of its choices
     * @throws ValidationFailure with the paths of the fields in the job
     */
    public static AppDefinition read(PathId id, Map<String, String> labels, JsonNode run) {
        Findings findings = new Findings();
        JsonFields fields = new JsonFields("StoredRun", run, Layout.JOB.task(), findings);
        AppBuilder app = AppDefinition.of(id);
        AppReader.command(fields, app);
        AppReader.resources(fields, app);
        app.resourceLimits(fields.object("resourceLimits", AppReader::resourceLimits))
                .constraints(fields.part("placement").objects("constraints", JobAsApp::constraint));
        Container container = container(fields);
        AppReader.sandbox(fields, fields.objects("artifacts", AppReader::fetch), app.container(container));
        network(fields, run.path("networks"), container, app);
        labels.forEach((name, value) -> JsonFields.checkText(value, "/labels/" + name, findings));
        app.labels(labels)
                .scheduling(Scheduling.read(fields))
                .taskKillGracePeriodSeconds(fields.integer("taskKillGracePeriodSeconds"));
        refuse(findings.wrong());
        AppDefinition read = withStrategies(app.build());
        refuse(Stream.concat(findings.broken().stream(), AppRules.check(read, Layout.JOB).stream())
                .toList());
        return read;
    }

    private static void refuse(List<ValidationFailure.Violation> violations) {
        if (!violations.isEmpty()) {
            throw ValidationFailure.notValid(violations);
        }
    }

    private static Constraint constraint(JsonFields fields) {
        JsonNode attribute = fields.get("attribute");
        JsonNode value = fields.get("value");
        return new Constraint(
                attribute == null ? "" : attribute.asText(),
                fields.choice("operator", Operator.class, Operator.IS, Operator::name),
                value == null ? null : value.asText());
    }

    private static @Nullable Container container(JsonFields fields) {
        boolean docker = fields.has("docker");
        Container.Docker image =
                docker ? fields.object("docker", ContainerReader::docker) : fields.object("ucr", JobAsApp::ucr);
        if (image == null
                && Objects.requireNonNullElse(fields.get("volumes"), AppJson.object())
                        .isEmpty()) {
            return null;
        }
        return new Container(
                docker ? Container.Type.DOCKER : Container.Type.MESOS,
                image,
                List.of(),
                fields.objects("volumes", ContainerReader::volume),
                fields.object("linuxInfo", ContainerReader::linuxInfo));
    }

    private static Container.Docker ucr(JsonFields fields) {
        JsonFields image = fields.part("image");
        return new Container.Docker(
                image.text("id", ""),
                image.flagOrDefault("forcePull"),
                fields.flagOrDefault("privileged"),
                List.of(),
                fields.object("pullConfig", inner -> inner.required("secret")));
    }

    /**
     * A job has no ports. Stored jobs may rely on two exceptions, in which it gets the implied port of an app: a
     * process without volumes in a container network, and the mode {@code host} in another spelling.
     */
    private static void network(JsonFields fields, JsonNode given, @Nullable Container container, AppBuilder app) {
        String mode = given.path(0).path("mode").asText();
        if (given.isEmpty() || mode.equals(Network.Mode.HOST.text())) {
            return;
        }
        app.networks(fields.objects("networks", AppReader::network));
        if (mode.equalsIgnoreCase(Network.Mode.HOST.text())) {
            app.portDefinitions(List.of(new PortDefinition(0, "tcp", "default", Map.of())));
        } else if (container == null) {
            Integer hostPort = mode.equals(Network.Mode.BRIDGE.text()) ? Integer.valueOf(0) : null;
            PortMapping port = new PortMapping(0, hostPort, 0, "tcp", "default", Map.of(), List.of());
            app.container(new Container(Container.Type.MESOS, null, List.of(port), List.of(), null));
        }
    }

    /** Strategies have no effect on a job, but the rules expect those that fit its volumes and labels. */
    private static AppDefinition withStrategies(AppDefinition job) {
        boolean external = job.container() != null
                && job.container().volumes().stream().anyMatch(Volume.External.class::isInstance);
        AppBuilder app =
                job.with().upgradeStrategy(AppSpecs.usualUpgrade(job.isSingleInstance(), external || job.isResident()));
        if (job.isResident()) {
            app.unreachableStrategy(new UnreachableStrategy.Disabled()).residency(Residency.DEFAULT);
        }
        return app.build();
    }
}
