package io.slipway.pipeline.timeseries.retention;

import io.slipway.pipeline.timeseries.model.Bucket;
import io.slipway.pipeline.timeseries.settings.Settings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** How long the points of which metrics are kept. The first rule that matches a metric counts. */
public record RetentionRules(List<Rule> rules) {
    private static final String EXPECTED =
            "rules such as cpu.*=30d/1h,*=2y: a metric (* is any text), the age of its points in d, w or y, and if they"
                    + " are to be replaced by roll-ups the interval of these in m, h or d";
    private static final Pattern RULE = Pattern.compile("([^=]+)=(\\d{1,5})([dwy])(?:/(\\d{1,4})([mhd]))?");

    /**
     * One rule.
     *
     * @param intervalMs the length of the intervals that older points are combined to; 0 if they are removed
     */
    public record Rule(Pattern metric, long ageMs, long intervalMs) {
        /** Whether it keeps the points and makes the roll-ups of another rule. */
        boolean keepsAllOf(Rule other) {
            return ageMs >= other.ageMs && intervalMs == other.intervalMs;
        }
    }

    /** Reads {@code RETENTION}. */
    public static RetentionRules from(Settings settings) {
        List<Rule> rules = new ArrayList<>();
        for (String text : settings.list("RETENTION")) {
            Optional<Rule> rule = rule(text);
            if (rule.isEmpty()) {
                settings.problem("RETENTION", text, EXPECTED);
            }
            rule.ifPresent(rules::add);
        }
        return new RetentionRules(List.copyOf(rules));
    }

    /** The rules of another installation. If one cannot be read there are none, which keeps everything. */
    public static RetentionRules orNone(String text) {
        List<Optional<Rule>> rules =
                Arrays.stream(text.split(",")).map(part -> rule(part.strip())).toList();
        return new RetentionRules(
                rules.contains(Optional.empty())
                        ? List.of()
                        : rules.stream().flatMap(Optional::stream).toList());
    }

    private static Optional<Rule> rule(String text) {
        Matcher parts = RULE.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        long age = Long.parseLong(parts.group(2)) * unitMs(parts.group(3));
        long interval = parts.group(4) == null ? 0 : Long.parseLong(parts.group(4)) * unitMs(parts.group(5));
        // An interval must not be in two buckets, whose points are removed separately.
        boolean valid = age > 0
                && (parts.group(4) == null || (interval > 0 && interval <= age && Bucket.LENGTH_MS % interval == 0));
        String pattern = Arrays.stream(parts.group(1).strip().split("\\*", -1))
                .map(Pattern::quote)
                .collect(Collectors.joining(".*"));
        return valid ? Optional.of(new Rule(Pattern.compile(pattern), age, interval)) : Optional.empty();
    }

    private static long unitMs(String unit) {
        long day = 24L * 60 * 60 * 1000;
        return switch (unit) {
            case "m" -> 60_000;
            case "h" -> 3_600_000;
            case "d" -> day;
            case "w" -> 7 * day;
            default -> 365 * day;
        };
    }

    /**
     * The rule for a metric. Names with a colon are results, such as roll-ups: only a rule with a colon matches them.
     */
    public Optional<Rule> of(String metric) {
        boolean isResult = metric.indexOf(':') >= 0;
        return rules.stream()
                .filter(rule -> !isResult || rule.metric().pattern().indexOf(':') >= 0)
                .filter(rule -> rule.metric().matcher(metric).matches())
                .findFirst();
    }
}
