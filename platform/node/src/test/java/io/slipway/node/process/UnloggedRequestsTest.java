package io.slipway.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.node.master.Components;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

class UnloggedRequestsTest {
    @Test
    void reportsAndPollsStayOutOfTheLogButChangesDoNot() {
        Predicate<String> unlogged = path ->
                RequestRoutes.isProtocol(Components.PATHS, HttpRequest.of("POST", path, Headers.NONE, new byte[0]));
        assertThat(unlogged)
                .accepts("/net/v1/traffic/balancer", "/net/v1/traffic/node", "/slipway/v1/logs", "/logs/search")
                .accepts("/net/v1/network/node", "/volumes/list")
                .rejects("/v2/apps", "/v1/jobs");
    }
}
