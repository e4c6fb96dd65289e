package io.slipway.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class VersionedFeedTest {
    private final VersionedFeed<String> feed = new VersionedFeed<>("p", 2);

    private Optional<String> page(String known) {
        return feed.page(
                        known,
                        (from, to, version) ->
                                (from.orElse("") + ">" + to + " " + version).getBytes(StandardCharsets.UTF_8))
                .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
    }

    @Test
    void aForgottenOrForeignVersionGetsEverything() {
        List.of("a", "b", "c").forEach(feed::publish);
        assertThat(page("p-2")).contains("b>c p-3");
        assertThat(page("p-1")).contains(">c p-3");
        assertThat(page("q-2")).contains(">c p-3");
        feed.publish("d");
        assertThat(page("")).contains(">d p-4");
    }

    @Test
    void onlyThePresentVersionWaitsAndIsNotReusedAfterAWithdrawal() {
        String first = feed.publish("a");
        assertThat(feed.awaitChange("", Duration.ofHours(1))).isDone();
        var waiting = feed.awaitChange(first, Duration.ofHours(1));
        assertThat(waiting).isNotDone();
        feed.withdraw();
        assertThat(waiting).isDone();
        assertThat(page(first)).isEmpty();
        assertThat(feed.publish("b")).isNotEqualTo(first);
    }
}
