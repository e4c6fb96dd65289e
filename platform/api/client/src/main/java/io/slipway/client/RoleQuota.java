package io.slipway.client;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonRecord;
import java.util.Map;
import java.util.OptionalDouble;

/**
 * The quota of a role and its current use.
 *
 * @param json the complete object from {@code /mesos/roles}
 */
public record RoleQuota(Json json) {
    /**
     * A quota and its use, by the names of the resources: {@code cpus}, {@code gpus}, and {@code mem} and {@code
     * disk} in MiB.
     */
    public record Amounts(Map<String, Double> limit, Map<String, Double> guarantee, Map<String, Double> consumed) {}

    private record Role(String name, Amounts quota) implements JsonRecord {}

    /** The quota of a team's role. */
    public RoleQuota(String role, Amounts amounts) {
        this(new Role(role, amounts).json());
    }

    public String role() {
        return json.get("name").text("");
    }

    /** The limit for {@code cpus}, {@code mem}, {@code disk} (MiB) or {@code gpus}. */
    public OptionalDouble limit(String resource) {
        return amount("limit", resource);
    }

    /** The guaranteed amount. */
    public OptionalDouble guarantee(String resource) {
        return amount("guarantee", resource);
    }

    /** The amount that the role's tasks use, or that is reserved for the role. */
    public double used(String resource) {
        return json.at("quota", "consumed", resource).decimal(0);
    }

    /** The {@code cpus} or {@code mem} of the role's revocable tasks. They are no part of {@link #used}. */
    public double borrowed(String resource) {
        return used(resource + "_revocable");
    }

    /** How much the role may borrow: its limit for that, or else as much as it may book. */
    public OptionalDouble borrowingLimit(String resource) {
        OptionalDouble own = limit(resource + "_revocable");
        return own.isPresent() ? own : limit(resource);
    }

    /** Whether the role has a limit or a guarantee. */
    public boolean isSet() {
        return !json.at("quota", "limit").fields().isEmpty()
                || !json.at("quota", "guarantee").fields().isEmpty();
    }

    private OptionalDouble amount(String kind, String resource) {
        return json.at("quota", kind, resource).number().stream()
                .mapToDouble(Number::doubleValue)
                .findFirst();
    }
}
