package io.slipway.services.run;

import io.slipway.client.NodeOperations;
import io.slipway.client.ServicePlan;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.runtime.loop.Failures;
import io.slipway.services.plan.PlanMachine;
import io.slipway.services.plan.Reply;
import io.slipway.services.plan.ServiceState;
import java.net.URI;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Asks the nodes of services, at their port {@value PlanMachine#PORT}. Thread-safe. */
public final class NodeCalls {
    private static final String OPERATIONS = "/operations";

    private final Function<URI, HttpTransport> network;

    /** @param network a transport to a node */
    public NodeCalls(Function<URI, HttpTransport> network) {
        this.network = network;
    }

    /** Asks a question. Only status 200 is an answer. */
    CompletableFuture<Reply> ask(ServiceState service, ServiceState.Node node, String question, String query) {
        return send(node, HttpRequest.get("/questions/" + question + "?" + query))
                .thenCompose(response -> response.status() == 404
                        ? unknown(service, node, question)
                        : CompletableFuture.completedFuture(answer(response)))
                .exceptionally(NodeCalls::unreachable);
    }

    private static Reply answer(HttpResponse.Full response) {
        NodeOperations.Answer answer = JsonCodec.PLAIN.read(response.body(), NodeOperations.Answer.class);
        return response.status() == 200
                ? new Reply.Answer(answer.yes(), answer.reason())
                : new Reply.Unreachable(answer.reason());
    }

    /**
     * A 404 says nothing, since a starting process serves its health checks before its questions. So a question only
     * does not apply if that is declared: by the definition, which has no plans, or by the node's list of operations.
     */
    private CompletableFuture<Reply> unknown(ServiceState service, ServiceState.Node node, String question) {
        if (!service.declaresPlans()) {
            return CompletableFuture.completedFuture(Reply.noCondition());
        }
        return send(node, HttpRequest.get(OPERATIONS)).thenApply(response -> {
            Optional<List<String>> names = response.status() == 200
                    ? JsonCodec.PLAIN
                            .read(response.body(), NodeOperations.Listing.class)
                            .operations()
                    : Optional.empty();
            return names.isPresent() && !names.get().contains(question)
                    ? Reply.noCondition()
                    : new Reply.Unreachable("it responds to the question " + question + " with status 404; it has to"
                            + " answer, or to list its operations without that question at GET " + OPERATIONS);
        });
    }

    /** Starts a step unless the node knows it, and returns how far it is. */
    CompletableFuture<Reply> operate(ServiceState.Node node, String step) {
        return send(node, HttpRequest.get(OPERATIONS + "/" + step))
                .thenCompose(response -> response.status() == 404 ? look(node, step) : done(response))
                .thenApply(response -> operation(response, node))
                .exceptionally(NodeCalls::unreachable);
    }

    private static CompletableFuture<HttpResponse.Full> done(HttpResponse.Full response) {
        return CompletableFuture.completedFuture(response);
    }

    /** Makes the node look up a step, to start or to stop it. */
    CompletableFuture<HttpResponse.Full> look(ServiceState.Node node, String step) {
        return send(
                node,
                HttpRequest.json(
                        "POST",
                        OPERATIONS,
                        JsonCodec.PLAIN.tree(new NodeOperations.Start(step)).toString()));
    }

    private CompletableFuture<HttpResponse.Full> send(ServiceState.Node node, HttpRequest request) {
        Integer port = node.ports().get(PlanMachine.PORT);
        if (port == null) {
            return CompletableFuture.failedFuture(new IllegalStateException(
                    "its app has no port named '" + PlanMachine.PORT + "', where operations are served"));
        }
        return network.apply(URI.create("http://" + node.host() + ":" + port)).send(request);
    }

    private static Reply operation(HttpResponse.Full response, ServiceState.Node node) {
        if (response.status() == 404 && !response.text().startsWith("{")) {
            if (!node.healthy()) {
                // A starting process serves its health checks before its operations.
                return new Reply.Operation(Reply.Status.WAITING, "the node does not serve operations yet", 0, 0, "");
            }
            return new Reply.Operation(
                    Reply.Status.FAILED,
                    "the node on " + node.host() + " serves no operations at its port " + PlanMachine.PORT,
                    0,
                    0,
                    "");
        }

        if (response.status() >= 300) {
            boolean lasting = response.status() == 404;
            return new Reply.Operation(
                    lasting ? Reply.Status.FAILED : Reply.Status.WAITING,
                    JsonCodec.PLAIN
                            .read(response.body(), NodeOperations.Failure.class)
                            .reason(),
                    0,
                    0,
                    "");
        }
        NodeOperations.Run run = JsonCodec.PLAIN.read(response.body(), NodeOperations.Run.class);
        ServicePlan.Progress progress = run.progress().orElseGet(() -> new ServicePlan.Progress(0, 0, ""));
        return new Reply.Operation(
                switch (run.status()) {
                    case "RUNNING" -> Reply.Status.RUNNING;
                    case "COMPLETE" -> Reply.Status.COMPLETE;
                    default -> Reply.Status.FAILED;
                },
                run.result(),
                progress.done(),
                progress.total(),
                progress.unit());
    }

    private static Reply unreachable(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return new Reply.Unreachable(
                cause instanceof JsonException
                        ? "the response is " + cause.getMessage()
                        : Objects.requireNonNullElse(cause.getMessage(), cause.toString()));
    }
}
