package io.slipway.universe.kafkaconnect;

import io.slipway.client.Connector;
import io.slipway.client.json.Json;
import io.slipway.http.DoorProof;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/** Asks this worker's REST API. A failed connector is a warning: a restart would only disturb the others. */
record WorkerProbe(HttpTransport rest, String proof, String service) {
    /** Why the worker cannot serve. */
    Optional<String> problem() {
        try {
            get("/health");
            return Optional.empty();
        } catch (IllegalStateException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        }
    }

    /** Without the causes, which can quote records: everybody can ask for this report. */
    String warnings() {
        List<String> warnings = new ArrayList<>();
        get("/connectors?expand=status").fields().forEach((name, connector) -> {
            if (new Connector(connector.get("status")).hasFailed()) {
                warnings.add("the connector " + name + " has failed; 'slipway service " + service
                        + " connector list' says why");
            }
        });
        return Json.object().with("warnings", Json.texts(warnings)).toString();
    }

    private Json get(String path) {
        try {
            HttpResponse.Full answer = rest.send(HttpRequest.get(path).withHeaders(Headers.of(DoorProof.FIELD, proof)))
                    .orTimeout(12, TimeUnit.SECONDS)
                    .join();
            if (answer.status() != 200) {
                throw new IllegalStateException("the worker answers " + answer.status() + ": " + answer.text());
            }
            return Json.parse(answer.body());
        } catch (CompletionException e) {
            throw new IllegalStateException("the worker does not answer: " + e.getCause(), e);
        }
    }
}
