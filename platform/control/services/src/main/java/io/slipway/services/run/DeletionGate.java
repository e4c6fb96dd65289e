package io.slipway.services.run;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.client.ServiceReports;
import io.slipway.http.HttpError;
import io.slipway.json.Json;
import io.slipway.runtime.codes.ErrorCode;
import io.slipway.services.plan.Copies;
import io.slipway.services.plan.PlanMachine;
import io.slipway.services.plan.PlanRun;
import io.slipway.services.plan.Planner;
import io.slipway.services.plan.Reply;
import io.slipway.services.plan.ServiceState;
import io.slipway.services.plan.StepRun;
import io.slipway.services.plan.Work;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Refuses plans that would delete data for good, unless the user has accepted that. Thread-safe. */
public final class DeletionGate {
    /** The plan that changes settings such as a retention. */
    private static final String CONFIGURE = "configure";

    private final NodeCalls nodes;

    DeletionGate(NodeCalls nodes) {
        this.nodes = nodes;
    }

    /** Why a node may have the only copy of some data; empty if other nodes have all of it. */
    public CompletableFuture<Optional<String>> onlyCopy(ServiceState state, int instance) {
        Copies copies = new Copies(state, instance);
        return copies.witness()
                .map(other -> ask(state, other, Copies.QUESTION, copies.query()))
                .orElseGet(() -> CompletableFuture.completedFuture(copies.unasked()))
                .thenApply(Copies::doubt);
    }

    /** Fails with an {@link HttpError} that says what the run would delete. */
    CompletableFuture<Void> check(ServiceState state, PlanRun run) {
        Optional<StepRun> replacing = run.steps()
                .filter(step -> step.work().kind() == Work.Kind.REPLACE)
                .filter(step -> new Copies(state, step.instance()).areRequired(run.parameters()))
                .findFirst();
        if (replacing.isPresent()) {
            String subject = run.parameters().get(Planner.POD) + " may have the only copy of data: ";
            return onlyCopy(state, replacing.get().instance())
                    .thenAccept(doubt -> doubt.ifPresent(reason -> refuse(subject + reason)));
        }
        return run.plan().equals(CONFIGURE) && !"true".equals(run.parameters().get(Planner.DELETE_DATA))
                ? deletions(state, run.operationParameters())
                : CompletableFuture.completedFuture(null);
    }

    private CompletableFuture<Void> deletions(ServiceState state, Map<String, String> values) {
        ObjectNode json = Json.object();
        values.forEach(json::put);
        String query = "values=" + Base64.getUrlEncoder().withoutPadding().encodeToString(Json.bytes(json));
        return state.anyNode(false)
                .map(node -> ask(state, node, "show-deletions", query))
                .orElseGet(() -> CompletableFuture.completedFuture(new Reply.Answer(false, "no node is healthy")))
                .thenAccept(reply -> {
                    if (!(reply instanceof Reply.Answer answer && answer.yes())) {
                        refuse("cannot find out what these settings delete: "
                                + (reply instanceof Reply.Answer no ? no.reason() : reply));
                    }
                    reply.report(ServiceReports.Deletions.class)
                            .flatMap(ServiceReports.Deletions::deletes)
                            .filter(lines -> !lines.isEmpty())
                            .ifPresent(lines -> refuse("these settings delete " + String.join("; ", lines)));
                });
    }

    private CompletableFuture<Reply> ask(ServiceState state, ServiceState.Node node, String question, String query) {
        return node.ports().containsKey(PlanMachine.PORT)
                ? nodes.ask(state, node, question, query)
                : CompletableFuture.completedFuture(Reply.noCondition());
    }

    private static void refuse(String loss) {
        throw new HttpError(
                409,
                ErrorCode.DELETES_DATA,
                loss + ". Nothing was deleted; to accept the loss, start the plan with " + Planner.DELETE_DATA
                        + "=true");
    }
}
