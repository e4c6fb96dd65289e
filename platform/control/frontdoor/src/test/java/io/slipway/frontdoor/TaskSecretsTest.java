package io.slipway.frontdoor;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Peer;
import io.slipway.mesosapi.TaskId;
import io.slipway.replication.NotLeadingException;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TaskSecretsTest {
    @Test
    void anAgentGetsSecretsOnlyForItsOwnTasks() {
        TaskSecrets secrets = new TaskSecrets(
                (agent, task) -> CompletableFuture.completedFuture(
                        Optional.of(agent.equals("a1") && task.equals(new TaskId("t1")))),
                request -> CompletableFuture.completedStage(HttpResponse.empty(200)));
        HttpRequest ask =
                HttpRequest.get("/secrets/v1/secret/default/t").withHeaders(Headers.of("X-Slipway-Task", "t1"));
        HttpRequest lies =
                ask.withHeaders(ask.headers().with("X-Slipway-Agent", "a1")).withPeer(peer(Peer.Role.AGENT, "a2"));

        assertThat(status(secrets, ask.withPeer(peer(Peer.Role.AGENT, "a1")))).isEqualTo(200);
        assertThat(status(secrets, ask.withPeer(peer(Peer.Role.AGENT, "a2")))).isEqualTo(403);
        assertThat(status(secrets, lies)).isEqualTo(403);
        HttpRequest handedOn =
                TaskSecrets.withAgent(ask.withPeer(peer(Peer.Role.AGENT, "a2"))).withPeer(peer(Peer.Role.MASTER, "m1"));
        assertThat(status(secrets, handedOn)).as("by way of another master").isEqualTo(403);

        TaskSecrets resigning = new TaskSecrets(
                (agent, task) -> CompletableFuture.failedFuture(new NotLeadingException("m1 has stepped down")),
                request -> CompletableFuture.completedStage(HttpResponse.empty(200)));
        assertThat(status(resigning, ask.withPeer(peer(Peer.Role.AGENT, "a1"))))
                .as("to be asked again")
                .isEqualTo(503);
    }

    private static Peer peer(Peer.Role role, String name) {
        return new Peer("c", role, name);
    }

    private static int status(TaskSecrets secrets, HttpRequest request) {
        return secrets.handle(TaskSecrets.withAgent(request))
                .toCompletableFuture()
                .join()
                .status();
    }
}
