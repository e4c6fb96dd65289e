package io.slipway.definitions.file;

import io.slipway.client.ReleasePolicy;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.runtime.text.Durations;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads the steps and checks of blue-green and canary releases, as options and files have them. Pure. */
public final class Staging {
    private static final String MANUAL = "manual";
    private static final Pattern STEP = Pattern.compile("(\\d{1,3})\\s*%?(?::([^:]+?))??(:" + MANUAL + ")?");
    private static final Pattern LIMIT = Pattern.compile("([a-z-]+)=(-?\\d+(?:\\.\\d+)?)");
    private static final Map<String, String> LIMITS =
            Map.of("max", "max", "max-increase", "maxIncrease", "max-ratio", "maxRatio", "min-requests", "minRequests");

    private Staging() {}

    /** The fields of the API; none if nothing is given. */
    public static Json json(
            List<String> steps, List<String> checks, @Nullable Duration keepOld, @Nullable Duration holdTimeout) {
        Json json = Json.object();
        if (!steps.isEmpty()) {
            json = json.with(
                    "steps", Json.array(steps.stream().map(Staging::step).toList()));
        }
        if (!checks.isEmpty()) {
            List<String> named = checks.equals(List.of("none")) ? List.of() : checks;
            json = json.with(
                    "checks", Json.array(named.stream().map(Staging::check).toList()));
        }
        json = keepOld == null ? json : json.with("keepOldSeconds", ReleasePolicy.seconds(keepOld));
        return holdTimeout == null ? json : json.with("holdTimeoutSeconds", ReleasePolicy.seconds(holdTimeout));
    }

    private static Json step(String text) {
        Matcher step = STEP.matcher(text.strip());
        if (!step.matches() || Integer.parseInt(step.group(1)) > 100) {
            throw DeployException.invalid("--steps: '" + text + "' is not a step; expected a whole percentage up to 100"
                    + " with a time or 'manual', such as 10:2m, 50:manual or 50:5m:manual.");
        }
        Json json =
                Json.object().with("weight", Integer.parseInt(step.group(1))).with("approval", step.group(3) != null);
        try {
            return step.group(2) == null
                    ? json
                    : json.with("holdSeconds", ReleasePolicy.seconds(Durations.parse(step.group(2))));
        } catch (IllegalArgumentException e) {
            throw DeployException.invalid("--steps: in '" + text + "', " + e.getMessage() + ".");
        }
    }

    private static Json check(String text) {
        String[] parts = text.split(":", 2);
        List<String> words = List.of(parts[0].strip().split("\\s+", -1));
        String type = words.get(0);
        String field = Map.of("error-rate", "", "latency", "", "prometheus", "query", "command", "command")
                .get(type);
        if (field == null || field.isEmpty() == (parts.length == 2)) {
            throw DeployException.invalid("--check '" + text + "' is not a check; expected 'error-rate [LIMITS]',"
                    + " 'latency [LIMITS]', 'prometheus LIMITS: QUERY', 'command: SCRIPT', or only 'none'.");
        }
        Json json = Json.object().with("type", type);
        for (String word : words.subList(1, words.size())) {
            Matcher limit = LIMIT.matcher(word);
            String name = limit.matches() ? LIMITS.get(limit.group(1)) : null;
            if (name == null || type.equals("command") || (name.equals("minRequests") && !field.isEmpty())) {
                throw DeployException.invalid("--check: '" + word + "' is not a limit of " + type + "; all but command"
                        + " take max=N, max-increase=N and max-ratio=N, error-rate and latency also min-requests=N.");
            }
            json = json.with(name, Json.of(new BigDecimal(limit.group(2))));
        }
        return field.isEmpty() ? json : json.with(field, parts[1].strip());
    }
}
