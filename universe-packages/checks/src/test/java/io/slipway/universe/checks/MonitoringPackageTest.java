package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class MonitoringPackageTest {
    private static final Path RULE_TESTS =
            Checkout.path("universe-packages/checks/src/test/resources/monitoring-rules-test.yml");

    @Test
    @Needs(Need.PROMETHEUS)
    void promtoolTestsEveryRule() throws IOException {
        var result = Commands.attempt(List.of("promtool", "test", "rules", RULE_TESTS.toString()), "", Map.of());

        assertThat(result.exitCode()).as(result.toString()).isZero();
        assertThat(found("alertname: (\\w+)", Files.readString(RULE_TESTS)))
                .isEqualTo(found("- alert: (\\w+)", files()));
    }

    @Test
    void rulesAndDashboardsUseMetricsOfTheReference() throws IOException {
        Set<String> known =
                found("(?m)^\\| `(\\w+)` \\|", Files.readString(Checkout.path("docs/reference/metrics.md")));
        known.add("up");

        assertThat(found("(\\w+?)(?:_bucket)?\\{job=", files())).isNotEmpty().isSubsetOf(known);
    }

    /** Promtool takes the place of Prometheus, for each combination of the four secrets. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15})
    @Needs(Need.PROMETHEUS)
    @SlowTest
    void configurationIsValidAndLeavesNoSecretInTheSandbox(int chosen, @TempDir Path sandbox) throws IOException {
        Path program =
                Files.writeString(sandbox.resolve("check"), "#!/bin/sh\nexec promtool check config \"${1#*=}\"\n");
        assertThat(program.toFile().setExecutable(true)).isTrue();
        Map<String, String> secrets = Map.of(
                "a",
                "s3cret",
                "b",
                "- job_name: s3cret\n  scheme: https",
                "c",
                "remote_write:\n  - url: http://a.example/$(s3cret)");
        JsonNode app = PackageSource.named("monitoring")
                .render(("{'service':{'account-token':'%s'},'prometheus':{'scrape-configs':'%s','config':'%s'},"
                                + "'data':{%s}}")
                        .formatted(
                                (chosen & 1) > 0 ? "a" : "",
                                (chosen & 2) > 0 ? "b" : "",
                                (chosen & 4) > 0 ? "c" : "",
                                chosen >= 8 ? "'token':'a','pipelines':'a,b/c,a'" : ""))
                .at("/apps/0");
        Map<String, String> environment = new HashMap<>();
        app.path("env")
                .forEachEntry((name, value) -> environment.put(
                        name,
                        secrets.getOrDefault(
                                app.path("secrets")
                                        .path(value.path("secret").asText())
                                        .path("source")
                                        .asText(),
                                value.asText())));
        environment.putAll(Map.of(
                "PROGRAM",
                program.toString(),
                "MESOS_SANDBOX",
                sandbox.toString(),
                "MARATHON_APP_ID",
                "/monitoring/prometheus",
                "HOST",
                "::1",
                "PORT0",
                "1",
                "SLIPWAY_URL",
                "http://[::1]:5051"));

        var result = Commands.attempt(List.of("sh", "-c", app.path("cmd").asText() + " 2>&1"), "", environment);

        assertThat(result.exitCode()).as(result.toString()).isZero();
        assertThat(result.toString()).contains((chosen >= 8 ? 5 : 3) + " rule files found");
        assertThat(text(sandbox)).contains("{{ $labels.kind }}").doesNotContain("s3cret");
    }

    private static String files() throws IOException {
        return text(PackageSource.named("monitoring").folder().resolve("files"));
    }

    private static String text(Path folder) throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.list(folder)) {
            for (Path file : files.toList()) {
                text.append(Files.readString(file));
            }
        }
        return text.toString();
    }

    private static Set<String> found(String pattern, String text) {
        return Pattern.compile(pattern)
                .matcher(text)
                .results()
                .map(match -> match.group(1))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
