package io.slipway.universe.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.http.LoopbackTransport;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.universe.registry.Repository.Manifest;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RetentionTest {
    private static final Instant NOW = Instant.parse("2027-01-20T12:00:00Z");
    private static final Needs NONE = Needs.of(List.of());

    private final Map<String, Manifest> stored = new HashMap<>();

    private void add(String digest, int days, String tags, String children, String subject) {
        stored.put(
                digest, new Manifest(digest, NOW.minus(Duration.ofDays(days)), words(tags), words(children), subject));
    }

    private static List<String> words(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" "));
    }

    private List<String> expired(String repository, int last, int days, Needs needs) {
        Retention retention = RegistrySettings.of(Map.of(
                        "MARATHON_APP_ID",
                        "/registry",
                        "HOST",
                        "a",
                        "PORT_API",
                        "1",
                        "PORT_HEALTH",
                        "2",
                        "GATE_PROGRAM",
                        "r",
                        "GATE_KEEP_LAST",
                        "" + last,
                        "GATE_KEEP_DAYS",
                        "" + days,
                        "GATE_KEEP_TAGS",
                        "stable,v1.*",
                        "GATE_SHARED",
                        "base"))
                .retention();
        return retention.expired(new Repository(repository, stored), needs, NOW).stream()
                .map(Manifest::digest)
                .toList();
    }

    @Test
    void oneRuleIsEnoughToKeepAnImage() {
        add("young", 1, "", "", "");
        add("last", 10, "9 main", "", "");
        add("untagged", 8, "", "", "");
        add("older", 11, "8 v108", "", "");
        add("release", 90, "v1.0", "", "");
        add("stable", 91, "stable", "", "");

        assertThat(expired("shop/web", 1, 7, NONE)).containsExactly("older", "untagged");
        assertThat(expired("shop/web", 2, 0, NONE)).containsExactly("untagged", "young");
        assertThat(expired("base/java", 0, 7, NONE)).containsExactly("untagged");
        assertThat(expired("basement", 0, 7, NONE)).contains("last");
    }

    @ParameterizedTest
    @CsvSource({
        "r:5000/shop/web:1, b c",
        "other.example/shop/web, a c",
        "r:5000/shop/web@c, a b",
        "r:5000/shop/web:1@c, a b",
        "r:5000/shop/api:1, a b c",
        "shop/web:1, a b c"
    })
    void whatTheClusterNamesIsKept(String image, String gone) {
        add("a", 30, "1", "", "");
        add("b", 20, "latest", "", "");
        add("c", 10, "", "", "");
        assertThat(expired("shop/web", 0, 0, Needs.of(List.of(image)))).isEqualTo(words(gone));
    }

    @Test
    void anIndexKeepsItsChildrenAndSignaturesAndGoesBeforeThem() {
        add("needed", 30, "", "inner", "");
        add("inner", 31, "", "both", "");
        add("both", 32, "", "", "");
        add("signature", 29, "sha256-needed.sig", "", "needed");
        add("old", 20, "1", "both arm", "");
        add("arm", 21, "", "", "");
        Needs needs = Needs.of(List.of("r:1/shop/web@needed"));

        assertThat(expired("shop/web", 0, 0, needs)).containsExactly("old", "arm");
        Repository repository = new Repository("shop/web", stored);
        assertThat(Retention.objection(repository, "both", needs))
                .get()
                .asString()
                .contains("needs shop/web@both");
        assertThat(Retention.objection(repository, "arm", needs))
                .get()
                .asString()
                .contains("part of the index old");
        assertThat(Retention.objection(repository, "1", needs)).isEmpty();
        assertThat(Retention.objection(repository, "1", Needs.of(List.of("r:1/shop/web:1"))))
                .isPresent();
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {"503|{'images':[]}|", "403|{}|", "200|{}|", "200|{'images':['a'|", "200|{'images':[]}|1"})
    void onlyAWholeAndCurrentListCounts(int status, String body, String stale) {
        HttpResponse.Full answer = HttpResponse.json(status, body.replace('\'', '"'));
        HttpTransport cluster = new LoopbackTransport(request -> CompletableFuture.completedStage(
                stale == null ? answer : answer.withHeaders(Headers.of("X-Slipway-Stale", stale))));
        assertThatThrownBy(() -> Needs.ask(cluster)).hasMessageContaining("has not said which images it needs");
    }

    @ParameterizedTest
    @CsvSource({
        "19T03:01, '', 3, 20T02:59, false",
        "19T03:01, '', 3, 20T03:00, true",
        "18T03:01, '', 3, 20T01:00, true",
        "20T03:01, failed, 3, 20T03:30, false",
        "20T03:01, failed, 3, 20T04:01, true",
        "10T03:01, failed, -1, 20T04:01, false"
    })
    void itRunsOnceADayAndAgainAfterAFailure(String last, String problem, int hour, String now, boolean due) {
        assertThat(new LastRun(Instant.parse("2027-01-" + last + ":00Z"), problem)
                        .isDue(hour, Instant.parse("2027-01-" + now + ":00Z")))
                .isEqualTo(due);
    }

    @Test
    void itStartsNeitherDuringARequestOfAPushNorBetweenTwo() {
        SimulatedTime time = new SimulatedTime();
        Duration quiet = Duration.ofMinutes(1);
        Pushes pushes = new Pushes(time);
        assertThat(pushes.holdIfQuiet(quiet)).as("after a restart").isFalse();
        assertThat(pushes.begin()).isTrue();
        time.advance(Duration.ofHours(1));
        assertThat(pushes.holdIfQuiet(quiet)).isFalse();
        pushes.end();
        time.advance(quiet.minusSeconds(1));
        assertThat(pushes.holdIfQuiet(quiet)).isFalse();
        time.advance(Duration.ofSeconds(1));
        assertThat(pushes.holdIfQuiet(quiet)).isTrue();

        CompletableFuture<Boolean> waiting = pushes.arrive();
        assertThat(waiting).isNotDone();
        assertThat(pushes.begin()).isFalse();
        pushes.resume();
        assertThat(waiting).isDone();
        assertThat(pushes.holdIfQuiet(quiet))
                .as("before the waiting push has begun")
                .isFalse();
    }

    @Test
    void theLastImagesOfAPreviewDoNotStayForEver() {
        add("old", 20, "slipway-preview-1", "", "");
        add("young", 1, "slipway-preview-2", "", "");

        assertThat(expired("shop/pr-7/web", 10, 7, NONE)).containsExactly("old");
    }
}
