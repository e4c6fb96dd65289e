package io.slipway.marathonapi;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.marathonapi.PodContainer.HealthCheck;
import io.slipway.marathonapi.PodDefinition.PodVolume;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Pods to JSON and back. */
class PodJsonTest {
    private static final Instant SCALED = Instant.parse("2026-01-03T00:00:00.001Z");
    private static final Instant CONFIGURED = Instant.parse("2026-01-01T00:00:00.002Z");

    /** A pod with every field, none with its default. */
    static JsonNode full() {
        try (InputStream in = PodJsonTest.class.getResourceAsStream("/pods/full.json")) {
            return new ObjectMapper().readTree(in);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @Test
    void everyFieldIsWrittenAsItWasRead() {
        PodDefinition pod = PodJson.read(full());

        assertThat(PodJson.write(pod).toPrettyString()).isEqualTo(full().toPrettyString());
        assertThat(PodSpecs.read(full(), null)).isEqualTo(new PodSpecs.Parsed(pod, List.of()));
    }

    @Test
    void onlyTheStoredFormHasTheTimesOfTheLastChanges() {
        PodDefinition pod = PodJson.read(full());
        PodDefinition changed = pod.withVersion(pod.version(), new VersionInfo(SCALED, CONFIGURED));

        assertThat(RunSpecJson.read(RunSpecJson.stored(changed))).isEqualTo(changed);
        assertThat(RunSpecJson.write(changed)).hasToString(full().toString());
        assertThat(RunSpecJson.read(RunSpecJson.write(changed)).versionInfo()).isEqualTo(VersionInfo.at(pod.version()));
    }

    @Test
    void timesThatAreNotStoredAreThoseOfTheVersion() {
        PodDefinition pod = PodJson.read(AppSpecsTest.json("{'id':'/a','containers':[],"
                + "'version':'2026-01-03T00:00:00.001Z',"
                + "'versionInfo':{'lastConfigChangeAt':'2026-01-01T00:00:00.002Z'}}"));

        assertThat(pod.versionInfo()).isEqualTo(new VersionInfo(SCALED, CONFIGURED));
    }

    @Test
    void aPodWithAValueOfTheWrongTypeCannotBeRead() {
        assertThat(AppSpecsTest.violations(
                        () -> PodJson.read(AppSpecsTest.json("{'id':'/a','containers':[],'role':1}"))))
                .extracting(ValidationFailure.Violation::path)
                .containsExactly("/role");
    }

    @Test
    void appsAndPodsHaveTheirOwnFormats() {
        AppDefinition app = AppDefinition.of(PathId.absolute("/a"))
                .cmd("sleep 1")
                .versionInfo(new VersionInfo(SCALED, CONFIGURED, SCALED))
                .build();

        assertThat(RunSpecJson.read(RunSpecJson.stored(app))).isEqualTo(app);
        assertThat(RunSpecJson.write(app)).hasToString(AppJson.write(app).toString());
    }

    @Test
    void whatIsNotGivenHasMarathonsDefaults() {
        PodDefinition pod = PodJson.read(AppSpecsTest.json("{'id':'/a','containers':[{'name':'c',"
                + "'endpoints':[{'name':'e'}],'image':{'id':'i'},'artifacts':[{'uri':'/x'}],"
                + "'volumeMounts':[{'name':'v','mountPath':'m'}],'healthCheck':{'http':{'endpoint':'e'}}}],"
                + "'volumes':[{'name':'v'}],'scheduling':{'backoff':{},'upgrade':{},'placement':{}}}"));

        assertThat(pod)
                .isEqualTo(new PodDefinition(
                        PathId.absolute("/a"),
                        Map.of(),
                        null,
                        Map.of(),
                        List.of(new PodContainer(
                                "c",
                                null,
                                0,
                                0,
                                0,
                                0,
                                List.of(new PodContainer.Endpoint(
                                        "e", null, null, List.of("tcp"), Map.of(), List.of())),
                                new PodContainer.Image("i", false, null),
                                Map.of(),
                                null,
                                new HealthCheck(HealthCheck.Protocol.HTTP, "e", null, null, 300, 60, 20, 3, 2),
                                List.of(new PodContainer.Mount("v", "m", false)),
                                List.of(new Fetch("/x", true, false, false, null, null)),
                                Map.of(),
                                null,
                                PodContainer.Options.NONE)),
                        List.of(new PodVolume.Ephemeral("v")),
                        List.of(Network.HOST),
                        Map.of(),
                        1,
                        List.of(),
                        null,
                        new BackoffStrategy(1, 1.15, 300),
                        new UpgradeStrategy(1, 1),
                        KillSelection.YOUNGEST_FIRST,
                        new UnreachableStrategy.After(0, 0),
                        new ExecutorResources(0.1, 32, 10),
                        "*",
                        new PodDefinition.Shared(null, null),
                        Scheduling.DEFAULT,
                        null,
                        List.of(),
                        Instant.EPOCH,
                        VersionInfo.at(Instant.EPOCH)));
        PodDefinition least = PodJson.read(AppSpecsTest.json("{'id':'/a','containers':[]}"));
        assertThat(least.backoff()).isEqualTo(pod.backoff());
        assertThat(least.upgradeStrategy()).isEqualTo(pod.upgradeStrategy());
        assertThat(least.acceptedResourceRoles()).isNull();
    }
}
