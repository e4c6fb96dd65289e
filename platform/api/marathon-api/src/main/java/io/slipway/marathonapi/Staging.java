package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;

/**
 * How a blue-green or canary release moves requests to the new version.
 *
 * @param steps what comes before the new version gets all requests
 * @param checks evaluated during every step
 * @param keepOld how long the old instances stay after that, so that an abort is fast
 * @param holdTimeout how long a release waits for a person until it aborts
 */
public record Staging(List<Step> steps, List<ReleaseCheck> checks, Duration keepOld, Duration holdTimeout) {
    /** The weight that means all requests. */
    public static final int ALL = 100;

    static final List<String> FIELDS = List.of("steps", "checks", "keepOldSeconds", "holdTimeoutSeconds");

    private static final int LIST_MAX = 20;
    private static final double HOLD = 60;
    private static final double KEEP_OLD = 300;
    private static final double HOLD_TIMEOUT = 86_400;

    /**
     * One step.
     *
     * @param weight the percentage of requests for the new version
     * @param hold for how long the checks compare the versions
     * @param approval whether it then waits for a person
     */
    public record Step(int weight, Duration hold, boolean approval) {}

    /** Copies the lists. */
    public Staging {
        steps = List.copyOf(steps);
        checks = List.copyOf(checks);
    }

    /** A step by its index. After the listed ones comes the last: all requests, for {@code keepOld}. */
    public Step step(int index) {
        return index < steps.size() ? steps.get(Math.max(0, index)) : new Step(ALL, keepOld, false);
    }

    /** With other checks. */
    public Staging with(List<ReleaseCheck> others) {
        return new Staging(steps, others, keepOld, holdTimeout);
    }

    static Staging read(JsonFields fields, ReleasePolicy.Strategy strategy) {
        boolean canary = strategy == ReleasePolicy.Strategy.CANARY;
        Duration minute = Duration.ofSeconds((long) HOLD);
        List<Step> steps = fields.get("steps") != null
                ? fields.objects("steps", step -> step(step, canary))
                : canary
                        ? List.of(new Step(10, minute, false), new Step(50, minute, false))
                        : List.of(new Step(0, Duration.ZERO, false));
        for (int i = 1; i < steps.size(); i++) {
            if (steps.get(i).weight() < steps.get(i - 1).weight()) {
                fields.wrong(
                        "steps",
                        "has the weight " + steps.get(i).weight() + " after "
                                + steps.get(i - 1).weight() + "; weights must not fall");
            }
        }
        List<ReleaseCheck> checks =
                fields.get("checks") == null ? ReleaseCheck.USUAL : fields.objects("checks", ReleaseCheck::read);
        if (Math.max(steps.size(), checks.size()) > LIST_MAX) {
            fields.wrong(steps.size() > LIST_MAX ? "steps" : "checks", "has more than " + LIST_MAX + " entries");
        }
        return new Staging(
                steps,
                checks,
                ReleasePolicy.duration(fields, "keepOldSeconds", KEEP_OLD),
                ReleasePolicy.duration(fields, "holdTimeoutSeconds", HOLD_TIMEOUT));
    }

    private static Step step(JsonFields fields, boolean canary) {
        if (fields.get("weight") == null) {
            fields.missing("weight");
        }
        int weight = fields.integer("weight", 0);
        if (weight < 0 || weight > ALL) {
            fields.wrong("weight", "is " + weight + "; expected a percentage from 0 to 100");
        } else if (!canary && weight % ALL != 0) {
            fields.wrong("weight", "is " + weight + "; blue-green has only 0 and 100, use the strategy canary");
        }
        boolean approval = fields.flag("approval", false);
        return new Step(weight, ReleasePolicy.duration(fields, "holdSeconds", approval ? 0 : HOLD), approval);
    }

    ObjectNode write() {
        ObjectNode json = AppJson.object();
        ArrayNode list = json.putArray("steps");
        steps.forEach(step -> list.addObject()
                .put("weight", step.weight())
                .put("approval", step.approval())
                .set("holdSeconds", seconds(step.hold())));
        json.putArray("checks").addAll(checks.stream().map(ReleaseCheck::write).toList());
        json.set("keepOldSeconds", seconds(keepOld));
        return json.set("holdTimeoutSeconds", seconds(holdTimeout));
    }

    private static JsonNode seconds(Duration duration) {
        return JsonNumbers.node(duration.toMillis() / 1000.0);
    }
}
