package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.http.Headers;
import java.util.OptionalInt;

/** The pool that provides build agents for Jenkins: {@code /service/<name>/v1}. Thread-safe. */
public final class AgentPool {
    private final ApiClient api;
    private final String base;

    AgentPool(ApiClient api, String service) {
        this.api = api;
        this.base = Paths.below("/service", service) + "/v1";
    }

    /** Controllers with their queues, templates, agents, wait reasons and jobs. */
    public Json status() {
        return api.get(base + "/status");
    }

    /** Sets the minimum and maximum number of agents of a template. Returns the template. */
    public Json scale(String template, OptionalInt minimum, OptionalInt maximum) {
        Json body = Json.object();
        if (minimum.isPresent()) {
            body = body.with("minimum", minimum.getAsInt());
        }
        if (maximum.isPresent()) {
            body = body.with("maximum", maximum.getAsInt());
        }
        return api.send("PUT", base + "/templates/" + Paths.segment(template), body);
    }

    /**
     * Reads the output of an agent's task.
     *
     * @param stream {@code stdout} or {@code stderr}
     * @param offset the first byte to read
     * @return the bytes from the offset; empty at the end
     */
    public byte[] log(String agent, String stream, long offset) {
        String path = base + "/agents/" + Paths.segment(agent) + "/log?stream=" + stream + "&offset=" + offset;
        return api.call(ApiClient.request("GET", path, Headers.of("Accept", "text/plain"), new byte[0]))
                .body();
    }
}
