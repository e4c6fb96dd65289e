package io.slipway.admission;

import com.fasterxml.jackson.annotation.JsonProperty;
import io.slipway.runtime.config.Setting;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * The request for a token that several agents can use. Its methods throw {@link IllegalArgumentException} for a value
 * that is not valid.
 *
 * @param uses how many; empty for any number
 * @param expires a time span, or {@code never}; by default an hour
 */
record ReusableTokenRequest(
        Optional<Integer> uses,
        Optional<String> expires,
        Optional<Map<String, String>> attributes,
        Optional<String> pool,
        @JsonProperty("public") Optional<Boolean> isPublic,
        @JsonProperty("forget_after") Optional<String> forgetAfter,
        Optional<String> release) {
    private static final String POOL = "pool";
    private static final int ATTRIBUTES_MAX = 50;
    private static final int TEXT_MAX = 250;
    private static final Setting<Duration> SPAN = Setting.duration("span", "")
            .only("a time span up to 3650d such as 15m", span -> span.compareTo(Duration.ofDays(3650)) <= 0);

    /** Empty for a token that does not expire. */
    Optional<Duration> validity() {
        return Optional.of(expires.orElse("1h"))
                .filter(text -> !text.equals("never"))
                .map(text -> span("expires", text, ", or never"));
    }

    JoinToken.Reuse reuse(Census.Source cluster) {
        require(uses.orElse(1) > 0, "uses " + uses.orElse(1) + ": expected 1 or more");
        require(release.orElse("").length() <= TEXT_MAX, "release: expected at most " + TEXT_MAX + " characters");
        Map<String, String> all = new TreeMap<>(attributes.orElse(Map.of()));
        pool.ifPresent(name -> {
            String other = all.put(POOL, name);
            require(
                    other == null || other.equals(name),
                    "pool '" + name + "' contradicts the attribute pool:" + other + "; give one of them");
        });
        require(all.size() <= ATTRIBUTES_MAX, all.size() + " attributes: expected at most " + ATTRIBUTES_MAX);
        all.forEach((name, value) -> {
            require(
                    value != null && name.matches("[\\w./-]{1,100}") && value.matches("[^;\\s]{1," + TEXT_MAX + "}"),
                    "attribute '" + name + ":" + value + "': expected a name of letters, digits and _/.- and a value"
                            + " without spaces or semicolons, such as zone:a");
            cluster.checkAttribute(name, value);
        });
        long away = span("forget_after", forgetAfter.orElse("15m"), "").toMillis();
        return new JoinToken.Reuse(uses, 0, new Terms(all, isPublic.orElse(false), away, release));
    }

    private static Duration span(String field, String text, String alternative) {
        try {
            return SPAN.reader().apply(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(field + " '" + text + "': expected " + SPAN.expected() + alternative, e);
        }
    }

    private static void require(boolean right, String problem) {
        if (!right) {
            throw new IllegalArgumentException(problem);
        }
    }
}
