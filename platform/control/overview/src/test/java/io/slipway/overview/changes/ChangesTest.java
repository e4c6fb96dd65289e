package io.slipway.overview.changes;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse;
import io.slipway.runtime.testing.SimulatedTime;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The leader's log of changes, and a stream that reads it. */
class ChangesTest {
    private static final String EVERYTHING = "changed {\"*\":[\"*\"]}";

    private final SimulatedTime time = new SimulatedTime();
    private Changes pending = new Changes();
    private int looks;
    private ChangeLog leader = log("first");
    private boolean leads = true;
    private boolean overloaded;
    private int polls;
    private final ChangeStream stream = new ChangeStream(time.newLoop("follower"), since -> {
        polls++;
        return leads
                ? leader.after(since).thenApply(json -> HttpResponse.json(200, json.toString()))
                : CompletableFuture.completedStage(HttpResponse.message(503, "no leader"));
    });

    private ChangeLog log(String epoch) {
        return new ChangeLog(time.newLoop(epoch), epoch, () -> {
            looks++;
            if (overloaded) {
                throw new RejectedExecutionException("too many events");
            }
            Changes found = pending;
            pending = new Changes();
            return CompletableFuture.completedStage(found);
        });
    }

    private static final class Browser implements HttpResponse.StreamSink {
        private final List<String> events = new ArrayList<>();
        private Runnable closed = () -> {};

        @Override
        public boolean send(byte[] piece) {
            return events.add(new String(piece, StandardCharsets.UTF_8)
                    .replace("event: ", "")
                    .replace("\r\ndata:", "")
                    .strip());
        }

        @Override
        public void close() {
            closed.run();
        }

        @Override
        public void onClose(Runnable action) {
            closed = action;
        }
    }

    private void change(String kind, String id) {
        pending.add(kind, id);
        leader.wake();
    }

    private Browser open() {
        Browser browser = new Browser();
        ((HttpResponse.Stream) stream.open()).body().open(browser);
        time.advance(Duration.ofSeconds(1));
        return browser;
    }

    @Test
    void allBrowsersGetAChangeAtOnceFromOnePoll() {
        List<Browser> browsers = List.of(open(), open(), open());
        int before = polls;

        change("services", "/a");
        time.advance(Duration.ofMillis(10));

        assertThat(browsers)
                .allSatisfy(
                        one -> assertThat(one.events).containsExactly(EVERYTHING, "changed {\"services\":[\"/a\"]}"));
        assertThat(polls).isEqualTo(before + 1);
    }

    @Test
    void aLookThatFailsReportsEverythingAndIsNotTheLast() {
        Browser browser = open();

        overloaded = true;
        change("services", "/a");
        time.advance(Duration.ofMillis(100));
        overloaded = false;
        time.advance(Duration.ofSeconds(1));

        assertThat(browser.events).containsExactly(EVERYTHING, EVERYTHING, "changed {\"services\":[\"/a\"]}");
    }

    @Test
    void manyIdsBecomeOne() {
        Browser browser = open();

        IntStream.range(0, 10_000).forEach(i -> change("services", "/app-" + i));
        time.advance(Duration.ofSeconds(1));

        assertThat(browser.events).endsWith("changed {\"services\":[\"*\"]}");
    }

    @Test
    void aStreamOutlivesItsLeaderAndThenReportsEverything() {
        Browser browser = open();

        leads = false;
        time.advance(Duration.ofSeconds(25));
        assertThat(browser.events).contains("changed {}").endsWith("no-leader {}");
        leader = log("second");
        leads = true;
        time.advance(Duration.ofSeconds(2));

        assertThat(browser.events).endsWith("no-leader {}", EVERYTHING);
    }

    @Test
    void aReaderThatIsBehindGetsAllThatItHasMissed() {
        Browser unused = open();
        CompletableFuture<ObjectNode> first = leader.after("");
        time.advance(Duration.ofSeconds(1));
        String position = first.join().path("next").asText();
        for (int i = 0; i < 100; i++) {
            change("nodes", "n" + i);
            time.advance(Duration.ofMillis(300));
            if (i == 1 || i == 99) {
                CompletableFuture<ObjectNode> late = leader.after(position);
                time.advance(Duration.ofSeconds(1));
                assertThat(late.join().path("changed"))
                        .hasToString(i == 1 ? "{\"nodes\":[\"n0\",\"n1\"]}" : "{\"*\":[\"*\"]}");
            }
        }
    }

    @Test
    void looksAreRareWhenNothingChangesAndLimitedWhenMuchDoes() {
        Browser unused = open();
        looks = 0;
        time.advance(Duration.ofMinutes(1));
        assertThat(looks).isBetween(2, 3);

        looks = 0;
        for (int i = 0; i < 1000; i++) {
            change("services", "/a");
            time.advance(Duration.ofMillis(1));
        }
        assertThat(looks).isBetween(4, 5);
    }

    @Test
    void nothingRunsWithoutBrowsers() {
        open().close();
        time.advance(Duration.ofSeconds(30));
        int work = looks + polls;

        time.advance(Duration.ofHours(1));

        assertThat(looks + polls).isEqualTo(work);
        assertThat(open().events).containsExactly(EVERYTHING);
    }
}
