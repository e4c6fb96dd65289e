package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.List;
import java.util.Optional;

/** What a cluster lacks for production: {@code /slipway/v1/production}. Thread-safe. */
public final class Production {
    private static final String PATH = "/slipway/v1/production";

    private final ApiClient api;

    Production(ApiClient api) {
        this.api = api;
    }

    /** Something that works today, and costs data, traffic or isolation at the first failure. */
    public record Gap(Json json) {
        /** Such as {@code no-heartbeat} or {@code no-login:/shop/kafka}. */
        public String id() {
            return json.get("id").text("");
        }

        public String cause() {
            return json.get("cause").text("");
        }

        /** The command that closes it. */
        public String next() {
            return json.get("next").text("");
        }

        /** Why it was accepted; empty if it is open. */
        public Optional<String> reason() {
            return json.at("accepted", "reason").text();
        }

        /** Who has accepted it; empty if it is open, or the cluster has no logins. */
        public String acceptedBy() {
            return json.at("accepted", "by").text("");
        }
    }

    /** The open and the accepted gaps that the caller sees. */
    public List<Gap> gaps() {
        return api.get(PATH).get("gaps").items().stream().map(Gap::new).toList();
    }

    /** @throws ClientException with status 404 if the cluster has no such gap */
    public void accept(String gap, String reason) {
        api.send("PUT", accepted(gap), Json.object().with("reason", reason));
    }

    /** Takes an acceptance back. */
    public void reopen(String gap) {
        api.send("DELETE", accepted(gap), Json.MISSING);
    }

    private static String accepted(String gap) {
        return PATH + "/accepted?gap=" + Paths.value(gap);
    }
}
