package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.DurationConverter;
import io.slipway.client.json.Json;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that change the field {@code autoscale}. The scheduler checks their values. */
final class AutoscaleOptions {
    private static final List<String> METRICS = List.of("cpu", "mem", "requests", "kafka", "prometheus", "schedule");
    private static final Pattern PERIOD =
            Pattern.compile("(?:([A-Za-z,-]+) +)?(\\d\\d:\\d\\d)-(\\d\\d:\\d\\d)(?: +([^ =]+))? *= *(\\d{1,9})");

    @Option(names = "--min", paramLabel = "N", description = "Fewest instances. Default: 1.")
    private @Nullable BigDecimal min;

    @Option(names = "--max", paramLabel = "N", description = "Most instances.")
    private @Nullable BigDecimal max;

    @Option(names = "--cpu", paramLabel = "PERCENT", description = "Target for the average use of the app's cpus.")
    private @Nullable BigDecimal cpu;

    @Option(names = "--mem", paramLabel = "PERCENT", description = "Target for the average use of the app's mem.")
    private @Nullable BigDecimal mem;

    @Option(
            names = "--requests",
            paramLabel = "N",
            description = "Target for the requests to one instance in a second.")
    private @Nullable BigDecimal requests;

    @Option(names = "--lag", paramLabel = "N", description = "Unread Kafka messages for each instance.")
    private @Nullable BigDecimal lag;

    @Option(names = "--topic", paramLabel = "TOPIC", description = "With --lag: the topic.")
    private @Nullable String topic;

    @Option(names = "--group", paramLabel = "GROUP", description = "With --lag: the consumer group.")
    private @Nullable String group;

    @Option(names = "--kafka", paramLabel = "APP", description = "With --lag: the Kafka service. Default: /kafka.")
    private @Nullable String kafka;

    @Option(
            names = "--query",
            paramLabel = "PROMQL",
            description = "Query with one value for the cluster's Prometheus.")
    private @Nullable String query;

    @Option(
            names = "--per-instance",
            paramLabel = "N",
            description = "For a query that is a total: the share of one instance.")
    private @Nullable BigDecimal perInstance;

    @Option(names = "--target", paramLabel = "N", description = "For a query that is an average: what it should be.")
    private @Nullable BigDecimal target;

    @Option(
            names = "--schedule",
            paramLabel = "PERIOD",
            description = "Time with a higher minimum: '[DAYS] FROM-TO [ZONE]=MIN'. Repeatable; replaces the schedule.")
    private List<String> schedule = List.of();

    @Option(
            names = "--warm-up",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long an instance must be ready before its use counts. Default: 60s.")
    private @Nullable Duration warmUp;

    @Option(
            names = "--up-window",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long more instances must be needed. Default: 0s.")
    private @Nullable Duration upWindow;

    @Option(
            names = "--down-window",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long fewer instances must be enough. Default: 5m.")
    private @Nullable Duration downWindow;

    @Option(
            names = "--cooldown",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "Least time between changes. Default: 3m with --lag, else 0s.")
    private @Nullable Duration cooldown;

    @Option(
            names = "--without",
            paramLabel = "METRIC",
            split = ",",
            description = "Remove cpu, mem, requests, kafka, prometheus or schedule.")
    private List<String> without = List.of();

    /** Whether any of them was given. */
    boolean any() {
        return !without.isEmpty() || !applyTo(Json.object()).fields().isEmpty();
    }

    /** The policy with these changes. */
    Json applyTo(Json present) {
        if (perInstance != null && target != null) {
            throw CommandException.usage("give --per-instance for a total or --target for an average, but not both.");
        }
        Json policy = present;
        for (String metric : without) {
            if (!METRICS.contains(metric)) {
                throw CommandException.usage(
                        "--without '" + metric + "': expected one of " + String.join(", ", METRICS) + ".");
            }
            policy = policy.with(metric.equals("requests") ? "requestsPerInstance" : metric, Json.MISSING);
        }
        if (policy.get("prometheus").isObject() && (perInstance != null || target != null)) {
            policy = policy.with("prometheus", Json.object().with("query", policy.at("prometheus", "query")));
        }
        Map<String, @Nullable Object> values = new LinkedHashMap<>();
        values.put("min", min);
        values.put("max", max);
        values.put("cpu", cpu);
        values.put("mem", mem);
        values.put("requestsPerInstance", requests);
        values.put("kafka.service", kafka);
        values.put("kafka.topic", topic);
        values.put("kafka.group", group);
        values.put("kafka.lagPerInstance", lag);
        values.put("prometheus.query", query);
        values.put("prometheus.perInstance", perInstance);
        values.put("prometheus.target", target);
        values.put("warmUpSeconds", warmUp);
        values.put("cooldownSeconds", cooldown);
        values.put("up.windowSeconds", upWindow);
        values.put("down.windowSeconds", downWindow);
        for (Map.Entry<String, @Nullable Object> value : values.entrySet()) {
            Object given = value.getValue();
            policy = given == null ? policy : with(policy, value.getKey(), json(given));
        }
        return schedule.isEmpty()
                ? policy
                : policy.with(
                        "schedule",
                        Json.array(
                                schedule.stream().map(AutoscaleOptions::period).toList()));
    }

    private static Json json(Object value) {
        if (value instanceof Duration time) {
            return Json.of(time.toSeconds());
        }
        return value instanceof BigDecimal number ? Json.of(number) : Json.of(value.toString());
    }

    private static Json with(Json object, String path, Json value) {
        String[] names = path.split("\\.", 2);
        Json inner = object.get(names[0]).isObject() ? object.get(names[0]) : Json.object();
        return object.with(names[0], names.length == 1 ? value : inner.with(names[1], value));
    }

    private static Json period(String text) {
        Matcher parts = PERIOD.matcher(text.strip());
        if (!parts.matches()) {
            throw CommandException.usage("--schedule '" + text
                    + "': expected [DAYS] FROM-TO [ZONE]=MIN, such as 'mon-fri 08:00-18:00 Europe/Berlin=10'.");
        }
        return Json.object()
                .with("days", Objects.requireNonNullElse(parts.group(1), "mon-sun"))
                .with("from", parts.group(2))
                .with("to", parts.group(3))
                .with("timezone", Objects.requireNonNullElse(parts.group(4), "UTC"))
                .with("min", Long.parseLong(parts.group(5)));
    }

    /** @throws CommandException (usage) that names the option for a part that the policy needs */
    static void checkComplete(Json policy) {
        if (policy.get("max").isMissing()) {
            throw CommandException.usage(
                    "the app is not autoscaled yet, so --max is needed, such as --max 10 --cpu 70.");
        }
        if (policy.get("kafka").isObject()
                && Stream.of("topic", "group", "lagPerInstance")
                        .anyMatch(name -> policy.at("kafka", name).isMissing())) {
            throw CommandException.usage("scaling by lag needs all of --lag, --topic and --group.");
        }
        Json prometheus = policy.get("prometheus");
        if (prometheus.isObject()
                && (prometheus.get("query").isMissing() || prometheus.fields().size() < 2)) {
            throw CommandException.usage("scaling by Prometheus needs --query, and --per-instance or --target.");
        }
    }
}
