package io.slipway.scheduler.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Need;
import io.slipway.http.paths.Parameter;
import io.slipway.http.paths.Route;
import io.slipway.http.paths.Routes;
import io.slipway.json.Json;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.MarathonFields;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.Task;
import io.slipway.marathonapi.TaskJson;
import io.slipway.marathonapi.ValidationFailure;
import io.slipway.scheduler.operations.SchedulerApi;
import io.slipway.scheduler.operations.SchedulerApi.Deployment;
import io.slipway.scheduler.operations.SchedulerApi.KillMode;
import io.slipway.scheduler.operations.SchedulerApi.Killed;
import io.slipway.scheduler.snapshot.Snapshot;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * {@code /v2/tasks}, and the tasks below {@code /v2/apps}.
 *
 * @see <a href="https://mesosphere.github.io/marathon/api-console/index.html">Marathon v2 tasks</a>
 */
final class TaskRoutes {
    /** Both of Marathon's formats: {@code app.instance-uuid._app.1} and, before 1.8, {@code app.uuid}. */
    private static final Pattern TASK_ID =
            Pattern.compile("^.+\\.((instance-|marathon-)[^.]+(\\.[^.]+(\\.\\d+)?)?|[^.]+)$");

    private static final String OF_APP = AppRoutes.APP + "/tasks";
    private static final String OF_GROUP = AppRoutes.BELOW + "/tasks";
    private static final Parameter HOST = Parameter.text("host", "Only tasks on this agent.");
    private static final Parameter SCALE =
            Parameter.flag("scale", "Lower the number of instances instead of replacing the tasks.");

    static final Routes<TaskRoutes> ROUTES = Routes.of(
            Call.reading("listTasks", "/v2/tasks", "Lists all tasks.")
                    .query(Parameter.text("status", "Only tasks that are running, or staging."))
                    .returns(200, "tasks:[Task]")
                    .by(Call.to(TaskRoutes::list)),
            Route.of("killTasks", "POST", "/v2/tasks/delete", Need.CHANGE, "Kills tasks by their ids.")
                    .about(BodyTargets::tasks)
                    .reads("ids:[text]")
                    .query(Call.FORCE, SCALE, Call.WIPE)
                    .returns(200, "Killed")
                    .by(Call.to(TaskRoutes::delete)),
            Call.reading("listAppTasks", OF_APP, "Lists the tasks of an app.")
                    .returns(200, "tasks:[Task]")
                    .by(Call.to((api, call) -> api.ofApps(call, call.id(), false))),
            Route.of("killAppTasks", "DELETE", OF_APP, Need.CHANGE, "Kills the tasks of an app.")
                    .about(Call.ID)
                    .query(Call.FORCE, HOST, SCALE, Call.WIPE)
                    .returns(200, "Killed")
                    .by(Call.to((api, call) -> api.ofApps(call, call.id(), false))),
            Call.reading("listGroupTasks", OF_GROUP, "Lists the tasks of the apps in a group.")
                    .returns(200, "tasks:[Task]")
                    .by(Call.to((api, call) -> api.ofApps(call, call.id(), true))),
            Route.of("killGroupTasks", "DELETE", OF_GROUP, Need.CHANGE, "Kills the tasks of the apps in a group.")
                    .about(Call.ID)
                    .query(Call.FORCE, HOST, SCALE, Call.WIPE)
                    .returns(200, "Killed")
                    .by(Call.to((api, call) -> api.ofApps(call, call.id(), true))),
            Route.of("killTask", "DELETE", OF_APP + "/{task}", Need.CHANGE, "Kills a task.")
                    .about(Call.ID)
                    .query(Call.FORCE, SCALE, Call.WIPE)
                    .returns(200, "Killed")
                    .by(Call.to((api, call) ->
                            api.deleteOne(call, call.id(), call.path().get("task")))));

    private final SchedulerApi scheduler;

    TaskRoutes(SchedulerApi scheduler) {
        this.scheduler = scheduler;
    }

    private CompletableFuture<HttpResponse> list(Call call) {
        Snapshot snapshot = call.seen(scheduler);
        Set<String> statuses = new LinkedHashSet<>(call.request().query().all("status"));
        statuses.addAll(call.request().query().all("status[]"));
        statuses.retainAll(Set.of("running", "staging"));
        List<Task> tasks = snapshot.root().allApps().keySet().stream()
                .flatMap(app -> snapshot.tasks(app).stream())
                .filter(task -> statuses.isEmpty()
                        || (statuses.contains("running") && task.isRunning())
                        || (statuses.contains("staging") && task.isStaged()))
                .toList();
        String accept = call.request().headers().first("Accept").orElse("");
        if (accept.startsWith("text/plain")) {
            return AppRoutes.done(HttpResponse.text(200, plain(snapshot)));
        }
        return AppRoutes.done(call.json(200, MarathonFields.ENVELOPE, tasks(tasks)));
    }

    /** One line per service port: the app, the port, and where it is served. HAProxy bridges parse this format. */
    private static String plain(Snapshot snapshot) {
        StringBuilder text = new StringBuilder();
        for (AppDefinition app : snapshot.root().allApps().values()) {
            List<Task> running =
                    snapshot.tasks(app.id()).stream().filter(Task::isRunning).toList();
            List<Integer> servicePorts = app.servicePorts();
            for (int i = 0; i < servicePorts.size(); i++) {
                int index = i;
                text.append(app.id().safe())
                        .append('\t')
                        .append(servicePorts.get(i))
                        .append('\t')
                        .append(running.stream()
                                .filter(task -> index < task.ports().size())
                                .map(task -> task.host() + ":" + task.ports().get(index) + "\t")
                                .collect(Collectors.joining()))
                        .append('\n');
            }
            if (servicePorts.isEmpty()) {
                text.append(app.id().safe()).append("\t \t");
                running.forEach(task -> text.append(task.host()).append('\t'));
                text.append('\n');
            }
        }
        return text.toString();
    }

    /** {@code /v2/apps/{id}/tasks}. */
    CompletableFuture<HttpResponse> ofApps(Call call, PathId id, boolean group) {
        Snapshot snapshot = call.seen(scheduler);
        Collection<PathId> apps = List.of(id);
        if (group) {
            apps = snapshot.root()
                    .group(id)
                    .orElseThrow(() -> ApiError.unknownGroup(id))
                    .allApps()
                    .keySet();
        } else if (snapshot.root().app(id).isEmpty()) {
            throw ApiError.unknownApp(id);
        }
        List<Task> tasks =
                apps.stream().flatMap(app -> snapshot.tasks(app).stream()).toList();
        if (call.request().method().equals("GET")) {
            return AppRoutes.done(call.json(200, MarathonFields.ENVELOPE, tasks(tasks)));
        }
        String host = call.request().query().first("host").orElse("*");
        Set<String> ids = tasks.stream()
                .filter(task -> host.equals("*") || task.host().equals(host))
                .map(Task::id)
                .collect(Collectors.toCollection(LinkedHashSet::new));
        return kill(call, ids);
    }

    /** {@code DELETE /v2/apps/{id}/tasks/{task}}. */
    CompletableFuture<HttpResponse> deleteOne(Call call, PathId app, String id) {
        Snapshot snapshot = scheduler.snapshot();
        if (snapshot.root().app(app).isEmpty()) {
            throw ApiError.unknownApp(app);
        }
        wellFormed(id);
        if (snapshot.task(id).filter(task -> task.appId().equals(app)).isEmpty()) {
            throw ApiError.unknownTask(id);
        }
        return scheduler.killTasks(Set.of(id), mode(call), call.options()).thenApply(killed -> {
            Deployment deployment = killed.deployment();
            if (deployment != null) {
                return Answers.deployment(200, deployment);
            }
            if (killed.tasks().isEmpty()) {
                throw ApiError.unknownTask(id);
            }
            ObjectNode body = Json.object();
            body.set("task", TaskJson.write(killed.tasks().get(0)));
            return call.json(200, MarathonFields.ENVELOPE, body);
        });
    }

    private CompletableFuture<HttpResponse> delete(Call call) {
        JsonNode body = call.body();
        JsonNode ids = body.path("ids");
        if (!ids.isArray()) {
            throw ValidationFailure.wrongShape(List.of(new ValidationFailure.Violation(
                    "/ids", ids.isMissingNode() ? "error.path.missing" : "error.expected.jsarray")));
        }
        Set<String> tasks = new LinkedHashSet<>();
        for (JsonNode id : ids) {
            if (!id.isTextual()) {
                throw ValidationFailure.wrongShape(List.of(
                        new ValidationFailure.Violation("/ids(" + tasks.size() + ")", "error.expected.jsstring")));
            }
            wellFormed(id.textValue());
            tasks.add(id.textValue());
        }
        return kill(call, tasks);
    }

    private CompletableFuture<HttpResponse> kill(Call call, Set<String> tasks) {
        KillMode mode = mode(call);
        if (tasks.isEmpty() && mode != KillMode.SCALE) {
            return AppRoutes.done(Answers.json(200, tasks(List.of())));
        }
        return scheduler.killTasks(tasks, mode, call.options()).thenApply(killed -> killed(call, killed));
    }

    private static HttpResponse killed(Call call, Killed killed) {
        Deployment deployment = killed.deployment();
        return deployment != null
                ? Answers.deployment(200, deployment)
                : call.json(200, MarathonFields.ENVELOPE, tasks(killed.tasks()));
    }

    private static KillMode mode(Call call) {
        boolean scale = call.flag("scale", false);
        boolean wipe = call.flag("wipe", false);
        if (scale && wipe) {
            throw ApiError.badRequest("You cannot use scale and wipe at the same time.");
        }
        return scale ? KillMode.SCALE : wipe ? KillMode.WIPE : KillMode.RESTART;
    }

    private static void wellFormed(String id) {
        if (!TASK_ID.matcher(id).matches()) {
            throw ApiError.badRequest("Invalid task id '" + id
                    + "'. [Expected the form of <app id with / as _>.instance-<uuid>._app.<n>]");
        }
    }

    private static ObjectNode tasks(List<Task> tasks) {
        ObjectNode body = Json.object();
        ArrayNode list = body.putArray("tasks");
        new ArrayList<>(tasks).forEach(task -> list.add(TaskJson.write(task)));
        return body;
    }
}
