package io.slipway.access.permissions;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.HttpRequest;
import io.slipway.http.Query;
import io.slipway.http.paths.PathSegments;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.TaskOwner;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the apps, groups and jobs that a request changes, and the app or job whose files a request reads. Ids are
 * resolved like in the scheduler: from the path if it contains one, else from the body, where relative ids belong to
 * the enclosing group. The job {@code reports.daily} has the path {@code /reports/daily}.
 */
public final class Targets {
    private static final List<String> LOG_SEARCH = List.of("slipway", "v1", "logs");

    private static final Pattern VIRTUAL = Pattern.compile("/framework/[^/]+/executor/([^/]+)/latest(?:/.*)?");
    private static final Pattern SANDBOX = Pattern.compile(".*?/frameworks/[^/]+/executors/([^/]+)(?:/.*)?");

    /** Followed by the id of a task. */
    private static final List<String> LOG_OF_TASK = List.of("system", "v1", "logs", "v2", "task");

    /** The number of segments in {@code /secrets/v1/secret/default}. */
    private static final int STORE_SEGMENTS = 4;

    /** The first segment of {@code /slipway/v1/releases} and {@code /slipway/v1/volumes}. */
    private static final String SLIPWAY = "slipway";

    /** The first segment of {@code /service/metronome}, an alias for the paths of jobs. */
    private static final String SERVICE = "service";

    /** The first segment of {@code /services/APP/v1/plans/PLAN/start} and the like. */
    private static final String SERVICES = "services";

    /** The number of segments after the app in such a path. */
    private static final int SERVICE_ACTION = 4;

    /** The index of the segment with the release id. */
    private static final int RELEASE = 3;

    private Targets() {}

    /**
     * Returns the apps, groups and jobs that a request changes. Not for requests about a deployment or release: see
     * {@link #underWay}.
     *
     * @throws io.slipway.marathonapi.ApiError if the body cannot be parsed
     */
    public static List<PathId> of(HttpRequest request) {
        List<String> segments = PathSegments.canonical(request.path());
        if (isAboutVolumes(segments)) {
            return List.of(PathId.absolute(request.query().first("app").orElse("/")));
        }
        if (segments.get(0).equals(SLIPWAY)) {
            JsonNode apps = body(request).path("apps");
            return apps.isArray() && !apps.isEmpty() ? ofApps(apps) : List.of(PathId.ROOT);
        }
        if (segments.get(0).equals(SERVICES)) {
            int end = segments.size() - SERVICE_ACTION;
            return List.of(end > 1 ? new PathId(segments.subList(1, end), true) : PathId.ROOT);
        }
        if (segments.get(0).equals(SERVICE)) {
            segments = segments.subList(2, segments.size());
        }
        if (segments.size() < 2) {
            return List.of(PathId.ROOT);
        }
        List<String> rest = segments.subList(2, segments.size());
        return switch (segments.get(1)) {
            case "apps" -> rest.isEmpty() ? ofApps(body(request)) : List.of(app(rest));
            case "pods" -> List.of(rest.isEmpty() ? id(body(request), PathId.ROOT) : pod(rest));
            case "groups" -> ofGroup(request, new PathId(rest, true));
            case "tasks" -> ofTasks(body(request));
            case "jobs", "scheduled-jobs" ->
                List.of(job(rest.isEmpty() ? body(request).path("id").asText() : rest.get(0)));
            case "queue" -> List.of(new PathId(without(rest, rest.size() > 1 ? 1 : 0), true));
            default -> List.of(PathId.ROOT);
        };
    }

    /** Whether a request to the secret store only lists names. */
    public static boolean asksForNames(HttpRequest request) {
        return (request.method().equals("GET") || request.method().equals("HEAD"))
                && request.query().first("list").filter("true"::equals).isPresent();
    }

    /** The path of the secret in a request to the secret store; the root for the whole store. */
    static PathId ofSecret(HttpRequest request) {
        List<String> segments = PathSegments.canonical(request.path());
        return secret(String.join("/", segments.subList(Math.min(STORE_SEGMENTS, segments.size()), segments.size())));
    }

    /**
     * Converts the path of a secret to that of an app with the same permissions. Invalid paths become the root, which
     * developers cannot change.
     */
    public static PathId secret(String path) {
        List<String> segments = PathSegments.of(path);
        return segments.contains("..") || segments.contains(".") ? PathId.ROOT : new PathId(segments, true);
    }

    /**
     * The running deployment or release that a request is about, such as {@code deployment <id>}; empty for other
     * requests. Only the scheduler knows the apps in it.
     */
    public static String underWay(HttpRequest request) {
        List<String> segments = PathSegments.canonical(request.path());
        if (segments.size() == 3 && segments.get(1).equals("deployments")) {
            return "deployment " + segments.get(2);
        }
        return segments.size() > RELEASE && segments.get(0).equals(SLIPWAY) && !isAboutVolumes(segments)
                ? "release " + segments.get(RELEASE)
                : "";
    }

    private static boolean isAboutVolumes(List<String> segments) {
        return Collections.indexOfSubList(segments, List.of(SLIPWAY, "v1", "volumes")) == 0;
    }

    /** The app id in a path, without actions such as {@code restart} after it. */
    private static PathId app(List<String> rest) {
        int size = rest.size();
        String last = rest.get(size - 1);
        String before = size > 1 ? rest.get(size - 2) : "";
        int cut = 0;
        if (size > 1 && last.equals("tasks") && before.equals("*")) {
            cut = 2;
        } else if (size > 1 && List.of("restart", "tasks", "versions").contains(last)) {
            cut = 1;
        } else if (size > 2 && List.of("tasks", "versions").contains(before)) {
            cut = 2;
        }
        return new PathId(without(rest, cut), true);
    }

    /** The pod id ends before two colons; an action follows them. */
    private static PathId pod(List<String> rest) {
        String path = String.join("/", rest);
        int colons = path.indexOf("::");
        return PathId.absolute("/" + (colons < 0 ? path : path.substring(0, colons)));
    }

    private static PathId job(String id) {
        return PathId.absolute("/" + id.replace('.', '/'));
    }

    private static List<String> without(List<String> parts, int last) {
        return parts.subList(0, Math.max(0, parts.size() - last));
    }

    private static List<PathId> ofApps(JsonNode body) {
        if (!body.isArray()) {
            return List.of(id(body, PathId.ROOT));
        }
        List<PathId> ids = new ArrayList<>();
        body.forEach(app -> ids.add(id(app, PathId.ROOT)));
        return ids;
    }

    private static List<PathId> ofGroup(HttpRequest request, PathId path) {
        if (request.method().equals("DELETE")) {
            return List.of(path);
        }
        JsonNode body = body(request);
        List<PathId> ids = new ArrayList<>();
        boolean inBody = request.method().equals("POST") || path.isRoot();
        collect(body, inBody && body.has("id") ? id(body, path) : path, ids);
        return ids;
    }

    /** Adds a group and everything in it, because ids inside a group can be absolute. */
    private static void collect(JsonNode group, PathId id, List<PathId> to) {
        to.add(id);
        group.path("apps").forEach(app -> to.add(id(app, id)));
        group.path("groups").forEach(child -> collect(child, id(child, id), to));
    }

    private static List<PathId> ofTasks(JsonNode body) {
        List<PathId> ids = new ArrayList<>();
        body.path("ids").forEach(task -> ids.add(ofTask(task.asText())));
        return ids.isEmpty() ? List.of(PathId.ROOT) : ids;
    }

    /** A missing id counts as the root: everything may change. */
    private static PathId id(JsonNode holder, PathId base) {
        JsonNode id = holder.path("id");
        return id.isTextual() ? PathId.parse(id.textValue()).resolve(base) : PathId.ROOT;
    }

    /** The app or job of a task; the root for tasks of other frameworks that name no path. */
    public static PathId ofTask(String task) {
        return TaskOwner.ofTask(task)
                .map(owner -> PathId.absolute(owner.path()))
                .orElse(PathId.ROOT);
    }

    /** The app whose files a request reads; the root for files of no app, such as the agent's log. */
    public static PathId ofFile(HttpRequest request) {
        List<String> segments = PathSegments.canonical(request.path());
        if (segments.equals(LOG_SEARCH)) {
            Query query = request.query();
            return query.first("app")
                    .map(PathId::absolute)
                    .or(() -> query.first("job").map(Targets::job))
                    .orElseGet(() -> ofTask(query.first("task").orElse("")));
        }
        if (segments.size() > LOG_OF_TASK.size()
                && segments.subList(0, LOG_OF_TASK.size()).equals(LOG_OF_TASK)) {
            return ofTask(segments.get(LOG_OF_TASK.size()));
        }
        String path = request.query().first("path").orElse("");
        if ((path + "/").contains("/../")) {
            return PathId.ROOT;
        }
        Matcher virtual = VIRTUAL.matcher(path);
        if (virtual.matches()) {
            return ofTask(virtual.group(1));
        }
        Matcher sandbox = SANDBOX.matcher(path);
        return sandbox.matches() ? ofTask(sandbox.group(1)) : PathId.ROOT;
    }

    private static JsonNode body(HttpRequest request) {
        return AppRequests.parse(request.body());
    }
}
