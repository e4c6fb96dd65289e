package io.slipway.node.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LearningTransport;
import io.slipway.http.LoopbackTransport;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class KnownMastersTest {
    @Test
    void learntMastersOutliveTheProcessButNotTheSetting(@TempDir Path home) {
        Path file = home.resolve("masters.txt");
        URI first = URI.create("http://a");
        List<URI> restored = List.of(URI.create("http://c"));
        HttpResponse answer =
                new HttpResponse.Full(202, Headers.of(LearningTransport.FIELD, "http://a,http://b"), new byte[0]);
        List<URI> told = new ArrayList<>();

        new KnownMasters(List.of(first), file)
                .learningFrom(
                        first,
                        new LoopbackTransport(request -> CompletableFuture.completedFuture(answer)),
                        told::addAll)
                .send(HttpRequest.json("POST", "/mesos/api/v1/agent", "{}"))
                .join();

        assertThat(told).containsExactly(first, URI.create("http://b"));
        assertThat(new KnownMasters(List.of(first), file).all()).isEqualTo(told);
        assertThat(new KnownMasters(restored, file).all()).isEqualTo(restored);
    }
}
