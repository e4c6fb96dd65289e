package io.slipway.master.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.master.tasks.Task;
import io.slipway.master.view.Change;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.json.MesosJson;
import io.slipway.mesosapi.json.OperatorJson;
import io.slipway.mesoswire.Format;
import io.slipway.mesoswire.MessageType;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * One subscription of the operator API. Changes are encoded in their order, but not on the master's loop: the state of
 * a large cluster takes seconds. Thread-safe.
 */
final class OperatorStream implements Change.Listener {
    private static final int HEARTBEAT_SECONDS = 15;

    /** A subscriber for which more changes wait is closed; it can subscribe again. */
    private static final int MAX_WAITING = 100_000;

    private final OperatorViews views;
    private final Format format;
    private final HttpResponse.StreamSink sink;
    private final AtomicInteger waiting = new AtomicInteger();
    private CompletableFuture<Void> last = CompletableFuture.completedFuture(null);
    private volatile boolean closed;

    private OperatorStream(OperatorViews views, Format format, HttpResponse.StreamSink sink) {
        this.views = views;
        this.format = format;
        this.sink = sink;
    }

    /** The response to {@code SUBSCRIBE}; 503 if this master does not lead. */
    static CompletionStage<HttpResponse> open(MasterAccess access, OperatorViews views, Format format) {
        return Answers.answer(
                access.presence(new FrameworkId("none")),
                leads -> new HttpResponse.Stream(200, Headers.of("Content-Type", format.mediaType()), sink -> {
                    OperatorStream stream = new OperatorStream(views, format, sink);
                    sink.onClose(() -> stream.closed = true);
                    access.watch(stream);
                }));
    }

    @Override
    public synchronized boolean onChange(Change change) {
        if (closed || waiting.incrementAndGet() > MAX_WAITING) {
            sink.close();
            return false;
        }
        last = last.thenRunAsync(() -> {
                    waiting.decrementAndGet();
                    sink.send(format.record(MessageType.MASTER_EVENT, event(change)));
                })
                .whenComplete((done, failure) -> {
                    if (failure != null) {
                        sink.close();
                    }
                });
        return true;
    }

    @Override
    public void onClosed() {
        sink.close();
    }

    private ObjectNode event(Change change) {
        if (change instanceof Change.Subscribed first) {
            return OperatorJson.typed(
                    "SUBSCRIBED",
                    member -> views.state(
                            first.state(),
                            member.put("heartbeat_interval_seconds", HEARTBEAT_SECONDS)
                                    .putObject("get_state")));
        }
        if (change instanceof Change.TaskAdded added) {
            return OperatorJson.typed("TASK_ADDED", member -> member.set("task", OperatorViews.task(added.task())));
        }
        if (change instanceof Change.TaskUpdated updated) {
            return OperatorJson.typed("TASK_UPDATED", member -> taskUpdated(updated.task(), member));
        }
        if (change instanceof Change.AgentAdded added) {
            return OperatorJson.typed("AGENT_ADDED", member -> member.set("agent", OperatorViews.agent(added.agent())));
        }
        if (change instanceof Change.AgentRemoved removed) {
            return OperatorJson.typed(
                    "AGENT_REMOVED",
                    member -> member.putObject("agent_id")
                            .put("value", removed.id().value()));
        }
        if (change instanceof Change.FrameworkChanged changed) {
            return OperatorJson.typed(
                    changed.isNew() ? "FRAMEWORK_ADDED" : "FRAMEWORK_UPDATED",
                    member -> member.set("framework", views.framework(changed.framework())));
        }
        if (change instanceof Change.FrameworkRemoved removed) {
            return OperatorJson.typed(
                    "FRAMEWORK_REMOVED", member -> member.set("framework_info", MesosJson.framework(removed.info())));
        }
        return Json.object().put("type", "HEARTBEAT");
    }

    private static void taskUpdated(Task task, ObjectNode member) {
        member.putObject("framework_id").put("value", task.frameworkId().value());
        member.set(
                "status", MesosJson.status(task.statuses().get(task.statuses().size() - 1)));
        member.put("state", task.state().name());
    }
}
