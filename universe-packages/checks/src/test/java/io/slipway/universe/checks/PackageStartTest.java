package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppHealthCheck;
import io.slipway.mesosapi.HealthCheck;
import io.slipway.scheduler.health.HealthChecks;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The health checks that agents get for the apps of all releases of all packages. */
class PackageStartTest {
    private static final String ALL = "io.slipway.universe.checks.PackageSourcesTest#all";

    @ParameterizedTest
    @MethodSource(ALL)
    void aTaskHasHalfAnHourToStart(PackageSource source) throws IOException {
        for (AppDefinition app : PackageSourcesTest.accepted(source.render(null))) {
            HealthCheck check = check(app, app.labels());
            Duration kill = check.grace().plus(check.interval().multipliedBy(check.maxConsecutiveFailures() - 1L));

            assertThat(kill).as("%s", source.folder()).isGreaterThanOrEqualTo(Duration.ofMinutes(30));
            if (source.name().equals("postgresql")) {
                assertThat(check.grace())
                        .as("it is never killed, so it is reported early")
                        .hasMinutes(1);
            } else {
                assertThat(kill).as("a task of %s that hangs", source.folder()).isLessThan(Duration.ofMinutes(65));
            }
        }
    }

    @ParameterizedTest
    @MethodSource(ALL)
    void onlyTheGracePeriodChangesAndOnlyForOwnPackages(PackageSource source) throws IOException {
        for (AppDefinition app : PackageSourcesTest.accepted(source.render(null))) {
            AppHealthCheck written = app.healthChecks().get(0);
            HealthCheck ofUser = check(app, Map.of());

            assertThat(ofUser.grace()).hasSeconds(written.gracePeriodSeconds());
            assertThat(check(app, Map.of("DCOS_PACKAGE_NAME", "wiremock"))).isEqualTo(ofUser);
            assertThat(check(app, app.labels()))
                    .usingRecursiveComparison()
                    .ignoringFields("grace")
                    .isEqualTo(ofUser);
        }
    }

    private static HealthCheck check(AppDefinition app, Map<String, String> labels) {
        return HealthChecks.of(app.healthChecks(), labels, List.of(1, 2, 3, 4, 5, 6, 7, 8))
                .orElseThrow();
    }
}
