package io.slipway.probes;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.frontdoor.AgentRoutes;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.scheduler.inplace.ImagePuller;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Fetches images by the agents' {@code /images/pull}. If an agent cannot be asked, the task fetches its image when it
 * starts. Thread-safe.
 *
 * @param secrets returns the value of a secret by its path
 */
public record AgentImages(AgentRoutes agents, Function<String, Optional<String>> secrets) implements ImagePuller {

    @Override
    public CompletableFuture<Boolean> pull(ImagePuller.Pull pull) {
        ObjectNode body = Json.object()
                .put("task", pull.task().value())
                .put("image", pull.image())
                .put("force", pull.force());
        pull.labels().forEach(body.putObject("labels")::put);
        if (!pull.inherited().isEmpty()) {
            body.putObject("volumes")
                    .<ObjectNode>set("inherited", Json.texts(pull.inherited()))
                    .set("mounted", Json.texts(pull.mounted()));
        }
        Optional.ofNullable(pull.secret()).flatMap(secrets).ifPresent(logins -> body.put("logins", logins));
        return agents.find(pull.agent().value())
                .thenCompose(agent -> agent.isEmpty()
                        ? CompletableFuture.completedStage(true)
                        : agent.get()
                                .handle(HttpRequest.json("POST", "/images/pull", body.toString()))
                                .thenApply(response -> isDone((HttpResponse.Full) response)))
                .toCompletableFuture();
    }

    private static boolean isDone(HttpResponse.Full response) {
        if (response.status() == 422) {
            throw new IllegalStateException(
                    Json.parse(response.body()).path("message").asText());
        }
        return response.status() != 202;
    }
}
