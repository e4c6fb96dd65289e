package io.slipway.overview.capacity;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.jobs.definition.Job;
import io.slipway.jobs.definition.JobJson;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.AutoscaledInstances;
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
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * The definitions in a file. As with {@code slipway deploy}, apps that it does not name stay, and an app without {@code
 * instances} keeps its number.
 *
 * @param change adds the apps and pods with these ids to a tree
 */
record Draft(List<PathId> ids, UnaryOperator<Group> change, Optional<Job> job) {
    /**
     * Reads an app, a pod, a list or group of them, or a job.
     *
     * @throws io.slipway.marathonapi.ApiError if it is not valid
     */
    static Draft read(JsonNode json, Consumer<String> warnings) {
        if (json.has("run")) {
            JobJson.Read read = JobJson.job(json, null);
            read.remarks().forEach(warnings);
            return new Draft(List.of(), UnaryOperator.identity(), Optional.of(read.job()));
        }
        AppRequests requests = new AppRequests();
        JsonNode rest = json.deepCopy();
        List<JsonNode> pods = json.has("containers") ? List.of(json) : takePods(rest, PathId.ROOT);
        Draft draft = json.has("containers")
                ? new Draft(List.of(), UnaryOperator.identity(), Optional.empty())
                : ofApps(rest, requests);
        // A dry run also sends a single app without a list, and the command prints equal warnings once.
        requests.unknown().stream()
                .map(field -> json.size() == 1 ? field.inWords().replace(" (0)/", " /") : field.inWords())
                .forEach(warnings);
        for (JsonNode pod : pods) {
            PodSpecs.Parsed parsed = PodSpecs.read(pod, null);
            parsed.unknown().forEach(field -> warnings.accept(field.inWords()));
            draft = draft.plus(parsed.pod(), pod.path("scaling").has("instances"));
        }
        if (draft.ids.isEmpty() || draft.ids.contains(PathId.ROOT)) {
            throw ValidationFailure.notValid("/", "expected at least one app, each with an id such as /shop/cart");
        }
        return draft;
    }

    /** Returns the pods of a group with absolute ids, or removes those of a list. */
    private static List<JsonNode> takePods(JsonNode json, PathId base) {
        List<JsonNode> pods = new ArrayList<>();
        if (json instanceof ArrayNode list) {
            list.removeIf(one -> one.has("containers") && pods.add(one));
        }
        PathId group = PathId.parse(json.path("id").asText()).resolve(base);
        for (JsonNode pod : json.path("pods")) {
            String id = PathId.parse(pod.path("id").asText()).resolve(group).toString();
            pods.add(pod instanceof ObjectNode object ? object.put("id", id) : pod);
        }
        json.path("groups").forEach(inner -> pods.addAll(takePods(inner, group)));
        return pods;
    }

    private Draft plus(PodDefinition pod, boolean givesInstances) {
        UnaryOperator<Group> both = root -> {
            PodDefinition now = root.pod(pod.id()).orElse(null);
            PodDefinition sized =
                    now == null || givesInstances || pod.isOnEveryNode() ? pod : pod.withInstances(now.instances());
            return with(
                    change.apply(root),
                    AutoscaledInstances.kept(GroupScope.ofApp(pod.id(), root).apply(sized), now));
        };
        return new Draft(Stream.concat(ids.stream(), Stream.of(pod.id())).toList(), both, job);
    }

    private static Draft ofApps(JsonNode json, AppRequests requests) {
        if (json.has("apps") || json.has("pods") || json.has("groups")) {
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
