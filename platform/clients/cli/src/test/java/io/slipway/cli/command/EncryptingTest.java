package io.slipway.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.SlipwayClient;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Test;

class EncryptingTest implements HttpTransport {
    private final AtomicInteger asked = new AtomicInteger();

    /** The switch gets no answer, and shows only at the third look. */
    @Override
    public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
        if (request.method().equals("POST")) {
            return CompletableFuture.failedFuture(new IOException("no response within 15000 ms"));
        }
        String key = asked.incrementAndGet() < 3 ? "old" : "new";
        return CompletableFuture.completedFuture(
                HttpResponse.json(200, "{\"key\":\"" + key + "\",\"complete\":true,\"problems\":[]}"));
    }

    @Override
    public StreamHandle stream(HttpRequest request, StreamListener listener) {
        throw new AssertionError(request);
    }

    @Test
    void waitsForTheNewKeyIfTheRequestTimesOut() {
        assertThat(Encrypting.run(new SlipwayClient(this).masters(), Clock.system())
                        .key())
                .contains("new");
    }
}
