package io.slipway.pipeline.timeseries.storage.installations;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.pipeline.timeseries.model.StoreException;
import io.slipway.pipeline.timeseries.storage.cassandra.InstallationTable;
import io.slipway.pipeline.timeseries.storage.cassandra.Keyspace;
import io.slipway.runtime.version.Build;
import io.slipway.runtime.web.WebClient;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Finds tasks that are too old to follow the migration of their keyspace, and would go on writing rows. A task keeps
 * its program through upgrades of its agent, so only the task itself knows its version. Thread-safe.
 */
public final class OldPrograms {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ClusterPipelines cluster;
    private final HttpClient http = WebClient.plain().build();

    public OldPrograms(Map<String, String> environment) {
        cluster = new ClusterPipelines(environment);
    }

    /**
     * Names the first such task, and what to do.
     *
     * @throws StoreException if the cluster or Cassandra does not answer
     */
    public Optional<String> find(Keyspace keyspace) {
        return usersOf(keyspace)
                .flatMap(pipeline -> pipeline.tasks().stream())
                .flatMap(task -> objection(task)
                        .map(reason -> reason + remedy(task.path("appId").asText()))
                        .stream())
                .findFirst();
    }

    /**
     * Whether no program of the last release uses the keyspace, and no rollback can bring one back.
     *
     * @throws StoreException if the cluster or Cassandra does not answer
     */
    public boolean areGoneForGood(Keyspace keyspace) {
        List<ClusterPipelines.Pipeline> users = usersOf(keyspace).toList();
        return users.isEmpty()
                || (users.stream().allMatch(ClusterPipelines.Pipeline::updated)
                        && cluster.get("/system/v1/format", "read the format level")
                                .path("finalized")
                                .asBoolean());
    }

    private Stream<ClusterPipelines.Pipeline> usersOf(Keyspace keyspace) {
        InstallationTable recorded = keyspace.installations();
        return cluster.list().stream()
                .filter(pipeline -> pipeline.keyspace()
                        .map(keyspace.address().keyspace()::equals)
                        .orElseGet(
                                () -> recorded.contains(pipeline.installation().name())));
    }

    /** A restart would keep the old task until the new one is healthy, which waits for the migration. */
    private static String remedy(String app) {
        return "; run 'slipway app stop " + app + " --force --wait' and 'slipway app resume " + app + "'";
    }

    private Optional<String> objection(JsonNode task) {
        String subject = "a task of " + task.path("appId").asText();
        try {
            URI status = URI.create("http://" + task.path("host").asText() + ":"
                    + task.at("/ports/0").asInt() + "/status");
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(status).timeout(TIMEOUT).build(), HttpResponse.BodyHandlers.ofString());
            return switch (response.statusCode()) {
                case 200 ->
                    Build.parse(new ObjectMapper()
                                    .readTree(response.body())
                                    .path("version")
                                    .asText())
                            .tooOld(subject);
                case 401 -> Optional.empty(); // each program that has a login also follows a conversion
                default -> throw new IOException("status " + response.statusCode());
            };
        } catch (IOException e) {
            // A task that has never been healthy is still starting, and so has the program of its agent.
            return task.at("/healthCheckResults/0/firstSuccess").isTextual()
                    ? Optional.of(subject + " does not tell its version (" + e + ")")
                    : Optional.empty();
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw StoreException.retry("interrupted while asking " + subject + " for its version");
        }
    }
}
