package io.slipway.universe.discovery.operation;

import io.slipway.client.NodeOperations.Step;
import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** Looks up the steps of plans. */
@FunctionalInterface
interface StepSource {
    /** Below it, the cluster serves its steps by id. */
    String PATH = "/services/v1/steps/";

    /**
     * Returns the step; empty if the cluster has none with this id.
     *
     * @throws IllegalStateException if the cluster does not respond
     */
    Optional<Step> find(String id);

    /** The steps of the cluster behind a front door. */
    static StepSource of(HttpTransport frontDoor) {
        return id -> {
            try {
                HttpResponse.Full response =
                        frontDoor.send(HttpRequest.get(PATH + id)).get(20, TimeUnit.SECONDS);
                if (response.status() == 404) {
                    return Optional.empty();
                }
                if (response.status() != 200) {
                    throw new IllegalStateException(
                            "the cluster answers " + response.status() + " for step " + id + ": " + response.text());
                }
                return Optional.of(Json.parse(response.body()).as(Step.class));
            } catch (ExecutionException | TimeoutException | JsonException e) {
                throw new IllegalStateException("cannot look up step " + id + " at the cluster: " + e, e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted", e);
            }
        };
    }
}
