package io.slipway.client;

import io.slipway.client.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** What the workloads of each path may ask for: {@code /system/v1/policies}. Thread-safe. */
public final class Policies {
    private static final String PATH = "/system/v1/policies";

    private final ApiClient api;

    Policies(ApiClient api) {
        this.api = api;
    }

    /** What happens if existing workloads could not start tasks after a change. */
    public enum Existing {
        /** The change fails with status 409. */
        PROTECT,
        /** Each of them gets rules for what it asks for. */
        ALLOW,
        /** The change is made. Their running tasks continue. */
        FORCE,
        /** Nothing is changed; the report shows them. */
        DRY_RUN
    }

    /** The switches of the cluster, and all paths with a policy. */
    public Json list() {
        return api.get(PATH);
    }

    /** What holds for a path: its user, the rules above and below it, and the baseline. */
    public Json show(String path) {
        return api.get(PATH + "/effective?path=" + URLEncoder.encode(path, StandardCharsets.UTF_8));
    }

    /** The workloads that are refused or not isolated yet, or would be if policies were enforced. */
    public PolicyReport report() {
        return new PolicyReport(api.get(PATH + "/report"));
    }

    /** @param powers such as {@code privileged} or {@code host-path=/srv/data} */
    public PolicyReport allow(String path, List<String> powers, Existing existing) {
        return change(Json.object().with("path", path).with("allow", Json.texts(powers)), existing);
    }

    /** @param except stay allowed, such as one registry when all are denied */
    public PolicyReport deny(String path, List<String> powers, List<String> except, Existing existing) {
        return change(
                Json.object()
                        .with("path", path)
                        .with("deny", Json.texts(powers))
                        .with("allow", Json.texts(except)),
                existing);
    }

    /** Removes the rules and the storage budget of exactly this path. */
    public PolicyReport reset(String path, Existing existing) {
        return change(Json.object().with("path", path).with("reset", true), existing);
    }

    /** @param on false to only report */
    public PolicyReport enforce(boolean on, Existing existing) {
        return change(Json.object().with("enforce", on), existing);
    }

    /** Sets whether users only see the definitions of their own paths. */
    public void hideDefinitions(boolean hide) {
        var unused = change(Json.object().with("hideDefinitions", hide), Existing.PROTECT);
    }

    /** Sets the budget of a top-level path for definitions and secrets; with {@code /} the default of all. */
    public void setStorage(String path, int megabytes) {
        var unused = change(Json.object().with("path", path).with("storageMb", megabytes), Existing.PROTECT);
    }

    /**
     * Replaces all rules of a path in one step.
     *
     * @param rules such as {@code allow priority=500} or {@code deny registry}; a later one goes before an earlier one
     */
    public PolicyReport replace(String path, List<String> rules, Existing existing) {
        return change(Json.object().with("path", path).with("rules", Json.texts(rules)), existing);
    }

    private PolicyReport change(Json change, Existing existing) {
        return new PolicyReport(api.send(
                "POST",
                PATH,
                change.with("allowExisting", existing == Existing.ALLOW)
                        .with("force", existing == Existing.FORCE)
                        .with("dryRun", existing == Existing.DRY_RUN)));
    }
}
