package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.client.ServiceReports;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.packages.options.StoredData;
import io.slipway.runtime.loop.Failures;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Stream;

/** Finds out, before a change, what data it deletes and who would miss a service. Thread-safe. */
public final class Consequences {
    private final Upstream marathon;
    private final Upstream nodes;
    private final Executor worker;

    /** @param nodes the API of stateful services, {@code /services} */
    public Consequences(HttpTransport marathon, HttpTransport nodes, Executor worker) {
        this.worker = worker;
        this.marathon = new Upstream(marathon, "Marathon");
        this.nodes = new Upstream(nodes, "Services");
    }

    /** The apps, pods and packages that use something at a path, as far as the caller sees both. */
    public CompletableFuture<List<String>> users(Caller caller, String path) {
        return marathon.get(caller, "/v2/apps")
                .thenCombineAsync(
                        marathon.get(caller, "/v2/pods"),
                        (apps, pods) -> Users.of(
                                path,
                                Stream.concat(apps.path("apps").valueStream(), pods.valueStream())
                                        .filter(one -> caller.sight()
                                                .sees(one.path("id").asText()))
                                        .toList()),
                        worker);
    }

    /** What other options would delete, in words. A service that does not answer may lose anything. */
    public CompletableFuture<List<String>> ofUpdate(
            Caller caller, Installed installed, StoredData data, JsonNode before, JsonNode after) {
        List<String> expired = data.expired(before, after);
        if (!data.mayDelete(before, after)) {
            return CompletableFuture.completedFuture(expired);
        }
        String app = installed.keeper(data);
        return ask(caller, app, data.values(after))
                .thenApply(ServiceReports.Deletions::losses)
                .exceptionally(failure -> List.of("an unknown amount of data, because " + app
                        + " cannot say what these options delete (" + reason(failure) + ")"))
                .thenApply(deletes ->
                        Stream.concat(expired.stream(), deletes.stream()).toList());
    }

    /** What a wipe {@code deletes} and {@code keeps} in other services. Fails if the wipe could not be done. */
    public CompletableFuture<ServiceReports.Deletions> ofWipe(Caller caller, Installed installed, StoredData data) {
        String app = installed.keeper(data);
        return ask(caller, app, Json.object().put("wipe", "true")).exceptionally(failure -> {
            throw new CosmosException(CosmosError.of(
                    "CannotWipe",
                    "Nothing was removed, because " + app + " cannot delete the data that " + installed.id()
                            + " has in other services: " + reason(failure) + ". Repeat this when that is solved, or"
                            + " keep the data by uninstalling without wipe"));
        });
    }

    private CompletableFuture<ServiceReports.Deletions> ask(Caller caller, String app, ObjectNode values) {
        String encoded = Base64.getUrlEncoder().withoutPadding().encodeToString(Json.bytes(values));
        return nodes.get(caller, "/services" + app + "/v1/show/deletions?values=" + encoded)
                .thenApply(json -> JsonCodec.PLAIN.read(json, ServiceReports.Deletions.class))
                .thenApply(report -> new ServiceReports.Deletions(Optional.of(report.losses()), report.keeps()));
    }

    private static String reason(Throwable failure) {
        return switch (Upstream.statusOf(failure)) {
            case 404 -> "its tasks have no such report, as those of an earlier release; restart them";
            case 503 -> "none of its tasks is healthy and answers";
            default -> String.valueOf(Failures.cause(failure).getMessage());
        };
    }
}
