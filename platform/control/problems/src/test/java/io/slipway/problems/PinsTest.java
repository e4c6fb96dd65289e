package io.slipway.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.runtime.health.Problem;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The list of pins, its check and its problems. Nothing here depends on today's date. */
class PinsTest {
    private static final String IMAGE = "(?m)(?:^FROM |^ARG BASE=|^ +image: )([a-z]\\S+)";
    private static final String URL = "\"(https?://[^\"]+\\.(?:war|jar|zip|tgz|gz))\"";
    private static final String MAVEN = "(?:mvn:|,)(?!io\\.slipway)([\\w.-]+:[\\w.-]+:\\d[\\w.-]*)";

    private final Set<String> inSources = new TreeSet<>();

    @Test
    void theListHasExactlyThePinsOfTheSources() throws IOException {
        for (Path file : files(Checkout.path("universe-packages/packages"), ".*/package.json")) {
            Path release = file.getParent();
            int number = Integer.parseInt(release.getFileName().toString());
            if (Stream.of(release.getParent().toFile().list()).allMatch(other -> Integer.parseInt(other) <= number)) {
                collectPackage(release);
            }
        }
        collect(
                "jenkins",
                Checkout.path("universe-packages/jenkins/controller/src/main"),
                ".*plugins.txt",
                "(?m)^([^#\\s]+)$");
        collect("examples", Checkout.path("examples/shop"), ".*/(Dockerfile|compose.yaml)", IMAGE);
        collect("vagrant", Checkout.path("vagrant"), ".*/Dockerfile", IMAGE);
        collect("vagrant", Checkout.path("vagrant"), ".*/Vagrantfile", "\"SLIPWAY_BOX\", \"(.+?)\"");
        for (String module : List.of("platform/agent", "platform/clients/testcontainers")) {
            collect(
                    "platform",
                    Checkout.path(module + "/src/main"),
                    ".*\\.java",
                    "(?:\"docker.io/library/|DockerImageName.parse\\(\")([\\w/.-]+:[\\w.-]+)\"");
        }

        assertThat(Pin.all().stream().filter(pin -> !pin.replaced()).map(pin -> pin.user() + " " + pin.name()))
                .as("the current lines of pins.txt")
                .containsExactlyInAnyOrderElementsOf(inSources);
    }

    private void collectPackage(Path release) throws IOException {
        String name = release.getParent().getFileName().toString();
        collect(name, release, ".*/resource.json", MAVEN);
        collect(name, release, ".*\\.(json|mustache)", URL);
        collect(name, release, ".*/Dockerfile", IMAGE);
        String template = Files.readString(release.resolve("marathon.json.mustache"));
        assertThat(template)
                .as("images of %s belong into resource.json", name)
                .doesNotContainPattern("\"image\": *\"[^{]");
        Json.parse(Files.readString(release.resolve("resource.json")))
                .at("/assets/container/docker")
                .forEachEntry((alias, image) -> {
                    inSources.add(name + " " + image.asText());
                    assertThat(template)
                            .as("an option overrides %s", image)
                            .contains(".image}}{{resource.assets.container.docker." + alias + "}}{{/");
                });
    }

    private void collect(String user, Path folder, String paths, String pin) throws IOException {
        for (Path file : files(folder, paths)) {
            Pattern.compile(pin)
                    .matcher(Files.readString(file))
                    .results()
                    .forEach(match -> inSources.add(user + " " + match.group(1)));
        }
    }

    private static List<Path> files(Path folder, String paths) throws IOException {
        try (Stream<Path> all = Files.walk(folder)) {
            return all.filter(file -> file.toString().matches(paths)).toList();
        }
    }

    @Test
    void theCheckFailsAfterTheEndOfSupportAndWithoutAReview(@TempDir Path folder) throws IOException {
        Path list = Files.writeString(folder.resolve("pins.txt"), """
                current  2020-11-15 2020-12-31 shop ending:1
                current  2020-11-15 -          shop lasting:1
                replaced 2010-01-01 2010-01-01 shop old:1 has a hole
                """);
        assertThat(check("2020-12-31", list).exitCode()).isZero();
        assertThat(check("2021-01-01", list).exitCode()).isOne();
        assertThat(check("2021-02-15", list).out()).contains("ending:1 ended on 2020-12-31", "1 of 2");
        assertThat(check("2021-02-16", list).out()).contains("lasting:1 was reviewed on 2020-11-15", "2 of 2");
    }

    private static Commands.Outcome check(String today, Path list) {
        return Commands.attempt(
                List.of(Checkout.path(".ci/check-pins").toString(), today, list.toString()), "", Map.of());
    }

    @Test
    void anInstalledPackageWithAVulnerablePinIsAWarningUntilItIsUpdatedOrOverridden() {
        assertThat(problem(Pin.all(), "jenkins@0.2.0", "'cmd':'run'")).hasValueSatisfying(problem -> {
            assertThat(problem.isCritical()).isFalse();
            assertThat(problem.cause()).contains("script-security", "CVE-2026-92122");
            assertThat(problem.next()).isEqualTo("slipway package update jenkins --app-id /shop/tool");
        });
        assertThat(problem(Pin.all(), "jenkins@later", "'cmd':'run'")).isEmpty();
        String image = "'container':{'docker':{'image':'prom/prometheus:v3.5.0'}}";
        assertThat(problem(Pin.all(), "monitoring@0.3.0", image)).isPresent();
        assertThat(problem(Pin.all(), "monitoring@0.3.0", image.replace("v3.5.0", "own")))
                .isEmpty();
        assertThat(problem(Pin.all(), "monitoring@0.3.0", "'cmd':'prometheus'")).isEmpty();
    }

    @Test
    void aSupersededReleaseIsAWarningAndAKeptOneIsNot() {
        assertThat(problem(Pin.all(), "spark@4.2.0", "'cmd':'run'")
                        .orElseThrow()
                        .cause())
                .startsWith("spark 4.2.0 is no longer part of Slipway");
        assertThat(problem(Pin.all(), "spark@4.1.2-0.2.0", "'cmd':'run'")).isEmpty();
    }

    @Test
    void aProgramIsAWarningFromTheDayAfterItsSupport() {
        String fetch = "'cmd':'run','fetch':[{'uri':'mvn:org.example:db:1.2,org.example:log:3'}]";
        assertThat(problem(endingOn("2020-06-02"), "db@1", fetch)).isEmpty();
        assertThat(problem(endingOn("2020-06-01"), "db@1", fetch).orElseThrow().cause())
                .contains("no support since 2020-06-01");
        assertThat(problem(endingOn("2020-06-01"), "db@1", fetch.replace("1.2", "1.20")))
                .isEmpty();
    }

    private static List<Pin> endingOn(String date) {
        return List.of(
                new Pin(false, LocalDate.EPOCH, Optional.of(LocalDate.parse(date)), "db", "org.example:db:1.2", ""));
    }

    private static Optional<Problem> problem(List<Pin> pins, String release, String fields) {
        String json = "{'id':'/shop/tool'," + fields + ",'labels':{'DCOS_PACKAGE_NAME':'"
                + release.replace("@", "','DCOS_PACKAGE_VERSION':'") + "'}}";
        AppDefinition app = AppSpecs.apply(
                new AppRequests().app(Json.parse(json.replace('\'', '"')), null, AppRequests.Kind.WHOLE), null, false);
        return new PinProblems(pins)
                .find(app, Instant.parse("2020-06-02T12:00:00Z"))
                .map(Finding::problem);
    }
}
