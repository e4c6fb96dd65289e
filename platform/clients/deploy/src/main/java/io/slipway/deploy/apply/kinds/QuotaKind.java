package io.slipway.deploy.apply.kinds;

import io.slipway.client.RoleQuota;
import io.slipway.client.json.Json;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.ObjectType;
import java.math.BigDecimal;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The quotas of roles that have no team. */
final class QuotaKind extends ObjectKind {
    QuotaKind(Cluster cluster) {
        super(ObjectType.QUOTA, cluster);
    }

    @Override
    Map<String, Json> read() {
        List<Json> roles = client.quotas().list().stream()
                .filter(one -> !cluster.expectsTeam(one.role()))
                .map(RoleQuota::json)
                .toList();
        return byName(
                roles,
                "name",
                role -> Json.object()
                        .with("limits", role.at("quota", "limit"))
                        .with("guarantees", role.at("quota", "guarantee")));
    }

    @Override
    Json wanted(Declared object, Json present) {
        if (cluster.expectsTeam(object.id())) {
            throw object.wrong("this is a team; write its limits among 'teams'");
        }
        Json quota = only(object.json(), "limits", "guarantees");
        if (!isSet(quota)) {
            throw object.wrong("expected limits or guarantees");
        }
        return quota;
    }

    @Override
    void write(Step step) {
        client.quotas().set(step.object().id(), amounts(step, "limits"), amounts(step, "guarantees"), cluster.force());
    }

    private static Map<String, BigDecimal> amounts(Step step, String field) {
        Map<String, BigDecimal> amounts = new TreeMap<>();
        step.after()
                .get(field)
                .fields()
                .forEach((name, amount) -> amounts.put(name, amount.number().orElseThrow()));
        return amounts;
    }

    @Override
    public void remove(String id, boolean wipe) {
        client.quotas().remove(id);
    }

    @Override
    public String path(String id, Json json) {
        return "/";
    }
}
