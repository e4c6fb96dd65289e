package io.slipway.admission;

import io.slipway.client.ReusableToken;
import io.slipway.runtime.config.Setting;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Checks the request for a token that several agents can use. Its methods throw {@link IllegalArgumentException} for a
 * value that is not valid.
 */
record ReusableTokenRequest(ReusableToken body) {
    private static final String POOL = "pool";
    private static final int ATTRIBUTES_MAX = 50;
    private static final int TEXT_MAX = 250;
    private static final Setting<Duration> SPAN = Setting.duration("span", "")
            .only("a time span up to 3650d such as 15m", span -> span.compareTo(Duration.ofDays(3650)) <= 0);

    /** Empty for a token that does not expire. */
    Optional<Duration> validity() {
        return Optional.of(body.expires().orElse("1h"))
                .filter(text -> !text.equals("never"))
                .map(text -> span("expires", text, ", or never"));
    }

    JoinToken.Reuse reuse(Census.Source cluster) {
        require(body.uses().orElse(1) > 0, "uses " + body.uses().orElse(1) + ": expected 1 or more");
        require(
                body.release().orElse("").length() <= TEXT_MAX,
                "release: expected at most " + TEXT_MAX + " characters");
        Map<String, String> all = new TreeMap<>(body.attributes().orElse(Map.of()));
        body.pool().ifPresent(name -> {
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
        long away = span("forget_after", body.forgetAfter().orElse("15m"), "").toMillis();
        return new JoinToken.Reuse(
                body.uses(), 0, new Terms(all, body.isPublic().orElse(false), away, body.release()));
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
