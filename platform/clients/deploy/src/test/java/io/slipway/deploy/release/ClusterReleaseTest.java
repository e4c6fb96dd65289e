package io.slipway.deploy.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.Release;
import io.slipway.client.ReleasePolicy;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.file.Specification;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.testing.Responses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/** What a release leaves behind when its command is ended. */
class ClusterReleaseTest {
    private static final ReleasePolicy POLICY =
            new ReleasePolicy("rolling", true, Duration.ofMinutes(1), 3, Duration.ofSeconds(5));

    private final List<String> changes = new ArrayList<>();
    private final ClusterRelease release = new ClusterRelease(
            new SlipwayClient(new LoopbackTransport(request -> CompletableFuture.completedFuture(answer(request)))));
    private String state = "deploying";
    private String deployments = "[]";

    private HttpResponse.Full answer(HttpRequest request) {
        if (request.path().equals("/v2/deployments")) {
            return HttpResponse.json(200, deployments);
        }
        if (!request.method().equals("GET")) {
            changes.add(request.method() + " " + request.path());
        }
        boolean back = state.startsWith("roll") || request.path().endsWith("/abort");
        return HttpResponse.json(
                200,
                Responses.complete(
                        "{\"id\":\"r-1\",\"state\":\"" + state
                                + "\",\"apps\":[{\"id\":\"/a\"}],\"deployments\":[\"d-1\"" + (back ? ",\"d-2\"" : "")
                                + "]}",
                        Release.class));
    }

    private String interrupted(boolean rollBack) {
        var unused = release.start(
                Specification.of(Json.parse("{\"id\":\"/a\",\"cmd\":\"serve\"}")), POLICY, false, () -> false);
        changes.clear();
        return release.interrupt(rollBack);
    }

    @Test
    void rollsBackWhatIsUnderWay() {
        assertThat(interrupted(true)).isEqualTo("release r-1 is being rolled back");
        assertThat(changes).containsExactly("POST /slipway/v1/releases/r-1/abort");
    }

    @Test
    void leavesTheReleaseToTheClusterWhenNothingIsToBeRolledBack() {
        assertThat(interrupted(false))
                .startsWith("release r-1 continues in the cluster; 'slipway release show r-1' shows it");
        assertThat(changes).isEmpty();
    }

    @Test
    void changesNothingOfWhatHasEnded() {
        state = "live";
        assertThat(interrupted(true)).isEqualTo("release r-1 is live");
        state = "rolling-back";
        assertThat(interrupted(true)).isEqualTo("release r-1 is being rolled back in the cluster");
        state = "rolled-back";
        assertThat(interrupted(true)).isEqualTo("release r-1 has been rolled back");
        state = "failed";
        assertThat(interrupted(true)).startsWith("release r-1 has ended, and nothing was rolled back");
        deployments = "[{\"id\":\"d-1\"}]";
        assertThat(interrupted(true)).endsWith("'slipway deployment cancel r-1' rolls it back");
        assertThat(changes).isEmpty();
    }

    @Test
    void saysThatTheReleaseMayHaveStarted() {
        assertThat(release.interrupt(true)).contains("unknown whether the release has started");
    }
}
