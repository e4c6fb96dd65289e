package io.slipway.master.health;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonForms;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.Space;
import io.slipway.runtime.health.UnitHealth;
import java.util.List;

/** The units in a node's response to {@code /system/health/v1}. */
record ReportedUnits(List<Unit> units) {
    private static final JsonCodec CODEC = new JsonCodec(
            JsonForms.as(Problem.Severity.class, String.class, Problem.Severity::text, Problem.Severity::of));

    record Unit(
            String id,
            String name,
            String description,
            int health,
            String output,
            List<Problem> problems,
            List<Space> spaces) {}

    /** @throws io.slipway.json.JsonException if it is no such response */
    static List<UnitHealth> read(JsonNode page) {
        return CODEC.read(page, ReportedUnits.class).units.stream()
                .map(unit -> new UnitHealth(
                        unit.id,
                        unit.name,
                        unit.description,
                        unit.health == 0,
                        unit.output,
                        unit.problems,
                        unit.spaces))
                .toList();
    }
}
