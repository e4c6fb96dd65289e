package io.slipway.membership;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpRequest;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class MesosPathsTest {
    @ParameterizedTest
    @CsvSource({
        "/master/state, /mesos/state",
        "/master/state.json, /mesos/state.json",
        "/state, /mesos/state",
        "/state.json, /mesos/state.json",
        "/state-summary, /mesos/state-summary",
        "/api/v1, /mesos/api/v1",
        "/api/v1/operator, /mesos/api/v1",
        "/mesos/api/v1/operator, /mesos/api/v1",
        "/slave/S1/api/v1/operator, /agent/S1/api/v1",
        "/api/v1/scheduler, /mesos/api/v1/scheduler",
        "/master/api/v1/scheduler, /mesos/api/v1/scheduler",
        "/master/redirect, /mesos/redirect",
        "/version, /mesos/version",
        "/marathon/v2/apps, /service/marathon/v2/apps",
        "/health, /mesos/health",
        "/quota/dev, /mesos/quota/dev",
        "/metrics/snapshot, /mesos/metrics/snapshot",
        "/maintenance/status, /mesos/maintenance/status",
        "/cache/master/state, /mesos/state",
        "/slave/S1/slave(1)/state, /agent/S1/slave(1)/state",
        "/slave/S1/files/read, /agent/S1/files/read"
    })
    void convertsPathsOfAMesosMaster(String asked, String served) {
        HttpRequest request = HttpRequest.get(asked + "?framework_id=f");
        HttpRequest canonical = MesosPaths.canonical(request);
        assertThat(canonical.path()).isEqualTo(served);
        assertThat(canonical.query().first("framework_id")).contains("f");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "/",
                "/metrics",
                "/metrics/prometheus",
                "/v2/apps",
                "/mesos/state",
                "/mesos/master/state",
                "/masters",
                "/states",
                "/api/v1/agent",
                "/slaves/S1",
                "/service/master/state",
                "/system/health/v1"
            })
    void keepsOtherPaths(String path) {
        HttpRequest request = HttpRequest.get(path);
        assertThat(MesosPaths.canonical(request)).isSameAs(request);
    }
}
