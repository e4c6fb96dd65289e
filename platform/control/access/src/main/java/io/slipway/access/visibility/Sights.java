package io.slipway.access.visibility;

import io.slipway.access.permissions.Identity;
import io.slipway.access.permissions.Owners;
import io.slipway.access.policy.PolicyState;
import io.slipway.access.teams.TeamsView;
import io.slipway.http.paths.PathSegments;
import io.slipway.http.paths.Sight;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.TaskOwner;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Decides what a caller sees of other teams, by the present teams and switches. Thread-safe. */
public record Sights(Supplier<TeamsView> teams, Supplier<PolicyState> policies) {
    /** Hides nothing. */
    public static final Sights NO_TEAMS = new Sights(() -> TeamsView.EMPTY, () -> PolicyState.EMPTY);

    /** No workload can have this path. */
    private static final PathId NOWHERE = PathId.ROOT.child("-");

    /** @param names each with the time at which an earlier team of that name was removed */
    private record TopLevels(Map<String, Instant> names) implements Sight {
        @Override
        public Sight at(Instant time) {
            Map<String, Instant> then = new HashMap<>(names);
            then.values().removeIf(removed -> !time.isAfter(removed));
            return new TopLevels(then);
        }

        @Override
        public boolean sees(String path) {
            List<String> segments = PathSegments.of(path);
            return !segments.isEmpty() && names.containsKey(segments.get(0));
        }

        @Override
        public boolean seesTask(String id) {
            return names.containsKey(TeamsView.topLevel(Owners.ofTask(id)));
        }
    }

    /**
     * A task as a caller. What it cannot read on its agent it must not get from the API, so a confined one is only a
     * viewer of its team. A task whose id names no path may be of any team.
     */
    public Identity task(String id) {
        PolicyState state = policies.get();
        PathId path = Owners.ofTask(id);
        Optional<PathId> preview = TaskOwner.isOfPullRequest(id)
                ? Optional.of(NOWHERE)
                : teams.get().preview(path);
        if (preview.isPresent()) {
            return Identity.task(id).inPreview(preview.get());
        }
        boolean confined =
                state.enforces() && (path.isRoot() || teams.get().unixUser(path).isPresent());
        return confined || state.hidesDefinitions()
                ? Identity.task(id, path.isRoot() ? NOWHERE : PathId.ROOT.childTowards(path))
                : Identity.task(id);
    }

    /** Equal sights see the same. */
    public Sight of(Identity who) {
        boolean limited = who.kind() == Identity.Kind.TASK || policies.get().hidesDefinitions();
        return !limited || who.mayReadFiles(PathId.ROOT)
                ? Sight.ALL
                : new TopLevels(who.grants().stream()
                        .map(grant -> TeamsView.topLevel(grant.path()))
                        .distinct()
                        .collect(Collectors.toMap(name -> name, teams.get()::lastRemoval)));
    }

    /** Whether it is a task of an app that only admins and operators define. Those of frameworks run anybody's code. */
    boolean isTaskOfOperators(Identity who) {
        return who.taskId()
                .filter(id -> !id.contains("@"))
                .map(Owners::ofTask)
                .filter(this::isOfOperators)
                .isPresent();
    }

    /** Whether only admins and operators define the app at this path. */
    public boolean isOfOperators(PathId path) {
        PolicyState state = policies.get();
        return !path.isRoot()
                && teams.get().of(path).isEmpty()
                && PolicyState.upwards(path).stream()
                        .noneMatch(above -> state.at(above).confined());
    }
}
