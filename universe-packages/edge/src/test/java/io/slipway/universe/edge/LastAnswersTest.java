package io.slipway.universe.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class LastAnswersTest {
    private static HttpTransport answering(int status) {
        return new LoopbackTransport(
                request -> CompletableFuture.completedFuture(HttpResponse.json(status, "[" + status + "]")));
    }

    @Test
    void theNextRunStartsFromTheLastGoodAnswerAndThenAsksTheCluster(@TempDir Path folder) throws IOException {
        new LastAnswers(answering(200), folder.resolve("first"))
                .send(HttpRequest.get("/apps?since=7"))
                .join();

        LastAnswers.inherit(folder.resolve("first"), folder.resolve("second"));
        LastAnswers next = new LastAnswers(answering(503), folder.resolve("second"));

        assertThat(next.send(HttpRequest.get("/apps?since=")).join().text()).isEqualTo("[200]");
        next.stopReplaying();
        assertThat(next.send(HttpRequest.get("/apps?since=")).join().status()).isEqualTo(503);
    }
}
