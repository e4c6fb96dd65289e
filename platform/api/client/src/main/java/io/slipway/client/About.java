package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.client.json.JsonRecord;
import java.time.Instant;
import java.util.Optional;

/**
 * The version, the id and the name of a cluster, and which features are on.
 *
 * @param clusterId empty as long as the master does not know it
 * @param certificateExpires empty without TLS
 */
public record About(
        String version,
        Optional<String> commit,
        @JsonProperty("cluster_id") Optional<String> clusterId,
        @JsonProperty("cluster_name") String clusterName,
        @JsonProperty("certificate_expires") Optional<Instant> certificateExpires,
        Features features)
        implements JsonRecord {
    /**
     * The features that a cluster can have.
     *
     * @param auth whether users must log in
     * @param taskTokens whether each task gets a token for the API; masters of the previous release do not tell
     */
    public record Features(
            boolean auth,
            boolean tls,
            @JsonProperty("several_masters") boolean severalMasters,
            @JsonProperty("task_tokens") Optional<Boolean> taskTokens,
            boolean packages) {}
}
