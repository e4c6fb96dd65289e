package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** What a cluster lacks for production: {@code /slipway/v1/production}. Thread-safe. */
public final class Production {
    private static final String PATH = "/slipway/v1/production";

    private final ApiClient api;

    Production(ApiClient api) {
        this.api = api;
    }

    /**
     * Something that works today, and costs data, traffic or isolation at the first failure.
     *
     * @param id such as {@code no-heartbeat} or {@code no-login:/shop/kafka}
     * @param path of the workload; empty for a gap of the cluster
     * @param next the command that closes it
     * @param accepted empty while it is open
     */
    public record Gap(String id, String kind, String path, String cause, String next, Optional<Acceptance> accepted)
            implements JsonRecord {
        /** Returns why it was accepted; empty if it is open. */
        public Optional<String> reason() {
            return accepted.map(Acceptance::reason);
        }

        /** Returns who has accepted it; empty if it is open, or the cluster has no logins. */
        public String acceptedBy() {
            return accepted.map(Acceptance::by).orElse("");
        }
    }

    /** Why a gap may stay, and who has said so. */
    public record Acceptance(String reason, String by, Instant at) {}

    /** The gaps that the caller sees. */
    public record Gaps(List<Gap> gaps) {}

    /** The request that accepts a gap. */
    public record Reason(Optional<String> reason) implements JsonRecord {}

    /** The open and the accepted gaps that the caller sees. */
    public List<Gap> gaps() {
        return api.get(PATH, Gaps.class).gaps();
    }

    /** @throws ClientException with status 404 if the cluster has no such gap */
    public void accept(String gap, String reason) {
        api.send("PUT", accepted(gap), new Reason(Optional.of(reason)).json());
    }

    /** Takes an acceptance back. */
    public void reopen(String gap) {
        api.send("DELETE", accepted(gap), Json.MISSING);
    }

    private static String accepted(String gap) {
        return PATH + "/accepted?gap=" + Paths.value(gap);
    }
}
