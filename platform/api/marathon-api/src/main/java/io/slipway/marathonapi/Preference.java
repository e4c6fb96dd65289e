package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Objects;

/**
 * A constraint that placement follows where it can, and that never makes an instance wait.
 *
 * @param weight what breaking it costs, compared with the other preferences of the same app
 */
public record Preference(Constraint constraint, int weight) {

    /** The highest weight; the lowest is 1. */
    public static final int WEIGHT_MAX = 100;

    /** Stands in for a constraint that cannot be read, which the findings then name. */
    private static final Constraint UNREAD = new Constraint("hostname", Constraint.Operator.UNIQUE, null);

    static Preference read(JsonFields fields) {
        JsonNode given = fields.get("constraint");
        if (given == null) {
            fields.wrong("constraint", "is missing; expected one such as [\"rack\", \"GROUP_BY\"]");
        }
        Constraint constraint =
                given == null ? null : AppReader.constraint(given, fields.path() + "/constraint", fields.findings());
        return new Preference(Objects.requireNonNullElse(constraint, UNREAD), fields.integerOrDefault("weight"));
    }

    ObjectNode json() {
        return AppJson.object()
                .<ObjectNode>set("constraint", AppJson.constraint(constraint))
                .put("weight", weight);
    }
}
