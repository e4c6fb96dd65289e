package io.slipway.cli.deploy;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.command.DurationConverter;
import io.slipway.client.ReleasePolicy;
import io.slipway.client.json.Json;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The options of blue-green and canary releases. */
final class StagingOptions {
    private static final String MANUAL = "manual";
    private static final Pattern STEP = Pattern.compile("(\\d{1,3})\\s*%?(?::([^:]+?))??(:" + MANUAL + ")?");
    private static final Pattern LIMIT = Pattern.compile("([a-z-]+)=(-?\\d+(?:\\.\\d+)?)");
    private static final Map<String, String> LIMITS =
            Map.of("max", "max", "max-increase", "maxIncrease", "max-ratio", "maxRatio", "min-requests", "minRequests");

    @Option(
            names = "--steps",
            paramLabel = "STEP",
            split = ",",
            description = "Steps before the new version gets all requests, each as PERCENT:TIME or PERCENT:manual."
                    + " Default for canary: 10:1m,50:1m; for blue-green: 0:0s.")
    private List<String> steps = List.of();

    @Option(
            names = "--check",
            paramLabel = "CHECK",
            description = "Compares the versions in each step: 'error-rate', 'latency max-ratio=2', 'prometheus max=5:"
                    + " QUERY', 'command: SCRIPT' or 'none'. Repeatable. Default: error-rate.")
    private List<String> checks = List.of();

    @Option(
            names = "--keep-old",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long the old instances stay after the new ones have all requests. Default: 5m.")
    private @Nullable Duration keepOld;

    @Option(
            names = "--hold-timeout",
            paramLabel = "TIME",
            converter = DurationConverter.class,
            description = "How long the release waits for a person until it rolls back. Default: 24h.")
    private @Nullable Duration holdTimeout;

    /** The fields of the API; none if no option was given. */
    Json json() {
        return json(steps, checks, keepOld, holdTimeout);
    }

    static Json json(
            List<String> steps, List<String> checks, @Nullable Duration keepOld, @Nullable Duration holdTimeout) {
        Json json = Json.object();
        if (!steps.isEmpty()) {
            json = json.with(
                    "steps", Json.array(steps.stream().map(StagingOptions::step).toList()));
        }
        if (!checks.isEmpty()) {
            List<String> named = checks.equals(List.of("none")) ? List.of() : checks;
            json = json.with(
                    "checks",
                    Json.array(named.stream().map(StagingOptions::check).toList()));
        }
        json = keepOld == null ? json : json.with("keepOldSeconds", ReleasePolicy.seconds(keepOld));
        return holdTimeout == null ? json : json.with("holdTimeoutSeconds", ReleasePolicy.seconds(holdTimeout));
    }

    private static Json step(String text) {
        Matcher step = STEP.matcher(text.strip());
        if (!step.matches() || Integer.parseInt(step.group(1)) > 100) {
            throw CommandException.usage("--steps: '" + text + "' is not a step; expected a whole percentage up to 100"
                    + " with a time or 'manual', such as 10:2m, 50:manual or 50:5m:manual.");
        }
        Json json =
                Json.object().with("weight", Integer.parseInt(step.group(1))).with("approval", step.group(3) != null);
        try {
            return step.group(2) == null
                    ? json
                    : json.with("holdSeconds", ReleasePolicy.seconds(new DurationConverter().convert(step.group(2))));
        } catch (TypeConversionException e) {
            throw CommandException.usage("--steps: in '" + text + "', " + e.getMessage() + ".");
        }
    }

    private static Json check(String text) {
        String[] parts = text.split(":", 2);
        List<String> words = List.of(parts[0].strip().split("\\s+", -1));
        String type = words.get(0);
        String field = Map.of("error-rate", "", "latency", "", "prometheus", "query", "command", "command")
                .get(type);
        if (field == null || field.isEmpty() == (parts.length == 2)) {
            throw CommandException.usage("--check '" + text + "' is not a check; expected 'error-rate [LIMITS]',"
                    + " 'latency [LIMITS]', 'prometheus LIMITS: QUERY', 'command: SCRIPT', or only 'none'.");
        }
        Json json = Json.object().with("type", type);
        for (String word : words.subList(1, words.size())) {
            Matcher limit = LIMIT.matcher(word);
            String name = limit.matches() ? LIMITS.get(limit.group(1)) : null;
            if (name == null || type.equals("command") || (name.equals("minRequests") && !field.isEmpty())) {
                throw CommandException.usage("--check: '" + word + "' is not a limit of " + type + "; all but command"
                        + " take max=N, max-increase=N and max-ratio=N, error-rate and latency also min-requests=N.");
            }
            json = json.with(name, Json.of(new BigDecimal(limit.group(2))));
        }
        return field.isEmpty() ? json : json.with(field, parts[1].strip());
    }
}
