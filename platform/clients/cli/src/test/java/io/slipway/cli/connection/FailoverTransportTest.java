package io.slipway.cli.connection;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.runtime.loop.Daemons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailoverTransportTest {
    @ParameterizedTest
    @CsvSource({"GET,true", "POST,false", "DELETE,false"})
    void onlyAReadIsRepeatedAfterItsMasterHasDied(String method, boolean repeated) throws IOException {
        try (ServerSocket dying = new ServerSocket(0, 5, InetAddress.getByName("127.0.0.1"))) {
            HttpTransport socket =
                    new UrlTransport(URI.create("http://127.0.0.1:" + dying.getLocalPort()), Optional.empty());
            HttpTransport first = new WithoutPings(socket);
            // It knows no leader, so the request goes to the dying one, and then perhaps to the third.
            HttpTransport leaderless = new LoopbackTransport(request -> CompletableFuture.completedFuture(
                    new HttpResponse.Full(503, Headers.of("Retry-After", "1"), new byte[0])));
            HttpTransport third = new WithoutPings(
                    new LoopbackTransport(request -> CompletableFuture.completedFuture(HttpResponse.empty(200))));
            FailoverTransport masters = new FailoverTransport(List.of(leaderless, first, third));
            assertThat(masters.preferred()).isZero();
            Daemons.start("dying", () -> dieAtARequest(dying));

            CompletableFuture<HttpResponse.Full> answer =
                    masters.send(HttpRequest.of(method, "/v2/apps/web", Headers.NONE, new byte[0]));

            assertThat(answer.thenApply(HttpResponse::status)
                            .exceptionally(failure -> 0)
                            .join())
                    .isEqualTo(repeated ? 200 : 0);
        }
    }

    /** On a slow machine later masters are pinged too, which must not be the request that one dies at. */
    private record WithoutPings(HttpTransport master) implements HttpTransport {
        @Override
        public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
            return request.path().equals("/ping") ? new CompletableFuture<>() : master.send(request);
        }

        @Override
        public StreamHandle stream(HttpRequest request, StreamListener listener) {
            return master.stream(request, listener);
        }
    }

    private static void dieAtARequest(ServerSocket server) {
        try (Socket client = server.accept()) {
            int unused = client.getInputStream().read();
            server.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
