package io.slipway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TaskTransportTest {
    @ParameterizedTest
    @CsvSource({"'', '', '', ''", "t, '', token=t, ''", "'', a, token=a, ''", "t, a, token=t, token=a"})
    void sendsTaskAndAccountTokens(String task, String account, String authorization, String inTheNameOf) {
        HttpTransport network = new LoopbackTransport(request -> CompletableFuture.completedFuture(HttpResponse.text(
                200,
                request.headers().first("Authorization").orElse("") + "|"
                        + request.headers().first("X-Slipway-Account").orElse(""))));

        assertThat(TaskTransport.of(network, task, account)
                        .send(HttpRequest.get("/"))
                        .join()
                        .text())
                .isEqualTo(authorization + "|" + inTheNameOf);
    }
}
