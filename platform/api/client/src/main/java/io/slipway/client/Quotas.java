package io.slipway.client;

import io.slipway.client.json.Json;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;

/** Limits and guarantees of roles: {@code /mesos/roles} and {@code /mesos/api/v1}. Thread-safe. */
public final class Quotas {
    private final ApiClient api;

    Quotas(ApiClient api) {
        this.api = api;
    }

    /** The roles with a quota. */
    public List<RoleQuota> list() {
        return roles().stream().filter(RoleQuota::isSet).toList();
    }

    /** All known roles, with or without a quota. */
    public List<RoleQuota> roles() {
        return api.get("/mesos/roles").get("roles").items().stream()
                .map(RoleQuota::new)
                .toList();
    }

    /**
     * Replaces the quota of a role. Without any amounts, this removes it.
     *
     * @param limits by {@code cpus}, {@code mem}, {@code disk} (MiB) or {@code gpus}
     * @param guarantees by the same names
     * @param force also if the role already uses more, or the guarantees exceed the cluster's resources
     * @throws ClientException with status 409 in these cases without {@code force}
     */
    public void set(String role, Map<String, BigDecimal> limits, Map<String, BigDecimal> guarantees, boolean force) {
        Json config = Json.object()
                .with("role", role)
                .with("limits", amounts(limits))
                .with("guarantees", amounts(guarantees));
        operate(
                "UPDATE_QUOTA",
                "update_quota",
                Json.object().with("force", force).with("quota_configs", Json.array(List.of(config))));
    }

    /** As {@link #set}, but fails with status 412 if the role's quota is no longer the one that was {@code read}. */
    public void replace(
            RoleQuota read, Map<String, BigDecimal> limits, Map<String, BigDecimal> guarantees, boolean force) {
        new Quotas(
                        read.isSet()
                                ? api.expecting(
                                        read.json().at("quota", "version").text(""))
                                : api.creating())
                .set(read.role(), limits, guarantees, force);
    }

    /**
     * Removes the quota of a role.
     *
     * @throws ClientException with status 400 if it has none
     */
    public void remove(String role) {
        operate("REMOVE_QUOTA", "remove_quota", Json.object().with("role", role));
    }

    private static Json amounts(Map<String, BigDecimal> amounts) {
        Json object = Json.object();
        for (Map.Entry<String, BigDecimal> amount : amounts.entrySet()) {
            object = object.with(amount.getKey(), Json.object().with("value", Json.of(amount.getValue())));
        }
        return object;
    }

    private void operate(String type, String member, Json body) {
        Json unused = api.send(
                "POST", "/mesos/api/v1", Json.object().with("type", type).with(member, body));
    }
}
