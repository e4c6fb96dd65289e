package io.slipway.pipeline.timeseries.storage.installations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.pipeline.timeseries.model.Installation;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.runtime.web.WebClient;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The installed pipelines, as far as the cluster shows them to this task. Thread-safe.
 */
public final class ClusterPipelines {
    private static final String GROUP = "SLIPWAY_PACKAGE_GROUP";
    static final String OWN_NAME = "MARATHON_APP_LABEL_" + GROUP;
    private static final Pattern CASSANDRA = Pattern.compile("Endpoints /?(\\S+) cql");
    private static final int MAX_COPIES = 3;

    private final Map<String, String> environment;
    private final HttpClient http = WebClient.plain().build();

    /**
     * One pipeline.
     *
     * @param cassandra the id of its Cassandra
     * @param keyspace empty if it chooses one itself, and records that
     * @param tasks those of its apps
     * @param updated whether it is one app, and no deployment replaces its tasks
     */
    record Pipeline(
            Installation installation,
            String cassandra,
            Optional<String> keyspace,
            List<JsonNode> tasks,
            boolean updated) {}

    public ClusterPipelines(Map<String, String> environment) {
        this.environment = environment;
    }

    /** The id of the task's own installation; empty for a program that was not installed as a package. */
    static String ownName(Map<String, String> environment) {
        return environment.getOrDefault(OWN_NAME, "");
    }

    /**
     * This pipeline and the others with the same Cassandra; none for a program outside a package.
     *
     * @throws StoreException if the cluster does not answer
     */
    List<Pipeline> list() {
        String name = ownName(environment);
        if (name.isEmpty()) {
            return List.of();
        }
        List<Pipeline> all = appsByPipeline().entrySet().stream()
                .map(group -> pipeline(group.getKey(), group.getValue()))
                .toList();
        return all.stream()
                .filter(own -> own.installation().name().equals(name))
                .flatMap(own -> all.stream().filter(other -> other.cassandra().equals(own.cassandra())))
                .toList();
    }

    static Pipeline pipeline(String name, List<JsonNode> apps) {
        boolean chooses = variable(apps, Placement.OWN_NAMES).anyMatch(names -> names.contains(Placement.KEYSPACE));
        return new Pipeline(
                new Installation(
                        name,
                        variable(apps, "KAFKA_TOPIC").collect(Collectors.toSet()),
                        variable(apps, "RETENTION").findFirst().orElse("")),
                apps.stream()
                        .flatMap(app ->
                                CASSANDRA.matcher(app.path("cmd").asText()).results())
                        .map(match -> match.group(1))
                        .findFirst()
                        .orElse(""),
                chooses
                        ? Optional.empty()
                        : variable(apps, "CASSANDRA_KEYSPACE").findFirst(),
                apps.stream().flatMap(app -> app.path("tasks").valueStream()).toList(),
                apps.size() == 1 && apps.get(0).path("deployments").isEmpty());
    }

    static Stream<String> variable(List<JsonNode> apps, String name) {
        return apps.stream().map(app -> app.path("env").path(name).asText()).filter(value -> !value.isEmpty());
    }

    /**
     * The present addresses of the brokers of a Kafka, separated by commas.
     *
     * @throws StoreException if the cluster does not answer
     * @throws IllegalStateException if it has no task
     */
    public String brokers(String kafka) {
        JsonNode app = get("/v2/apps/" + kafka.replaceFirst("^/", ""), "find the app " + kafka)
                .path("app");
        int port = app.path("portDefinitions")
                .valueStream()
                .map(one -> one.path("name").asText())
                .toList()
                .indexOf("broker");
        return app.path("tasks")
                .valueStream()
                .filter(task -> task.path("ports").has(port))
                .map(task -> task.path("host").asText() + ":"
                        + task.path("ports").path(port).asText())
                .reduce((some, next) -> some + "," + next)
                .orElseThrow(() -> new IllegalStateException("no task of " + kafka + " has a port named broker"));
    }

    /**
     * The replication factor for a keyspace in this app: a copy on each node, but at most three.
     *
     * @throws StoreException if the cluster does not answer, or the app has no instances
     */
    public int copies(String cassandra) {
        int nodes = get("/v2/apps/" + cassandra.replaceFirst("^/", ""), "find the app " + cassandra)
                .at("/app/instances")
                .asInt();
        if (nodes == 0) {
            throw StoreException.retry("the app " + cassandra + " has no instances");
        }
        return Math.min(MAX_COPIES, nodes);
    }

    /** The other pipelines that have this topic in this Kafka. */
    public List<String> sharing(String kafka, String topic) {
        return appsByPipeline().entrySet().stream()
                .filter(one -> !one.getKey().equals(ownName(environment))
                        && variable(one.getValue(), "KAFKA_TOPIC").anyMatch(topic::equals)
                        && variable(one.getValue(), "KAFKA_APP")
                                .allMatch(app -> ("/" + app).endsWith(kafka) || ("/" + kafka).endsWith(app)))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** Whether the cluster has this app. */
    public boolean exists(String app) {
        try {
            return get("/v2/apps/" + app.replaceFirst("^/", ""), "find the app " + app)
                    .has("app");
        } catch (StoreException e) {
            if (e.getCause() instanceof FileNotFoundException) {
                return false;
            }
            throw e;
        }
    }

    /** Whether a deployment still starts or stops tasks of this installation. */
    public boolean isChanging() {
        return get("/v2/deployments", "list the deployments").findValues("affectedApps").stream()
                .flatMap(JsonNode::valueStream)
                .anyMatch(app -> app.asText().startsWith(ownName(environment) + "/"));
    }

    Map<String, List<JsonNode>> appsByPipeline() {
        return get(
                        "/v2/apps?label=DCOS_PACKAGE_NAME%3D%3Dtimeseries&embed=apps.tasks&embed=apps.deployments",
                        "list the pipelines")
                .path("apps")
                .valueStream()
                .collect(Collectors.groupingBy(
                        app -> app.path("labels").path(GROUP).asText()));
    }

    /** @param action what the request is for, in the message of a failure */
    JsonNode get(String path, String action) {
        String url = environment.getOrDefault("SLIPWAY_URL", "").replaceFirst("/+$", "");
        String token = environment.getOrDefault("SLIPWAY_TOKEN", "");
        HttpRequest.Builder request =
                HttpRequest.newBuilder(URI.create(url + path)).timeout(Duration.ofSeconds(30));
        if (!token.isBlank()) {
            request.header("Authorization", "token=" + token);
        }
        try {
            HttpResponse<String> response = http.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != 200) {
                String status = "status " + response.statusCode();
                throw response.statusCode() == 404 ? new FileNotFoundException(status) : new IOException(status);
            }
            return new ObjectMapper().readTree(response.body());
        } catch (IOException e) {
            throw new StoreException(StoreException.Kind.RETRY, "cannot " + action + " at " + url + ": " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new StoreException(StoreException.Kind.RETRY, "cannot " + action + ": interrupted", e);
        }
    }
}
