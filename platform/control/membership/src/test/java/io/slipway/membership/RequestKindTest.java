package io.slipway.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.paths.Follower;
import io.slipway.http.paths.PathTable;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

class RequestKindTest {
    private static Follower rule(String path, byte[] body) {
        return RequestKind.rule(new PathTable(List.of()), HttpRequest.of("POST", path, Headers.NONE, body));
    }

    private static byte[] call(String type) {
        return ("{ \"type\": \"" + type + "\" }").getBytes(StandardCharsets.UTF_8);
    }

    @Test
    void ofTheOperatorsCallsOnlyTheStreamIsRedirected() {
        assertThat(rule("/mesos/api/v1", call("SUBSCRIBE"))).isEqualTo(Follower.REDIRECT);
        assertThat(rule("/mesos/master/api/v1", new byte[] {0x08, 18})).isEqualTo(Follower.REDIRECT);
        assertThat(rule("/mesos/api/v1", call("GET_STATE"))).isEqualTo(Follower.ASK);
        assertThat(rule("/mesos/api/v1", new byte[] {0x08, 9})).isEqualTo(Follower.ASK);
        assertThat(rule("/mesos/api/v1", new byte[0])).isEqualTo(Follower.ASK);
        assertThat(rule("/v2/apps", call("SUBSCRIBE"))).isEqualTo(Follower.ASK);
    }
}
