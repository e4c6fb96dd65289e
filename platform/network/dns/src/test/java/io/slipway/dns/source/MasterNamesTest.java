package io.slipway.dns.source;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.dns.names.Answer;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class MasterNamesTest {
    private static final URI ONE = URI.create("http://one");
    private static final URI TWO = URI.create("http://two");

    private final Map<URI, CompletableFuture<HttpResponse>> responses = new HashMap<>();
    private final List<URI> asked = new ArrayList<>();
    private long nanos;
    private CompletableFuture<Found> copied = CompletableFuture.failedFuture(new IOException("no copy"));
    private final MasterNames names = new MasterNames(
            () -> List.of(ONE, TWO),
            master -> new LoopbackTransport(request -> {
                asked.add(master);
                return responses.getOrDefault(master, CompletableFuture.completedFuture(HttpResponse.empty(503)));
            }),
            name -> copied,
            new Clock() {
                @Override
                public Instant now() {
                    return Instant.EPOCH;
                }

                @Override
                public long nanoTime() {
                    return nanos;
                }
            });

    private Found answers(URI master, int port) {
        Found found = new Found(
                true,
                List.of(new Answer.Service("task", port)),
                Map.of("task", List.of(new Answer.Address("10.0.0.1"))));
        responses.put(
                master,
                CompletableFuture.completedFuture(
                        HttpResponse.json(200, found.toJson().toString())));
        return found;
    }

    private Found later() {
        nanos += MasterNames.FRESH.toNanos();
        return names.find("web").join();
    }

    @Test
    void staysWithTheMasterThatAnswersAndAsksAgainSoon() {
        Found first = answers(TWO, 1);
        assertThat(later()).isEqualTo(first);
        Found second = answers(TWO, 2);

        assertThat(names.find("web").join()).isEqualTo(first);
        assertThat(later()).isEqualTo(second);
        assertThat(asked).containsExactly(ONE, TWO, TWO);
    }

    @Test
    void keepsTheLastAnswerWhileMastersFailOrHang() {
        Found last = answers(ONE, 1);
        later();

        responses.clear();
        assertThat(later()).isEqualTo(last);
        assertThat(names.find("never-asked")).isCompletedExceptionally();
        responses.put(ONE, new CompletableFuture<>());
        assertThat(later()).isEqualTo(last);
    }

    @Test
    void answersFromItsCopyWithoutMastersUnlessItHasJustHeardBetter() {
        Found ofCopy = answers(ONE, 1);
        copied = CompletableFuture.completedFuture(ofCopy);
        Found last = answers(ONE, 2);
        assertThat(later()).isEqualTo(last);

        responses.clear();
        assertThat(later()).isEqualTo(last);
        nanos += MasterNames.RECENT.toNanos();
        assertThat(later()).isEqualTo(ofCopy);
        responses.put(ONE, new CompletableFuture<>());
        assertThat(names.find("never-asked")).isCompletedWithValue(ofCopy);
    }
}
