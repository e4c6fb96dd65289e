package io.slipway.services.run;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.services.plan.PlanMachine;
import io.slipway.services.plan.Reply;
import io.slipway.services.plan.ServiceState;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class NodeCallsTest {
    private static Reply.Status withoutOperations(boolean healthy) {
        NodeCalls calls = new NodeCalls(address -> new LoopbackTransport(
                request -> CompletableFuture.completedFuture(HttpResponse.text(404, "No context found"))));
        ServiceState.Node node = new ServiceState.Node(
                0, "a", "RUNNING", healthy, "10.0.0.1", Map.of(PlanMachine.PORT, 31002), true, false, null, "");
        return ((Reply.Operation) calls.operate(node, "step").join()).status();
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
