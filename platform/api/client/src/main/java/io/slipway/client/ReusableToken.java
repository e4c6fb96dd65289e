package io.slipway.client;

import io.slipway.client.json.Json;
import java.util.Map;
import java.util.TreeMap;

/**
 * The request for a join token that several agents can use. Immutable.
 *
 * @param json the body of the request
 */
public record ReusableToken(Json json) {
    /**
     * A token for any number of agents.
     *
     * @param expires a time span such as {@code 30d}, or {@code never}
     */
    public static ReusableToken expiring(String expires) {
        return new ReusableToken(Json.object().with("expires", expires));
    }

    /** For at most this many agents. */
    public ReusableToken withUses(int uses) {
        return new ReusableToken(json.with("uses", uses));
    }

    /** Its agents have these attributes, and besides only those that they detect. */
    public ReusableToken withAttributes(Map<String, String> attributes) {
        Map<String, Json> fields = new TreeMap<>();
        attributes.forEach((name, value) -> fields.put(name, Json.of(value)));
        return new ReusableToken(json.with("attributes", Json.object(fields)));
    }

    /** Its agents are in this pool. */
    public ReusableToken withPool(String pool) {
        return new ReusableToken(json.with("pool", pool));
    }

    /** Whether its agents are public ones. */
    public ReusableToken withPublic(boolean isPublic) {
        return new ReusableToken(json.with("public", isPublic));
    }

    /** Its agents are removed when they have been away for this time span, such as {@code 15m}. */
    public ReusableToken withForgetAfter(String span) {
        return new ReusableToken(json.with("forget_after", span));
    }

    /** The release that its machines install, such as {@code 0.5.0}. */
    public ReusableToken withRelease(String release) {
        return new ReusableToken(json.with("release", release));
    }
}
