package io.slipway.access.enforcement;

import io.slipway.access.policy.Wish;
import io.slipway.client.PolicyReport;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.PathId;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What policies mean for the workloads that exist.
 *
 * @param refused those that cannot start tasks
 * @param isolated those whose next tasks are isolated, unlike their present ones
 * @param names the names in the network that workloads keep, but that a developer could not add
 */
record Report(boolean enforce, List<Refused> refused, List<Isolated> isolated, List<String> names) {
    /** The most workloads in one message. */
    static final int SHOWN_MAX = 20;

    /** @param command with which an admin allows it */
    record Refused(PathId path, String kind, List<Wish> wishes, String command) {}

    record Isolated(PathId path, String kind) {}

    /** Everything that is refused or not isolated yet, or would be if policies were enforced. */
    static Report of(Inventory inventory, Judge present) {
        boolean enforces = present.policies().enforces();
        Judge judge = present.with(inventory.enforced(present.policies()));
        Set<PathId> exposed = inventory.exposed();
        return of(
                enforces,
                inventory.workloads(),
                judge::refused,
                workload -> judge.isolates(workload) && (!enforces || exposed.contains(workload.path())));
    }

    /** Only what a change adds to that. */
    static Report ofChange(List<Workload> workloads, Judge before, Judge after) {
        boolean was = before.policies().enforces();
        boolean is = after.policies().enforces();
        return of(
                is,
                is ? workloads : List.of(),
                workload -> after.refused(workload).stream()
                        .filter(wish -> !was || !before.refused(workload).contains(wish))
                        .toList(),
                workload -> after.isolates(workload) && !(was && before.isolates(workload)));
    }

    private static Report of(
            boolean enforces,
            List<Workload> workloads,
            Function<Workload, List<Wish>> refusing,
            Predicate<Workload> isolating) {
        List<Refused> refused = new ArrayList<>();
        for (Workload workload : workloads) {
            List<Wish> wishes = refusing.apply(workload);
            if (!wishes.isEmpty()) {
                refused.add(
                        new Refused(workload.path(), workload.kind(), wishes, Wish.command(workload.path(), wishes)));
            }
        }
        return new Report(
                enforces,
                refused,
                workloads.stream()
                        .filter(isolating)
                        .map(one -> new Isolated(one.path(), one.kind()))
                        .toList(),
                List.of());
    }

    PolicyReport response() {
        return new PolicyReport(
                enforce,
                refused.stream()
                        .map(one -> new PolicyReport.Refused(
                                one.path.toString(),
                                one.kind,
                                one.wishes.stream()
                                        .map(wish -> new PolicyReport.Power(
                                                wish.field(), wish.permit().toString()))
                                        .toList(),
                                one.command))
                        .toList(),
                isolated.stream()
                        .map(one -> new PolicyReport.Isolated(one.path.toString(), one.kind))
                        .toList(),
                names);
    }

    Report withNames(List<String> conflicts) {
        return new Report(enforce, refused, isolated, conflicts);
    }

    /** @throws ApiError 409 with the list, if any workload is refused */
    void requireNoneRefused(String remedy) {
        if (!refused.isEmpty()) {
            String lines = refused.stream()
                    .limit(SHOWN_MAX)
                    .map(one -> "\n  " + one.kind() + " " + one.path() + ": "
                            + one.wishes().stream().map(Wish::toString).collect(Collectors.joining("; ")) + "\n    "
                            + one.command())
                    .collect(Collectors.joining());
            String more = refused.size() > SHOWN_MAX ? "\n  and " + (refused.size() - SHOWN_MAX) + " more" : "";
            throw new ApiError(
                    409,
                    "nothing was changed, because these workloads could not start tasks any more:" + lines + more + "\n"
                            + remedy);
        }
    }
}
