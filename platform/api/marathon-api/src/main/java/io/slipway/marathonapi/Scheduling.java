package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * What Slipway adds to the scheduling of apps, pods and jobs. In JSON these are fields of the app, of the pod's
 * {@code scheduling}, and of the job's {@code run}. Defaults are not written.
 *
 * @param priority empty for a workload that neither preempts nor is preempted
 * @param revocable whether it may run on lent resources
 * @param everyNode whether it runs once on each agent that it matches. Its number of instances is then 1, or 0 while it
 *     is suspended
 * @param preferences its soft constraints
 * @param disruptionPercent how many of its instances may be down for drains, rebalancing and preemption
 */
public record Scheduling(
        OptionalInt priority,

        boolean revocable,

        boolean everyNode,

        List<Preference> preferences,

        OptionalInt disruptionPercent) {
    /** As in Marathon. */
    public static final Scheduling DEFAULT =
            new Scheduling(OptionalInt.empty(), false, false, List.of(), OptionalInt.empty());

    /** The highest priority; the lowest is 0. */
    public static final int PRIORITY_MAX = 1000;

    /** Copies the list. */
    public Scheduling {
        preferences = List.copyOf(preferences);
    }

    /** A copy with this priority. */
    public Scheduling withPriority(int other) {
        return new Scheduling(OptionalInt.of(other), revocable, everyNode, preferences, disruptionPercent);
    }

    /** A copy that may run on lent resources, or not. */
    public Scheduling withRevocable(boolean other) {
        return new Scheduling(priority, other, everyNode, preferences, disruptionPercent);
    }

    /** A copy with the budget of another, which is no part of what tasks run. */
    Scheduling withBudgetOf(Scheduling other) {
        return new Scheduling(priority, revocable, everyNode, preferences, other.disruptionPercent);
    }

    /** Reads the fields from an object that has others too. What is not valid gets its default. */
    public static Scheduling in(JsonNode json) {
        return read(new JsonFields("Scheduling", json, "", new Findings()));
    }

    static Scheduling read(JsonFields fields) {
        Integer priority = fields.integer("priority");
        if (priority != null && (priority < 0 || priority > PRIORITY_MAX)) {
            fields.wrong("priority", "is " + priority + "; expected 0 (lowest) to " + PRIORITY_MAX + " (highest)");
            priority = null;
        }
        Integer percent = fields.integer("disruptionPercent");
        if (percent != null && (percent < 0 || percent > 100)) {
            fields.wrong("disruptionPercent", "is " + percent + "; expected 0 (no instance may be down) to 100 (all)");
            percent = null;
        }
        return new Scheduling(
                priority == null ? OptionalInt.empty() : OptionalInt.of(priority),
                fields.flagOrDefault("revocable"),
                fields.flagOrDefault("everyNode"),
                fields.objects("preferences", Preference::read),
                percent == null ? OptionalInt.empty() : OptionalInt.of(percent));
    }

    /** The fields that differ from their defaults. */
    public ObjectNode json() {
        ObjectNode json = AppJson.object();
        priority.ifPresent(value -> json.put("priority", value));
        disruptionPercent.ifPresent(value -> json.put("disruptionPercent", value));
        if (revocable) {
            json.put("revocable", true);
        }
        if (everyNode) {
            json.put("everyNode", true);
        }
        preferences.forEach(preference -> json.withArrayProperty("preferences").add(preference.json()));
        return json;
    }

    /** @param path of the object with the fields */
    static List<Violation> check(String path, RunSpec spec) {
        List<Violation> violations = new ArrayList<>();
        if (spec.scheduling().revocable && spec.isResident()) {
            violations.add(new Violation(
                    path + "/revocable",
                    "cannot be used with persistent volumes, because lent resources can be"
                            + " taken back at any time; remove one of them"));
        }
        PlacementRules.check(path, spec, violations);
        return violations;
    }

    /**
     * Orders waiting work, the highest rank first. Work without a priority ranks with the highest, so nothing overtakes
     * it.
     *
     * @param all of everything that waits
     */
    public static ToIntFunction<Scheduling> ranking(Stream<Scheduling> all) {
        int highest = all.mapToInt(one -> one.priority.orElse(0)).max().orElse(0);
        return one -> one.priority.orElse(highest);
    }

    /** Whether it asks the master for room. A borrower does not: preemption frees nothing that is lent. */
    public boolean preempts() {
        return priority.isPresent() && !revocable;
    }
}
