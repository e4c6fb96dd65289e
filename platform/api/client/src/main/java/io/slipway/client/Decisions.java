package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.OptionalLong;

/** The event log with the decisions of the cluster and their reasons: {@code /system/events}. Thread-safe. */
public final class Decisions {
    private final ApiClient api;
    private final String prefix;

    Decisions(ApiClient api) {
        this(api, "");
    }

    private Decisions(ApiClient api, String prefix) {
        this.api = api;
        this.prefix = prefix;
    }

    /** The event log of an agent. Empty for an agent in the same process as the master. */
    public Decisions ofAgent(String id) {
        return new Decisions(api, "/agent/" + id);
    }

    /**
     * A part of the event log, oldest first.
     *
     * @param next the value of {@code since} for the next page
     */
    public record Page(List<Json> decisions, long next) {
        public Page {
            decisions = List.copyOf(decisions);
        }
    }

    /**
     * The last decisions, or the first ones after {@code since}.
     *
     * @param kinds the kinds to return; empty for all
     */
    public Page read(OptionalLong since, List<String> kinds, int limit) {
        String path =
                prefix + "/system/events?limit=" + limit + (since.isPresent() ? "&since=" + since.getAsLong() : "")
                        + (kinds.isEmpty() ? "" : "&kind=" + String.join(",", kinds));
        Json page = api.get(path);
        return new Page(page.get("events").items(), page.get("next").number(0));
    }
}
