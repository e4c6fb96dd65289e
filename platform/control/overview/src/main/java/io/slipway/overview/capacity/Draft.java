package io.slipway.overview.capacity;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.jobs.definition.Job;
import io.slipway.jobs.definition.JobJson;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.GroupScope;
import io.slipway.marathonapi.GroupSpecs;
import io.slipway.marathonapi.GroupUpdate;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.PodDefinition;
import io.slipway.marathonapi.PodSpecs;
import io.slipway.marathonapi.RunSpec;
import io.slipway.marathonapi.ValidationFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * The definitions in a file. As with {@code slipway deploy}, apps that it does not name stay, and an app without {@code
 * instances} keeps its number.
 *
 * @param change adds the apps and pods with these ids to a tree
 */
record Draft(List<PathId> ids, UnaryOperator<Group> change, Optional<Job> job) {
    /**
     * Reads an app, a list of apps, a group, a pod or a job.
     *
     * @throws io.slipway.marathonapi.ApiError if it is not valid
     */
    static Draft read(JsonNode json) {
        if (json.has("run")) {
            return new Draft(
                    List.of(),
                    UnaryOperator.identity(),
                    Optional.of(JobJson.job(json, null).job()));
        }
        if (json.has("containers")) {
            PodDefinition pod = PodSpecs.read(json, null).pod();
            return new Draft(
                    List.of(pod.id()),
                    root -> with(root, GroupScope.ofApp(pod.id(), root).apply(pod)),
                    Optional.empty());
        }
        AppRequests requests = new AppRequests();
        if (json.has("apps") || json.has("groups")) {
            GroupUpdate group = requests.group(json, null);
            return of(apps(group), root -> {
                Group all = GroupSpecs.unchecked(group, root, root.version(), version -> Optional.empty());
                return app -> all.app(app.id()).orElseThrow(() -> ApiError.unknownApp(app.id()));
            });
        }
        return of(
                json.isArray()
                        ? requests.apps(json, AppRequests.Kind.WHOLE)
                        : List.of(requests.app(json, null, AppRequests.Kind.WHOLE)),
                root -> app -> GroupScope.ofApp(app.id(), root)
                        .apply(app, root.app(app.id()).orElse(null), false));
    }

    private static List<AppUpdate> apps(GroupUpdate group) {
        List<AppUpdate> all = new ArrayList<>(Objects.requireNonNullElse(group.apps(), List.of()));
        Objects.requireNonNullElse(group.groups(), List.<GroupUpdate>of()).forEach(inner -> all.addAll(apps(inner)));
        return all;
    }

    /** @param reader completes the definitions, given the present tree */
    private static Draft of(List<AppUpdate> apps, Function<Group, Function<AppUpdate, RunSpec>> reader) {
        List<PathId> ids = apps.stream().map(AppUpdate::id).toList();
        if (ids.isEmpty() || ids.contains(PathId.ROOT)) {
            throw ValidationFailure.notValid("/", "expected at least one app, each with an id such as /shop/cart");
        }
        UnaryOperator<Group> change = root -> {
            Function<AppUpdate, RunSpec> complete = reader.apply(root);
            Group changed = root;
            for (AppUpdate app : apps) {
                RunSpec spec = complete.apply(app);
                changed = with(
                        changed,
                        root.app(app.id())
                                .filter(now -> !app.gives("instances") && !spec.isOnEveryNode())
                                .map(now -> spec.withInstances(now.instances()))
                                .orElse(spec));
            }
            return changed;
        };
        return new Draft(ids, change, Optional.empty());
    }

    /** It takes the place of a group without apps. */
    private static Group with(Group root, RunSpec spec) {
        boolean idle = root.group(spec.id()).filter(group -> !group.hasApps()).isPresent();
        return (idle ? root.withoutGroup(spec.id(), root.version()) : root).withRunSpec(spec, root.version());
    }
}
