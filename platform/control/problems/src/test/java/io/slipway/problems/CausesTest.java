package io.slipway.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.codes.ProblemCode;
import io.slipway.runtime.health.Problem;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CausesTest {
    private final Causes causes = new Causes();

    private static Finding finding(String kind, String subject, String cause) {
        return new Finding(
                Problem.critical(kind, subject, cause, "").withPath(subject.startsWith("/") ? subject : ""),
                "",
                Duration.ZERO);
    }

    private Map<String, Problem> listed(int second, Finding... all) {
        return causes.update(
                List.of(all),
                Stream.of(all).map(Finding::problem).toList(),
                Duration.ofSeconds(second).toNanos());
    }

    @Test
    void aLinkBeginsBeforeItsCauseIsListedAndOutlastsItForAMinute() {
        Finding node = finding("node-down", "n", "");
        Finding app = finding("app-failing", "/web", "");
        Finding onNode = app.on(List.of("n"));
        assertThat(causes.update(List.of(node, onNode), List.of(app.problem()), 0))
                .containsOnlyKeys("app-failing:/web");
        assertThat(listed(1, app)).as("nobody was told of the node").isEmpty();
        assertThat(listed(2, node, onNode)).containsValue(node.problem());
        assertThat(listed(60, app)).containsValue(node.problem());
        assertThat(listed(63, app)).isEmpty();
    }

    @Test
    void aNodeThatCannotWriteExplainsItsUnitsAndItsApps() {
        Finding closed = finding("node-closed", "n", "no inodes");
        Finding unit = finding("unit-unhealthy", "n", "");
        Map<String, Problem> links = listed(
                0,
                closed,
                unit.with(unit.problem().withPart("slipway-agent-fetcher")),
                finding("app-failing", "/web", "").on(List.of("n")),
                finding("app-failing", "/other", ""),
                finding("certificate", "n", ""));
        assertThat(links).containsOnlyKeys("app-failing:/web", "unit-unhealthy:n:slipway-agent-fetcher");
        assertThat(links.values()).containsOnly(closed.problem());
    }

    @Test
    void aMasterThatKeepsSilentAgentsFollowsFromThem() {
        Finding down = finding("node-down", "n", "");
        Finding unit = finding("unit-unhealthy", "m", "in any words");

        assertThat(listed(0, down, unit)).isEmpty();
        assertThat(listed(1, down, unit.with(unit.problem().with(ProblemCode.AGENTS_UNRESPONSIVE))))
                .containsValue(down.problem());
    }

    @Test
    void missingBundlesAreOneCause() {
        assertThat(listed(
                        0,
                        finding("bundle-incomplete", "a", ""),
                        finding("bundle-incomplete", "b", ""),
                        finding("bundle-incomplete", "c", "")))
                .containsOnlyKeys("bundle-incomplete:b", "bundle-incomplete:c");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            r.example:5000/secret:1: Get "https://r.example:5000/v2/": dial tcp 192.0.2.1:5000: connect: connection refused | r.example:5000
            team/secret:1: toomanyrequests: You have reached your pull rate limit | docker.io
            r.example/secret: received unexpected HTTP status: 503 Service Unavailable | r.example
            r.example/secret: no progress for 120 s, 3 of 9 MB | r.example
            r.example/secret: manifest unknown |
            r.example/secret: no basic auth credentials |
            r.example/secret: write /var/lib/docker: no space left on device |
            """)
    void onlyFaultsOfARegistryAreItsProblem(String message, String registry) {
        Finding shop = finding("app-failing", "/shop/web", "cannot pull " + message);
        Finding bank = finding("app-failing", "/bank/web", "cannot pull " + message);
        List<Finding> found = RegistryProblems.find(List.of(shop, bank)).toList();
        assertThat(found.stream().map(one -> one.problem().subject()))
                .isEqualTo(Stream.ofNullable(registry).toList());
        for (Finding one : found) {
            assertThat(one.toString()).doesNotContain("secret", "/shop");
            assertThat(listed(0, one, shop, bank)).hasSize(2);
            assertThat(RegistryProblems.find(List.of(shop)))
                    .allMatch(own -> own.problem().path().equals("/shop/web"));
        }
    }
}
