package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A job that has to succeed before a release moves requests, such as a migration. It is written like an app.
 *
 * @param given its id, and the fields of an app that the request has
 * @param from the app, pod or container of a pod whose new version provides the other fields; null for none
 * @param dependencies apps, pods and groups that have to serve first, and jobs that have to succeed first
 * @param before the apps, pods and groups that wait for it; null for all that it does not depend on
 * @param timeoutSeconds 0 for the time limit of the release
 */
public record ReleaseJob(
        AppUpdate given,
        @Nullable PathId from,
        List<PathId> dependencies,
        @Nullable List<PathId> before,
        int timeoutSeconds) {
    /** The most jobs of one release. */
    static final int MAX = 20;

    private static final List<String> OWN_FIELDS = List.of("id", "from", "dependencies", "before", "timeoutSeconds");
    private static final List<String> OF_SERVICES = List.of(
            "instances",
            "healthChecks",
            "readinessChecks",
            "check",
            "portDefinitions",
            "requirePorts",
            "autoscale",
            "everyNode",
            "disruptionPercent",
            "residency",
            "upgradeStrategy",
            "unreachableStrategy",
            "dependencies",
            "version",
            "versionInfo");

    /** The variables with the ports of apps and pods. */
    private static final Pattern PORT = Pattern.compile("PORT(S|[0-9]*)|(PORT|ENDPOINT|EP_HOST|EP_CONTAINER)_\\w+");

    /** Copies the lists. */
    public ReleaseJob {
        dependencies = List.copyOf(dependencies);
        before = before == null ? null : List.copyOf(before);
    }

    /** Its path, by which permissions and policies apply. */
    public PathId id() {
        return given.id();
    }

    /** The app or pod that it copies; for a container, its pod. */
    public Optional<PathId> source(Group root) {
        return Optional.ofNullable(from)
                .map(id -> !id.isRoot() && root.pod(id.parent()).isPresent() ? id.parent() : id);
    }

    /** The id in the API of jobs: {@code shop.migrate} for {@code /shop/migrate}. */
    public static String jobId(PathId path) {
        return String.join(".", path.segments());
    }

    /** Reads the field {@code jobs} of a request. */
    static List<ReleaseJob> readAll(List<JsonNode> all, AppRequests requests) {
        if (all.size() > MAX) {
            throw ValidationFailure.notValid("/jobs", "has " + all.size() + " jobs; expected at most " + MAX);
        }
        Map<String, ReleaseJob> jobs = new LinkedHashMap<>();
        for (JsonNode json : all) {
            try {
                ReleaseJob job = read(json, requests);
                if (jobs.putIfAbsent(jobId(job.id()), job) != null) {
                    throw ValidationFailure.notValid("/id", job.id() + " is used twice; give each job its own id");
                }
            } catch (ValidationFailure e) {
                throw e.below("/jobs(" + jobs.size() + ")");
            }
        }
        return List.copyOf(jobs.values());
    }

    private static ReleaseJob read(JsonNode json, AppRequests requests) {
        if (!(json instanceof ObjectNode object)) {
            throw ValidationFailure.notValid("/", "expected an object with the fields of an app");
        }
        Findings findings = new Findings();
        JsonFields fields = new JsonFields("ReleaseJob", json, "", findings);
        String from = fields.text("from");
        PathId id = path(from == null ? fields.required("id") : fields.text("id", from + "/release"));
        List<PathId> dependencies = paths(fields, "dependencies");
        List<PathId> before = fields.has("before") ? paths(fields, "before") : null;
        int timeout = fields.has("timeoutSeconds") ? fields.atLeast(1, "timeoutSeconds", 1) : 0;
        findings.check();
        ObjectNode app = object.deepCopy().remove(OWN_FIELDS).remove(OF_SERVICES);
        return new ReleaseJob(
                requests.app(app, id, AppRequests.Kind.PARTIAL),
                from == null ? null : path(from),
                dependencies,
                before,
                timeout);
    }

    private static List<PathId> paths(JsonFields fields, String name) {
        return fields.texts(name).stream().map(ReleaseJob::path).toList();
    }

    private static PathId path(String text) {
        return PathId.parse(text).resolve(PathId.ROOT);
    }

    /**
     * What it runs, as an app without ports and checks.
     *
     * @param root the tree with the new versions
     * @throws ValidationFailure if that is not valid
     */
    public AppDefinition definition(Group root) {
        ObjectNode json = from == null ? AppJson.object() : inherited(from, root);
        if (given.gives("cmd") || given.gives("args")) {
            json.remove(List.of("cmd", "args"));
        }
        given.fields().deepCopy().forEachEntry((name, value) -> {
            if (List.of("env", "secrets", "labels").contains(name) && value instanceof ObjectNode more) {
                json.withObjectProperty(name).setAll(more);
            } else {
                json.set(name, value);
            }
        });
        json.remove(OF_SERVICES);
        if (json.get("container") instanceof ObjectNode container) {
            container.remove("portMappings");
        }
        if (json.get("labels") instanceof ObjectNode labels) {
            // Others would claim the names and requests of the app.
            labels.retain(AppDefinition.JDK_LABEL, AppDefinition.PORT_VARIABLES_LABEL);
        }
        AppDefinition app = AppSpecs.apply(new AppUpdate(id(), json), null, false);
        if (app.isResident()) {
            throw ValidationFailure.notValid(
                    "/container/volumes",
                    "a job has no persistent volumes; use a named volume, a host path or an external volume");
        }
        return app;
    }

    private static ObjectNode inherited(PathId from, Group root) {
        ObjectNode json = Optional.of(from)
                .filter(id -> !id.isRoot())
                .flatMap(id -> root.app(id).map(AppJson::write).or(() -> ContainerAsApp.find(id, root)))
                .orElseThrow(() -> ValidationFailure.notValid(
                        "/from",
                        from + " is not an app, a pod or a container of one;"
                                + " name one, or write the job's own container and env"));
        json.withObjectProperty("env")
                .putIfAbsent(
                        "SLIPWAY_GROUP",
                        json.textNode(PathId.absolute(json.path("id").asText())
                                .parent()
                                .toString()));
        // A template that names a port has to be filled in, although a job has none.
        TaskAdditions.in(json).files().stream()
                .flatMap(file -> file.placeholders("env").stream())
                .filter(PORT.asMatchPredicate())
                .forEach(name -> json.withObjectProperty("env").putIfAbsent(name, json.textNode("0")));
        if (json.at("/container/volumes") instanceof ArrayNode volumes) {
            Set<JsonNode> persistent = volumes.valueStream()
                    .filter(volume -> volume.has("persistent"))
                    .map(volume -> volume.path("containerPath"))
                    .collect(Collectors.toSet());
            // These belong to instances that keep running.
            volumes.removeIf(volume -> volume.has("persistent")
                    || persistent.contains(volume.path("hostPath"))
                    || (volume.has("external") && !volume.at("/external/shared").asBoolean())
                    || (volume.has("named")
                            && !volume.at("/named/shared").asBoolean()
                            && !volume.path("mode").asText().equals("RO")));
            PathId group = PathId.absolute(json.path("id").asText()).parent();
            volumes.valueStream()
                    .filter(volume -> volume.has("named"))
                    .map(volume -> volume.withObjectProperty("named"))
                    .forEach(named -> named.put(
                            "name",
                            NamedVolume.fullName(group, named.path("name").asText())));
        }
        return json;
    }
}
