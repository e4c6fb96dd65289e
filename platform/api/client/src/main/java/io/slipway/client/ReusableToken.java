package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.client.json.JsonRecord;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The request for a join token that several agents can use.
 *
 * @param uses how many; empty for any number
 * @param expires a time span such as {@code 30d}, or {@code never}; by default an hour
 * @param attributes those of its agents, beside the ones that they detect
 * @param forgetAfter its agents are removed when they have been away for this time span, such as {@code 15m}
 * @param release the one that its machines install
 */
public record ReusableToken(
        Optional<Integer> uses,
        Optional<String> expires,
        Optional<Map<String, String>> attributes,
        Optional<String> pool,
        @JsonProperty("public") Optional<Boolean> isPublic,
        @JsonProperty("forget_after") Optional<String> forgetAfter,
        Optional<String> release)
        implements JsonRecord {
    /** Returns the request for any number of agents, with all defaults. */
    public static ReusableToken expiring(String expires) {
        return new ReusableToken(
                Optional.empty(),
                Optional.of(expires),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }

    /** Returns a copy for at most this many agents. */
    public ReusableToken withUses(int most) {
        return new ReusableToken(Optional.of(most), expires, attributes, pool, isPublic, forgetAfter, release);
    }

    /** Returns a copy with these attributes. */
    public ReusableToken withAttributes(Map<String, String> all) {
        return new ReusableToken(uses, expires, Optional.of(new TreeMap<>(all)), pool, isPublic, forgetAfter, release);
    }

    /** Returns a copy whose agents are in this pool. */
    public ReusableToken withPool(String name) {
        return new ReusableToken(uses, expires, attributes, Optional.of(name), isPublic, forgetAfter, release);
    }

    /** Returns a copy whose agents are public ones, or are not. */
    public ReusableToken withPublic(boolean on) {
        return new ReusableToken(uses, expires, attributes, pool, Optional.of(on), forgetAfter, release);
    }

    /** Returns a copy whose agents may be away for this time span. */
    public ReusableToken withForgetAfter(String span) {
        return new ReusableToken(uses, expires, attributes, pool, isPublic, Optional.of(span), release);
    }

    /** Returns a copy with the release that its machines install. */
    public ReusableToken withRelease(String installed) {
        return new ReusableToken(uses, expires, attributes, pool, isPublic, forgetAfter, Optional.of(installed));
    }
}
