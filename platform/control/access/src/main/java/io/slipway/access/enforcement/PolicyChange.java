package io.slipway.access.enforcement;

import io.slipway.access.policy.Permit;
import io.slipway.access.policy.Policies;
import io.slipway.access.policy.Policy;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.policy.Rule;
import io.slipway.access.policy.Wish;
import io.slipway.client.Policies.Update;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import io.slipway.runtime.text.WrittenId;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Checks and applies what an admin changes with one request. */
record PolicyChange(Update body) {
    private static final int RULES_MAX = 1000;
    private static final int STORAGE_MAX_MB = 1 << 16;
    private static final int PATH_MAX = 1024;

    /** @throws ApiError 400 unless it is a path of apps */
    static PathId path(String text) {
        PathId path = PathId.parse(text);
        if (text.isEmpty()
                || text.length() > PATH_MAX
                || !path.segments().stream().allMatch(part -> part.matches("[a-z0-9][a-z0-9.-]*"))) {
            throw ApiError.badRequest("path '" + text + "': expected that of a group, app or pod, such as /shop/api."
                    + " The job shop.report has the path /shop/report");
        }
        WrittenId.emptyPart(text).ifPresent(why -> {
            throw ApiError.badRequest("the path " + why);
        });
        return path.resolve(PathId.ROOT);
    }

    /** A policy with these rules in place of its own. */
    static Policy withRules(Policy present, List<String> rules) {
        if (rules.size() > RULES_MAX) {
            throw tooManyRules();
        }
        Policy policy = new Policy(List.of(), present.confined(), present.storageMb());
        for (String text : rules) {
            String[] words = String.valueOf(text).split(" +", 2);
            if (words.length < 2 || !words[0].matches("allow|deny")) {
                throw ApiError.badRequest("the rule '" + text + "': expected allow or deny, and a power");
            }
            policy = policy.with(new Rule(words[0].equals("allow"), permit(words[1])));
        }
        return policy;
    }

    private static ApiError tooManyRules() {
        return ApiError.badRequest("a path can have " + RULES_MAX + " rules; reset its policy, and use wider ones");
    }

    /** @throws ApiError if it is not valid, or would refuse workloads */
    Policies.Changed<Report> applyTo(Judge before, Inventory inventory) {
        PolicyState next = body.enforce().orElse(false) ? inventory.enforced(before.policies()) : before.policies();
        next = next.withSwitches(
                body.enforce().orElse(next.enforces()), body.hideDefinitions().orElse(next.hidesDefinitions()));
        if (body.reset()
                || body.rules().isPresent()
                || body.storageMb().isPresent()
                || !body.deny().isEmpty()
                || !body.allow().isEmpty()) {
            next = next.with(path(body.path().orElse("")), this::applyTo);
        }
        List<Workload> workloads = inventory.workloads();
        next = keepingConfined(before, next, workloads, inventory.developed());
        Report report = Report.ofChange(workloads, before, before.with(next));
        if (body.allowExisting()) {
            for (Report.Refused workload : report.refused()) {
                for (Wish wish : workload.wishes()) {
                    next = next.allows(workload.path(), wish.permit())
                            ? next
                            : next.with(workload.path(), policy -> policy.with(new Rule(true, wish.permit())));
                }
            }
        } else if (!body.force() && !body.dryRun()) {
            report.requireNoneRefused("Change them first, or repeat this with --allow-existing"
                    + " to let them keep what they have, or with --force.");
        }
        return new Policies.Changed<>(next, report);
    }

    /**
     * While a rule decides whether a path is confined, developers leave no mark there. So they get it when it goes.
     */
    private static PolicyState keepingConfined(
            Judge before, PolicyState after, List<Workload> workloads, Set<PathId> developed) {
        PolicyState next = after;
        for (Workload workload : workloads) {
            PathId at = workload.path();
            if (before.policies().ruling(at, Judge.UNCONFINED).isPresent()
                    && after.ruling(at, Judge.UNCONFINED).isEmpty()
                    && !before.with(after).confines(at)
                    && developed.stream().anyMatch(at::isWithin)) {
                next = next.with(at, Policy::asConfined);
            }
        }
        return next;
    }

    private Policy applyTo(Policy present) {
        Policy policy = body.reset() ? present.cleared() : present;
        if (body.rules().isPresent()) {
            policy = withRules(policy, body.rules().get());
        }
        if (policy.rules().size() + body.deny().size() + body.allow().size() > RULES_MAX) {
            throw tooManyRules();
        }
        for (String text : body.deny()) {
            policy = policy.with(new Rule(false, permit(text)));
        }
        for (String text : body.allow()) {
            policy = policy.with(new Rule(true, permit(text)));
        }
        if (body.storageMb().isPresent()
                && (body.storageMb().get() < 1
                        || body.storageMb().get() > STORAGE_MAX_MB
                        || path(body.path().orElse("")).segments().size() > 1)) {
            throw ApiError.badRequest("a storage budget of " + body.storageMb().get() + " MB for "
                    + body.path().orElse("") + ": expected 1 to " + STORAGE_MAX_MB + ", for / or a top-level path");
        }
        return policy.withStorage(body.storageMb().orElse(policy.storageMb()));
    }

    private static Permit permit(@Nullable String text) {
        try {
            return Permit.parse(String.valueOf(text));
        } catch (IllegalArgumentException e) {
            throw ApiError.badRequest(String.valueOf(e.getMessage()));
        }
    }

    /** For the event log. */
    String summary() {
        return Stream.of(
                        Stream.of("reset").filter(any -> body.reset()),
                        body.rules().stream().map(all -> "rules " + all),
                        body.deny().stream().map(text -> "deny " + text),
                        body.allow().stream().map(text -> "allow " + text),
                        body.storageMb().stream().map(size -> "storage " + size + " MB"),
                        body.enforce().stream().map(on -> on ? "enforce" : "report only"),
                        body.hideDefinitions().stream().map(on -> on ? "hide definitions" : "show definitions"),
                        Stream.of("allow existing").filter(any -> body.allowExisting()))
                .flatMap(words -> words)
                .collect(Collectors.joining(", "));
    }
}
