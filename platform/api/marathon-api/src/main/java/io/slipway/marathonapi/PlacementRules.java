package io.slipway.marathonapi;

import io.slipway.marathonapi.ValidationFailure.Violation;
import java.util.ArrayList;
import java.util.List;

/** The rules for {@code preferences} and {@code everyNode}. */
final class PlacementRules {
    private static final int PREFERENCES_MAX = 16;

    private PlacementRules() {}

    /** @param path of the object with the two fields */
    static void check(String path, RunSpec spec, List<Violation> violations) {
        List<Preference> preferences = spec.preferences();
        if (preferences.size() > PREFERENCES_MAX) {
            violations.add(new Violation(
                    path + "/preferences",
                    "has " + preferences.size() + " entries; expected at most " + PREFERENCES_MAX));
        }
        for (int i = 0; i < preferences.size(); i++) {
            check(path + "/preferences(" + i + ")", preferences.get(i), violations);
        }
        if (!spec.scheduling().everyNode()) {
            return;
        }
        if (spec.instances() > 1) {
            violations.add(new Violation(
                    spec instanceof PodDefinition ? "/scaling/instances" : "/instances",
                    "is " + spec.instances() + ", but " + spec.id() + " runs once on every node; expected 1, or 0 to"
                            + " suspend it. Use constraints to choose its nodes"));
        }
        conflicts(spec)
                .forEach(conflict ->
                        violations.add(new Violation(path + "/everyNode", "cannot be used with " + conflict)));
    }

    private static void check(String path, Preference preference, List<Violation> violations) {
        String problem = ConstraintRules.problem(preference.constraint());
        if (problem != null) {
            violations.add(new Violation(path + "/constraint", problem));
        }
        if (preference.weight() < 1 || preference.weight() > Preference.WEIGHT_MAX) {
            violations.add(new Violation(
                    path + "/weight",
                    "is " + preference.weight() + "; expected 1 to " + Preference.WEIGHT_MAX
                            + ". To avoid nodes, use the operator UNLIKE"));
        }
    }

    private static List<String> conflicts(RunSpec spec) {
        List<String> conflicts = new ArrayList<>();
        if (spec.autoscale() != null) {
            conflicts.add("autoscale, because the nodes decide the number of instances; remove one of them");
        }
        if (spec.isResident()) {
            conflicts.add("persistent volumes, because an instance ends with its node; keep its data in a host path");
        }
        if (spec.isSingleInstance()) {
            conflicts.add("the label " + AppDefinition.SINGLE_INSTANCE_LABEL + "; remove one of them");
        }
        if (!spec.preferences().isEmpty()) {
            conflicts.add("preferences, because there is no node to choose; use constraints");
        }
        spec.constraints().stream()
                .filter(constraint -> !constraint.looksAtNodeAlone())
                .forEach(constraint -> conflicts.add("the constraint [" + constraint.field() + " "
                        + constraint.operator() + "], because each node gets one instance anyway;"
                        + " choose nodes with IS, LIKE or UNLIKE"));
        return conflicts;
    }
}
