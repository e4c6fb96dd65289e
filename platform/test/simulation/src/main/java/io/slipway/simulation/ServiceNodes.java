package io.slipway.simulation;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.endpoints.SchedulerView;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.json.Json;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.scheduler.instance.InstanceId;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The nodes of stateful services: tasks that answer the questions of plans and run their operations. A node is in sync
 * some time after its start, and may stop while all others are in sync. Checks that a plan never stops a node before
 * the last one that it has stopped is in sync again.
 */
public final class ServiceNodes {
    private static final int SYNC_MS = 6_000;
    private static final Duration OPERATION = Duration.ofSeconds(3);

    private final World world;
    private final Map<String, Killed> killed = new HashMap<>();
    private final Map<String, Integer> kills = new HashMap<>();
    /** The operations that a task knows, by task and step. */
    private final Map<String, String> operations = new HashMap<>();

    private final List<String> completed = new ArrayList<>();
    private Runnable onStep = () -> {};

    /** A task that was killed while it ran, and how often its instance had been started until then. */
    private record Killed(TaskId task, int starts) {}

    ServiceNodes(World world) {
        this.world = world;
    }

    /** Calls this before and after each request of a plan, so that a test can let something fail there. */
    public void onStep(Runnable action) {
        onStep = action;
    }

    /** How often running tasks of each instance were killed. */
    public Map<String, Integer> kills() {
        return kills;
    }

    /** The steps whose operations have ended, in order. */
    public List<String> completed() {
        return completed;
    }

    /** A connection of the leader to its own scheduler. */
    SchedulerView measured(SchedulerView scheduler) {
        return new SchedulerSteps(scheduler, this::delayed);
    }

    private <T> CompletableFuture<T> delayed(Supplier<CompletableFuture<T>> call) {
        CompletableFuture<T> response = new CompletableFuture<>();
        onStep.run();
        after(() -> call.get().whenComplete((answer, failure) -> {
            onStep.run();
            after(() -> {
                if (failure == null) {
                    response.complete(answer);
                } else {
                    response.completeExceptionally(failure);
                }
            });
        }));
        return response;
    }

    /** Requests and responses take time. */
    private final class Delayed implements HttpTransport {
        private final Function<HttpRequest, CompletableFuture<HttpResponse.Full>> inside;

        Delayed(Function<HttpRequest, CompletableFuture<HttpResponse.Full>> inside) {
            this.inside = inside;
        }

        @Override
        public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
            return delayed(() -> inside.apply(request));
        }

        @Override
        public StreamHandle stream(HttpRequest request, StreamListener listener) {
            throw new UnsupportedOperationException("plans do not use streams");
        }
    }

    private void after(Runnable action) {
        SimulatedTime.Event _ = world.time().after(world.faults().between(1, 20), action);
    }

    /** A connection of the leader to the task at this address. */
    HttpTransport to(URI address) {
        return new Delayed(request -> tasks().filter(each -> each.isAlive() && address.equals(address(each)))
                .findFirst()
                .map(task -> new LoopbackTransport(each -> response(task, each)).send(request))
                .orElseGet(() -> CompletableFuture.failedFuture(new IOException("connection refused by " + address))));
    }

    private Stream<SimulatedTask> tasks() {
        return world.agents().stream().flatMap(SimulatedAgent::tasks);
    }

    private URI address(SimulatedTask task) {
        String host = world.agents().stream()
                .filter(agent -> agent.tasks().anyMatch(each -> each == task))
                .findFirst()
                .orElseThrow()
                .hostname();
        return URI.create("http://" + host + ":"
                + task.info().resources().ranges("ports").ranges().get(0).begin());
    }

    private static String instance(TaskId task) {
        return InstanceId.ofTask(task).orElseThrow().instance().value();
    }

    private boolean isInSync(SimulatedTask task) {
        int needed = Math.floorMod(task.info().taskId().value().hashCode(), SYNC_MS);
        return task.isAlive()
                && task.latest().state() == TaskState.TASK_RUNNING
                && Duration.between(
                                        Objects.requireNonNull(task.latest().timestamp()),
                                        world.time().now())
                                .toMillis()
                        >= needed;
    }

    private CompletionStage<HttpResponse> response(SimulatedTask task, HttpRequest request) {
        if (request.path().equals("/questions/may-stop")) {
            Optional<SimulatedTask> behind = tasks().filter(
                            other -> other != task && other.isAlive() && !isInSync(other))
                    .findFirst();
            return answer(behind.isEmpty(), behind.map(SimulatedTask::describe).orElse(""));
        }
        if (request.path().equals("/questions/in-sync")) {
            return answer(isInSync(task), "catching up");
        }
        boolean starts = request.method().equals("POST");
        if (!starts && request.path().equals("/operations")) {
            return json(
                    200,
                    Json.object()
                            .set(
                                    "operations",
                                    Json.object().arrayNode().add("may-stop").add("in-sync")));
        }
        String step = starts
                ? Json.parse(request.body()).path("step").asText()
                : request.path().substring(request.path().lastIndexOf('/') + 1);
        String key = task.info().taskId() + " " + step;
        if (starts && operations.putIfAbsent(key, "RUNNING") == null) {
            SimulatedTime.Event _ = world.time().after(OPERATION, () -> end(task, key, step));
        }
        String status = operations.get(key);
        return status == null
                ? json(404, Json.object().put("reason", "unknown step"))
                : json(200, Json.object().put("status", status).put("result", "done"));
    }

    private void end(SimulatedTask task, String key, String step) {
        if (task.isAlive()) {
            operations.put(key, "COMPLETE");
            completed.add(step);
        }
    }

    private static CompletionStage<HttpResponse> answer(boolean yes, String reason) {
        return json(200, Json.object().put("yes", yes).put("reason", yes ? "" : reason));
    }

    private static CompletionStage<HttpResponse> json(int status, ObjectNode json) {
        return CompletableFuture.completedStage(HttpResponse.json(status, Json.bytes(json)));
    }

    /** A running task is killed. All kills of its app must come from plans. */
    void killed(TaskId task) {
        String mine = instance(task);
        killed.forEach((instance, last) -> {
            if (!instance.equals(mine) && isMissing(instance, last)) {
                throw new AssertionError(task + " is stopped while a plan has stopped " + last.task());
            }
        });
        killed.put(mine, new Killed(task, starts(mine)));
        kills.merge(mine, 1, Integer::sum);
    }

    private int starts(String instance) {
        return (int) world.history().startedTasks().stream()
                .filter(task -> instance(task).equals(instance))
                .count();
    }

    /** Whether the next task of a stopped instance is missing or behind. If that has failed, no plan is to blame. */
    private boolean isMissing(String instance, Killed last) {
        if (starts(instance) > last.starts() + 1) {
            return false;
        }
        Optional<SimulatedTask> present = tasks().filter(task -> task.isAlive()
                        && !task.info().taskId().equals(last.task())
                        && instance(task.info().taskId()).equals(instance))
                .findFirst();
        return present.map(task -> !isInSync(task)).orElseGet(() -> starts(instance) == last.starts());
    }
}
