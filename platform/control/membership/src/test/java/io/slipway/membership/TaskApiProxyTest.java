package io.slipway.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.testing.SimulatedLoop;
import io.slipway.runtime.testing.SimulatedTime;
import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class TaskApiProxyTest {
    private static final URI FIRST = URI.create("http://10.0.0.1:7070");
    private static final URI SECOND = URI.create("http://10.0.0.2:7070");

    private final SimulatedTime time = new SimulatedTime();
    private final SimulatedLoop loop = time.newLoop("agent");
    private final Map<URI, CompletableFuture<HttpResponse.Full>> answers = new HashMap<>();
    private final List<String> asked = new ArrayList<>();
    private Optional<URI> session = Optional.of(FIRST);
    private final TaskApiProxy proxy = proxy(false);
    private final List<HttpTransport.StreamListener> streams = new ArrayList<>();

    private TaskApiProxy proxy(boolean passStreams) {
        return new TaskApiProxy(
                TestPaths.ALL,
                () -> List.of(FIRST, SECOND),
                () -> session,
                Master::new,
                loop,
                new Ids(new Random(1)),
                passStreams);
    }

    private final class Master implements HttpTransport {
        private final URI address;

        Master(URI address) {
            this.address = address;
        }

        @Override
        public CompletableFuture<HttpResponse.Full> send(HttpRequest request) {
            assertThat(request.headers().first(ForwardingClient.VIA))
                    .as("the master may ask the leader")
                    .isEmpty();
            asked.add(address.getHost() + " " + request.method() + " " + request.path());
            return answers.getOrDefault(
                    address, CompletableFuture.completedFuture(HttpResponse.text(200, address.getHost())));
        }

        @Override
        public StreamHandle stream(HttpRequest request, StreamListener listener) {
            asked.add(address.getHost() + " stream " + request.path());
            streams.add(listener);
            return () -> asked.add("closed");
        }
    }

    private CompletableFuture<HttpResponse> ask(String method, String path) {
        return proxy.handle(HttpRequest.of(method, path, Headers.NONE, new byte[0]))
                .<HttpResponse>thenApply(answer -> answer)
                .toCompletableFuture();
    }

    private static CompletableFuture<HttpResponse.Full> nothingListens() {
        return CompletableFuture.failedFuture(new IOException("nothing listens", new ConnectException("refused")));
    }

    @Test
    void forwardsToTheMasterOfTheSession() {
        assertThat(((HttpResponse.Full) ask("POST", "/v2/apps").join()).text()).isEqualTo("10.0.0.1");
        assertThat(asked).containsExactly("10.0.0.1 POST /v2/apps");
    }

    @Test
    void triesTheNextMasterWhenOneCannotBeReached() {
        answers.put(FIRST, nothingListens());

        assertThat(((HttpResponse.Full) ask("POST", "/v2/apps").join()).text()).isEqualTo("10.0.0.2");

        answers.put(SECOND, nothingListens());
        HttpResponse none = ask("POST", "/v2/apps").join();
        assertThat(none.status()).isEqualTo(503);
        assertThat(none.headers().first("Retry-After")).contains("1");
    }

    @Test
    void repeatsInterruptedReadsButNotWrites() {
        answers.put(FIRST, CompletableFuture.failedFuture(new IOException("the connection broke")));

        assertThat(ask("POST", "/package/install").join().status()).isEqualTo(502);
        assertThat(((HttpResponse.Full) ask("POST", "/v2/apps").join()).text())
                .as("the next master knows it by its key")
                .isEqualTo("10.0.0.2");
        assertThat(((HttpResponse.Full) ask("GET", "/v2/apps").join()).text()).isEqualTo("10.0.0.2");
    }

    @Test
    void doesNotWaitForAMasterWithoutASession() {
        answers.put(FIRST, new CompletableFuture<>());
        CompletableFuture<HttpResponse> read = ask("GET", "/v2/apps");
        CompletableFuture<HttpResponse> write = ask("POST", "/package/install");
        session = Optional.empty();
        time.advance(Duration.ofSeconds(20));
        assertThat(read).isNotDone();

        session = Optional.of(SECOND);
        time.advance(Duration.ofSeconds(5));

        assertThat(((HttpResponse.Full) read.join()).text()).isEqualTo("10.0.0.2");
        assertThat(write.join().status()).isEqualTo(502);
    }

    @Test
    void redirectsStreamsToAMasterThatAnswers() {
        answers.put(FIRST, nothingListens());

        HttpResponse events = ask("GET", "/v2/events").join();
        HttpResponse scheduler = ask("POST", "/mesos/api/v1/scheduler").join();

        assertThat(events.status()).isEqualTo(302);
        assertThat(events.headers().first("Location")).contains("http://10.0.0.2:7070/v2/events");
        assertThat(scheduler.status()).isEqualTo(307);
        assertThat(ask("POST", "/api/v1/scheduler").join().headers().first("Location"))
                .contains("//10.0.0.2:7070/mesos/api/v1/scheduler");
        assertThat(asked).contains("10.0.0.2 GET /ping").doesNotContain("10.0.0.2 GET /v2/events");
    }

    @Test
    void passesStreamsOfFrameworksOnWithTls() {
        CompletableFuture<HttpResponse> answer = proxy(true)
                .handle(HttpRequest.json("POST", "/mesos/api/v1/scheduler", "{\"type\":\"SUBSCRIBE\"}"))
                .<HttpResponse>thenApply(response -> response)
                .toCompletableFuture();
        streams.get(0).onHeaders(307, Headers.of("Location", "//10.0.0.2:7070/mesos/api/v1/scheduler"));
        streams.get(0).onEnd("");
        streams.get(1).onHeaders(200, Headers.of("Mesos-Stream-Id", "s1"));
        streams.get(1).onBytes(new byte[] {1});

        HttpResponse.Stream stream = (HttpResponse.Stream) answer.join();
        assertThat(stream.headers().first("Mesos-Stream-Id")).contains("s1");
        Sink sink = new Sink();
        stream.body().open(sink);
        streams.get(1).onBytes(new byte[] {2});
        assertThat(sink.pieces).containsExactly(new byte[] {1}, new byte[] {2});
        sink.onClose.run();
        assertThat(asked).last().isEqualTo("closed");
        streams.get(1).onEnd("the master died");
        assertThat(sink.closed).isTrue();
    }

    @Test
    void returnsResponsesOfSchedulerCallsAsAWhole() {
        CompletableFuture<HttpResponse> answer = proxy(true)
                .handle(HttpRequest.json("POST", "/mesos/api/v1/scheduler", "{\"type\":\"REVIVE\"}"))
                .<HttpResponse>thenApply(response -> response)
                .toCompletableFuture();
        streams.get(0).onHeaders(202, Headers.NONE);
        assertThat(answer).isNotDone();
        streams.get(0).onEnd("");

        assertThat(answer.join().status()).isEqualTo(202);
    }

    private static final class Sink implements HttpResponse.StreamSink {
        private final List<byte[]> pieces = new ArrayList<>();
        private Runnable onClose = () -> {};
        private boolean closed;

        @Override
        public boolean send(byte[] piece) {
            pieces.add(piece);
            return true;
        }

        @Override
        public void close() {
            closed = true;
        }

        @Override
        public void onClose(Runnable action) {
            onClose = action;
        }
    }
}
