package io.slipway.runtime.text;

import java.time.Duration;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads durations such as {@code 90s}, {@code 10m}, {@code 2h} and {@code 1d}; numbers without a unit are seconds. */
public final class Durations {
    private static final Pattern FORM = Pattern.compile("([0-9]{1,9})([smhd]?)");
    private static final Map<String, Duration> UNITS = Map.of(
            "",
            Duration.ofSeconds(1),
            "s",
            Duration.ofSeconds(1),
            "m",
            Duration.ofMinutes(1),
            "h",
            Duration.ofHours(1),
            "d",
            Duration.ofDays(1));

    private Durations() {}

    /** @throws IllegalArgumentException with what is expected */
    public static Duration parse(String text) {
        Matcher matcher = FORM.matcher(text);
        Duration unit = matcher.matches() ? UNITS.get(matcher.group(2)) : null;
        if (unit == null) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not a duration; expected a number and s, m, h or d, such as 10m");
        }
        return unit.multipliedBy(Long.parseLong(matcher.group(1)));
    }
}
