package io.slipway.endpoints;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class FailingRoutesTest {
    private long seconds = 1000;
    private final Proxies proxies =
            new Proxies(() -> Duration.ofSeconds(seconds).toNanos());

    /** Edge reports every five seconds; the other route of the app is busy and well. */
    private String after(int time, int good, int rejected, int failed) {
        for (int passed = 0; passed < time; passed += 5) {
            seconds += 5;
            proxies.routes()
                    .add(List.of(
                            new RouteAnswers.Report("/web", "a.test", new Answers(500, 0, 0), 0),
                            new RouteAnswers.Report("/web", "b.test", new Answers(good, rejected, failed), 0)));
        }
        proxies.report(
                "edge",
                "lb",
                ProxyKind.EDGE,
                Map.of(),
                new Proxies.About("", List.of(), List.of(), List.of(new Proxies.Backends("/web", ""))));
        return proxies.balancers().get(0).backends().get(0).failure();
    }

    @ParameterizedTest
    @CsvSource({
        "60,0,0,5,true",
        "60,0,0,1,true",
        "60,2,0,98,true",
        "60,0,20,10,true",
        "40,0,0,500,false",
        "600,50,0,50,false",
        "600,0,0,0,false",
        "600,0,900,0,false",
        "600,0,900,5,false"
    })
    void aRouteFailsIfNearlyAllRequestsDoForAWhile(int time, int good, int rejected, int failed, boolean fails) {
        assertThat(after(600, 100, 0, 0)).isEmpty();

        assertThat(after(time, good, rejected, failed))
                .isEqualTo(fails ? "nearly all requests for b.test get a status of 500 or more, or no answer" : "");
    }

    @ParameterizedTest
    @CsvSource({"5,5", "130,0"})
    void itEndsWithGoodAnswersOrWithoutRequests(int time, int good) {
        assertThat(after(3600, 0, 0, 5)).isNotEmpty();

        assertThat(after(time, good, 0, 0)).isEmpty();
    }
}
