package io.slipway.client;

import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import java.util.List;
import java.util.Optional;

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

    /** Allows or denies a power. */
    public record Rule(boolean allow, String permit) {
        /** Returns it as in {@link Policies#replace}. */
        public String text() {
            return (allow ? "allow " : "deny ") + permit;
        }
    }

    /** The policy of one path. */
    public record Policy(String path, boolean confined, List<Rule> rules, int storageMb) {}

    /** The switches of the cluster, and all paths with a policy. */
    public record Listing(boolean enforce, boolean hideDefinitions, List<Policy> policies) implements JsonRecord {}

    /**
     * What holds for a path.
     *
     * @param policies those at, above and below the path
     */
    public record Effective(
            String path,
            boolean enforce,
            boolean confined,
            Optional<String> user,
            int storageMb,
            List<Policy> policies,
            List<String> baseline)
            implements JsonRecord {}

    /**
     * What an admin changes with one request. Rules are applied in the order reset, deny, allow.
     *
     * @param rules such as {@code allow root}, oldest first; they replace all that the path has
     * @param allowExisting whether each workload that would be refused gets rules for what it asks for
     * @param force whether the change is made although workloads would be refused
     */
    @OmitEmpty
    public record Update(
            Optional<String> path,
            boolean reset,
            List<String> deny,
            List<String> allow,
            Optional<List<String>> rules,
            Optional<Integer> storageMb,
            Optional<Boolean> enforce,
            Optional<Boolean> hideDefinitions,
            boolean allowExisting,
            boolean force,
            boolean dryRun)
            implements JsonRecord {}

    /** The switches of the cluster, and all paths with a policy. */
    public Listing list() {
        return api.get(PATH, Listing.class);
    }

    /** What holds for a path: its user, the rules above and below it, and the baseline. */
    public Effective show(String path) {
        return api.get(PATH + "/effective?path=" + Paths.value(path), Effective.class);
    }

    /** The workloads that are refused or not isolated yet, or would be if policies were enforced. */
    public PolicyReport report() {
        return api.get(PATH + "/report", PolicyReport.class);
    }

    /** @param powers such as {@code privileged} or {@code host-path=/srv/data} */
    public PolicyReport allow(String path, List<String> powers, Existing existing) {
        return deny(path, List.of(), powers, existing);
    }

    /** @param except stay allowed, such as one registry when all are denied */
    public PolicyReport deny(String path, List<String> powers, List<String> except, Existing existing) {
        return change(path, false, powers, except, Optional.empty(), Optional.empty(), existing);
    }

    /** Removes the rules and the storage budget of exactly this path. */
    public PolicyReport reset(String path, Existing existing) {
        return change(path, true, List.of(), List.of(), Optional.empty(), Optional.empty(), existing);
    }

    /** @param on false to only report */
    public PolicyReport enforce(boolean on, Existing existing) {
        return switched(Optional.of(on), Optional.empty(), existing);
    }

    /** Sets whether users only see the definitions of their own paths. */
    public void hideDefinitions(boolean hide) {
        switched(Optional.empty(), Optional.of(hide), Existing.PROTECT);
    }

    /** Sets the budget of a top-level path for definitions and secrets; with {@code /} the default of all. */
    public void setStorage(String path, int megabytes) {
        change(path, false, List.of(), List.of(), Optional.empty(), Optional.of(megabytes), Existing.PROTECT);
    }

    /**
     * Replaces all rules of a path in one step.
     *
     * @param rules such as {@code allow priority=500} or {@code deny registry}; a later one goes before an earlier one
     */
    public PolicyReport replace(String path, List<String> rules, Existing existing) {
        return change(path, false, List.of(), List.of(), Optional.of(rules), Optional.empty(), existing);
    }

    private PolicyReport change(
            String path,
            boolean reset,
            List<String> deny,
            List<String> allow,
            Optional<List<String>> rules,
            Optional<Integer> storageMb,
            Existing existing) {
        return send(new Update(
                Optional.of(path),
                reset,
                deny,
                allow,
                rules,
                storageMb,
                Optional.empty(),
                Optional.empty(),
                existing == Existing.ALLOW,
                existing == Existing.FORCE,
                existing == Existing.DRY_RUN));
    }

    private PolicyReport switched(Optional<Boolean> enforce, Optional<Boolean> hide, Existing existing) {
        return send(new Update(
                Optional.empty(),
                false,
                List.of(),
                List.of(),
                Optional.empty(),
                Optional.empty(),
                enforce,
                hide,
                existing == Existing.ALLOW,
                existing == Existing.FORCE,
                existing == Existing.DRY_RUN));
    }

    private PolicyReport send(Update update) {
        return api.send("POST", PATH, update.json(), PolicyReport.class);
    }
}
