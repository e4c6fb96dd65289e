package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.marathonapi.AppHealthCheck.Protocol;
import io.slipway.resources.Resources;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The small values of the API: delays, ranges, times, kinds of checks, resources and errors. */
class ValuesTest {
    @Test
    void eachDelayIsLongerThanTheLastUpToTheLimit() {
        BackoffStrategy backoff = new BackoffStrategy(2, 1.5, 4);

        assertThat(backoff.first()).isEqualTo(Duration.ofSeconds(2));
        assertThat(backoff.after(Duration.ofSeconds(2))).isEqualTo(Duration.ofSeconds(3));
        assertThat(backoff.after(Duration.ofSeconds(3))).isEqualTo(Duration.ofSeconds(4));
        assertThat(new BackoffStrategy(9, 1.5, 4).first()).isEqualTo(Duration.ofSeconds(4));
    }

    @ParameterizedTest
    @CsvSource({
        "11-17, 10, false", "11-17, 11, true", "11-17, 17, true", "11-17, 18, false",
        "17-, 16, false", "17-, 99, true", "' 21 ', 21, true", "21, 22, false"
    })
    void aJdkRangeIncludesBothEnds(String range, int version, boolean contained) {
        assertThat(JdkRange.parse(range).contains(version)).isEqualTo(contained);
    }

    @Test
    void timesAreWrittenInUtcWithMillisecondsAndReadWithAnyOffset() {
        Instant time = Instant.parse("2026-01-02T03:04:05.006Z");

        assertThat(Timestamps.format(time.plusNanos(999))).isEqualTo("2026-01-02T03:04:05.006Z");
        assertThat(Timestamps.parse("2026-01-02T04:04:05.006999+01:00")).isEqualTo(time);
        assertThatThrownBy(() -> Timestamps.parse("2026-01-02"))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'2026-01-02'");
    }

    /** h: HTTP, s: over TLS, t: TCP, m: by the agent. */
    @ParameterizedTest
    @CsvSource({"HTTP, h", "HTTPS, hs", "TCP, t", "COMMAND, ''", "MESOS_HTTP, hm", "MESOS_HTTPS, hsm", "MESOS_TCP, tm"})
    void aProtocolSaysHowAndWhereItChecks(Protocol protocol, String expected) {
        assertThat((protocol.isHttp() ? "h" : "")
                        + (protocol.isHttps() ? "s" : "")
                        + (protocol.isTcp() ? "t" : "")
                        + (protocol.isMesos() ? "m" : ""))
                .isEqualTo(expected);
    }

    @Test
    void anAppNeedsItsResourcesAndThoseOfItsPersistentVolumes() {
        AppDefinition app = AppSpecsTest.create("{'id':'/a','cmd':'x y','cpus':0.5,'mem':64,'disk':5,'gpus':2,"
                + "'container':{'type':'MESOS','volumes':[{'containerPath':'d','persistent':{'size':10}}]}}");

        assertThat(app.resources()).isEqualTo(Resources.parse("cpus:0.5;mem:64;disk:15;gpus:2"));
        assertThat(app.isResident()).isTrue();
        assertThat(app.isSingleInstance()).isFalse();
        assertThat(AppDefinition.of(PathId.ROOT)
                        .labels(Map.of("MARATHON_SINGLE_INSTANCE_APP", "true"))
                        .build()
                        .isSingleInstance())
                .isTrue();
    }

    @Test
    void portsAreThoseOfTheNetwork() {
        String bridge = "{'id':'/a','cmd':'x y','networks':[{'mode':'container/bridge'}],'container':{'type':'MESOS',"
                + "'portMappings':[{'containerPort':80,'servicePort':9000,'name':'a'}]}}";
        String fixed = "{'id':'/a','cmd':'x y','portDefinitions':[{'port':80,'name':'a'}],'requirePorts':true}";

        assertThat(AppSpecsTest.create(bridge).portRequests())
                .containsExactly(new PortRequest(0, 80, 9000, 80, "a", "tcp", Map.of()));
        assertThat(AppSpecsTest.create(fixed).portRequests())
                .containsExactly(new PortRequest(80, null, 80, 80, "a", "tcp", Map.of()));
        assertThat(AppSpecsTest.create(fixed.replace("true", "false")).portRequests())
                .containsExactly(new PortRequest(0, null, 80, 80, "a", "tcp", Map.of()));
        assertThat(AppSpecsTest.create(fixed).servicePorts()).containsExactly(80);
    }

    @Test
    void errorsHaveTheStatusAndTheTextOfMarathon() {
        PathId app = PathId.absolute("/a");
        Instant time = Instant.parse("2026-01-02T03:04:05Z");

        assertThat(List.of(
                                ApiError.unknownApp(app),
                                ApiError.unknownVersion(app, time),
                                ApiError.unknownGroup(app),
                                ApiError.unknownTask("t"),
                                ApiError.unknownDeployment("d"),
                                ApiError.notQueued(app),
                                ApiError.appExists(app),
                                ApiError.appAtPath(app),
                                ApiError.groupExists(app),
                                ApiError.badRequest("bad"),
                                ApiError.unprocessable("odd"))
                        .stream()
                        .map(error -> error.status() + " "
                                + error.body().get("message").asText()))
                .containsExactly(
                        "404 App '/a' does not exist",
                        "404 App '/a' does not exist in version 2026-01-02T03:04:05.000Z",
                        "404 Group '/a' does not exist",
                        "404 Task 't' does not exist",
                        "404 DeploymentPlan d does not exist",
                        "404 Application /a not found in tasks queue.",
                        "409 An app with id [/a] already exists.",
                        "409 An app with the path /a already exists.",
                        "409 Group /a is already created. Use PUT to change this group.",
                        "400 bad",
                        "422 odd");
        assertThat(ApiError.tooManyDeployments(3).status()).isEqualTo(403);
        assertThat(ApiError.locked(List.of("d", "e")).status()).isEqualTo(409);
        assertThat(ApiError.locked(List.of("d", "e")).body().get("deployments"))
                .hasToString("[{\"id\":\"d\"},{\"id\":\"e\"}]");
    }
}
