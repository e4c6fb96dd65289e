package io.slipway.node.policy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.framework.HttpSchedulerGateway;
import io.slipway.http.NetworkTransport;
import io.slipway.mesosapi.Bytes;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.ExecutorId;
import io.slipway.mesosapi.ExecutorInfo;
import io.slipway.mesosapi.Filters;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.resources.Resources;
import io.slipway.testing.Await;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;

/** A framework that subscribes over HTTP as a user. It takes offers only while it launches. */
final class ForeignFramework implements SchedulerGateway.Listener, AutoCloseable {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final Filters BRIEFLY = new Filters(Duration.ZERO);

    private final PolicyCluster cluster;
    private final SchedulerGateway.Subscription subscription;
    private final CompletableFuture<String> refusal = new CompletableFuture<>();
    private final CompletableFuture<FrameworkId> id = new CompletableFuture<>();
    private volatile CompletableFuture<Offer> offer =
            CompletableFuture.failedFuture(new IllegalStateException("none is wanted"));
    private volatile CompletableFuture<TaskStatus> status = new CompletableFuture<>();

    ForeignFramework(PolicyCluster cluster, String user, FrameworkInfo info) {
        this.cluster = cluster;
        SchedulerGateway gateway = new HttpSchedulerGateway(
                URI.create(cluster.url()), door -> cluster.as(user, new NetworkTransport(door)), cluster.frameworks);
        subscription = CompletableFuture.supplyAsync(
                        () -> gateway.subscribe(info, Set.copyOf(info.roles()), this), cluster.frameworks::execute)
                .join();
    }

    static FrameworkInfo info(String name, String role, Map<String, String> labels) {
        return new FrameworkInfo(
                null,
                name,
                "root",
                List.of(role),
                Duration.ZERO,
                false,
                "",
                "",
                "",
                Set.of(FrameworkInfo.Capability.MULTI_ROLE),
                labels);
    }

    private static <T> T await(CompletableFuture<T> future) {
        return future.orTimeout(Await.scaled(SOON).toSeconds(), TimeUnit.SECONDS)
                .join();
    }

    /** Empty if it is subscribed. */
    String refusal() {
        return await(refusal);
    }

    FrameworkId id() {
        assertThat(refusal()).isEmpty();
        return id.join();
    }

    /** Launches a task like {@code model}. Returns why it is refused; empty if it runs. */
    String launch(String taskId, TaskInfo model, UnaryOperator<TaskInfo> change) {
        assertThat(refusal()).isEmpty();
        offer = new CompletableFuture<>();
        status = new CompletableFuture<>();
        call(new Call.Revive(Set.of()));
        Offer taken = await(offer);
        TaskInfo task = change.apply(new TaskInfo(
                        "task",
                        new TaskId(taskId),
                        taken.agentId(),
                        model.resources(),
                        model.command(),
                        List.of(),
                        null,
                        null,
                        null,
                        model.labels(),
                        taken.role())
                .in(model.container())
                .with(model.options()));
        Call.Operation operation = task.group() == null
                ? new Call.Operation.Launch(List.of(task))
                : new Call.Operation.LaunchGroup(List.of(task));
        call(new Call.Suppress(Set.of()));
        call(new Call.Accept(List.of(taken.id()), List.of(operation), BRIEFLY));
        TaskStatus result = await(status);
        if (result.state() == TaskState.TASK_RUNNING) {
            return "";
        }
        assertThat(String.valueOf(result.reason())).as(result.message()).endsWith("UNAUTHORIZED");
        return result.message();
    }

    static TaskInfo inGroup(TaskInfo task) {
        return task.of(new TaskGroup("group", List.of(task.taskId())));
    }

    /** Moves command and container to an executor. */
    static TaskInfo delegated(TaskInfo task) {
        ExecutorInfo executor = new ExecutorInfo(
                new ExecutorId("own"),
                "",
                task.command(),
                Resources.EMPTY,
                task.container(),
                Bytes.NONE,
                task.labels(),
                ExecutorInfo.SHUTDOWN_GRACE);
        return task.withCommand(CommandInfo.NONE).in(null).by(executor, Bytes.NONE);
    }

    private void call(Call call) {
        cluster.frameworks.execute(() -> subscription.call(call));
    }

    @Override
    public void onEvent(Event event) {
        if (event instanceof Event.Subscribed subscribed) {
            id.complete(subscribed.frameworkId());
            refusal.complete("");
        } else if (event instanceof Event.Refused refused) {
            refusal.complete(refused.message());
        } else if (event instanceof Event.Update update) {
            status.complete(update.status());
        } else if (event instanceof Event.Offers offers) {
            for (Offer one : offers.offers()) {
                if (one.resources().amount(Resources.CPUS) < 100 || !offer.complete(one)) {
                    call(new Call.Decline(List.of(one.id()), BRIEFLY));
                }
            }
        }
    }

    @Override
    public void onClosed(String reason) {
        refusal.complete(reason);
    }

    @Override
    public void close() {
        cluster.frameworks.execute(subscription::close);
    }
}
