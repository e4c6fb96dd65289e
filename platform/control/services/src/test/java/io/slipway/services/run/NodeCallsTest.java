package io.slipway.services.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.services.plan.PlanMachine;
import io.slipway.services.plan.Reply;
import io.slipway.services.plan.ServiceState;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class NodeCallsTest {
    private static final Map<String, String> SERVICE = Map.of("SLIPWAY_SERVICE_PLANS", "{}");

    private static Reply.Status withoutOperations(boolean healthy) {
        NodeCalls calls = new NodeCalls(address -> new LoopbackTransport(
                request -> CompletableFuture.completedFuture(HttpResponse.text(404, "No context found"))));
        ServiceState.Node node = new ServiceState.Node(
                0, "a", "RUNNING", healthy, "10.0.0.1", Map.of(PlanMachine.PORT, 31002), true, false, null, "");
        return ((Reply.Operation) calls.operate(node, "step").join()).status();
    }

    /** @param responses by path; other paths get 404 */
    private static Reply mayStop(Map<String, String> labels, Map<String, HttpResponse> responses) {
        NodeCalls calls = new NodeCalls(address -> new LoopbackTransport(request -> CompletableFuture.completedFuture(
                responses.getOrDefault(request.path(), HttpResponse.text(404, "No context found")))));
        ServiceState.Node node = new ServiceState.Node(
                0, "a", "RUNNING", true, "10.0.0.1", Map.of(PlanMachine.PORT, 31002), true, false, null, "");
        var service = new ServiceState("/db", 1, "", List.of(), List.of(node), labels, List.of(), true);
        return calls.ask(service, node, PlanMachine.MAY_STOP, "pending=").join();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            404 | No context found
            200 | {"operations":["cleanup","may-stop"]}
            200 | {"healthy":true}
            200 | ok
            503 | {"operations":[]}
            """)
    void aServiceThatRespondsWith404HasNotAgreed(int status, String operations) {
        assertThat(mayStop(SERVICE, Map.of("/operations", HttpResponse.text(status, operations))))
                .isInstanceOf(Reply.Unreachable.class);
    }

    @Test
    void anErrorIsNoAnswer() {
        var error = Map.<String, HttpResponse>of("/questions/may-stop", HttpResponse.json(500, "{\"yes\":true}"));

        assertThat(mayStop(SERVICE, error)).isInstanceOf(Reply.Unreachable.class);
        assertThat(mayStop(Map.of(), error)).isInstanceOf(Reply.Unreachable.class);
    }

    @Test
    void aQuestionDoesNotApplyToANodeThatListsOtherOperations() {
        assertThat(mayStop(
                        SERVICE, Map.of("/operations", HttpResponse.json(200, "{\"operations\":[\"show-warnings\"]}"))))
                .isEqualTo(Reply.noCondition());
    }

    @Test
    void anAppWithoutPlansNeedsNoAnswerButMayObject() {
        assertThat(mayStop(Map.of(), Map.of())).isEqualTo(Reply.noCondition());
        assertThat(mayStop(
                        Map.of(),
                        Map.of("/questions/may-stop", HttpResponse.json(200, "{\"yes\":false,\"reason\":\"busy\"}"))))
                .isEqualTo(new Reply.Answer(false, "busy"));
    }

    @Test
    void anOperationWaitsForANodeThatIsStarting() {
        assertThat(withoutOperations(false)).isEqualTo(Reply.Status.WAITING);
    }

    @Test
    void anOperationFailsOnAHealthyNodeThatServesNone() {
        assertThat(withoutOperations(true)).isEqualTo(Reply.Status.FAILED);
    }
}
