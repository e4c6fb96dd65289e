package io.slipway.universe.spark;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.Event;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.FrameworkInfo;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A master that records calls, and a front door that knows one agent. */
final class FakeMaster implements SchedulerGateway, HttpTransport {
    static final AgentId AGENT = new AgentId("agent-1");

    final List<Call> calls = new ArrayList<>();
    final List<FrameworkInfo> subscribed = new ArrayList<>();
    boolean suppressed;
    private @Nullable Listener listener;
    private int offers;

    @Override
    public Subscription subscribe(FrameworkInfo framework, Set<String> suppressedRoles, Listener to) {
        subscribed.add(framework);
        suppressed = !suppressedRoles.isEmpty();
        listener = to;
        FrameworkId id = Optional.ofNullable(framework.id()).orElse(new FrameworkId("framework-1"));
        to.onEvent(new Event.Subscribed(id, Duration.ofSeconds(15), "master-1"));
        return new Subscription() {
            @Override
            public void call(Call call) {
                calls.add(call);
                suppressed = call instanceof Call.Suppress || (suppressed && !(call instanceof Call.Revive));
            }

            @Override
            public void close() {}
        };
    }

    private void send(Event event) {
        if (listener == null) {
            throw new IllegalStateException("no framework is subscribed");
        }
        listener.onEvent(event);
    }

    void offer(double cpus, double memoryMb) {
        OfferId id = new OfferId("offer-" + ++offers);
        Resources resources = Resources.of(cpus, memoryMb, 1000.0);
        send(new Event.Offers(
                List.of(new Offer(id, new FrameworkId("framework-1"), AGENT, "node-1", "spark", resources, JAVA))));
    }

    private static final Attributes JAVA = Attributes.parse("jdk:{17,21}");

    void report(String task, TaskState state, TaskStatus.@Nullable Reason reason) {
        send(new Event.Update(TaskStatus.of(new TaskId(task), state, TaskStatus.Source.SOURCE_AGENT, Instant.EPOCH)
                .on(AGENT)
                .because(reason, reason == null ? "" : "because of " + reason)));
    }

    List<TaskInfo> launched() {
        return only(Call.Accept.class)
                .flatMap(accept -> accept.operations().stream())
                .flatMap(operation -> ((Call.Operation.Launch) operation).tasks().stream())
                .toList();
    }

    <C extends Call> Stream<C> only(Class<C> type) {
        return calls.stream().filter(type::isInstance).map(type::cast);
    }

    @Override
    public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
        return CompletableFuture.completedFuture(
                request.path().equals("/mesos/slaves")
                        ? HttpResponse.json(200, """
                          {"slaves":[{"id":"agent-1","hostname":"node-1","attributes":{"jdk":"{17, 21}"},
                           "resources":{"cpus":8,"mem":16384,"disk":1000}}]}
                          """)
                        : HttpResponse.message(404, "not there"));
    }

    @Override
    public StreamHandle stream(HttpRequest request, StreamListener to) {
        throw new UnsupportedOperationException("nothing here is streamed");
    }
}
