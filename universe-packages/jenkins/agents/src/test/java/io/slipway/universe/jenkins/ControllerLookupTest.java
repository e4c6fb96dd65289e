package io.slipway.universe.jenkins;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.http.HttpResponse;
import org.junit.jupiter.api.Test;

class ControllerLookupTest {
    private static HttpResponse.Full app(String state, String labels) {
        return HttpResponse.json(
                200,
                "{\"app\":{\"portDefinitions\":[{\"name\":\"agents\"},{\"name\":\"http\"}],\"labels\":{" + labels
                        + "},\"tasks\":[{\"host\":\"10.0.0.7\",\"ports\":[31001,31002],\"state\":\"" + state
                        + "\"}]}}");
    }

    @Test
    void findsThePortNamedHttpOfTheRunningTask() {
        assertThat(ControllerLookup.read("/jenkins", app("TASK_RUNNING", ""))).hasToString("http://10.0.0.7:31002");
        assertThat(ControllerLookup.read("/jenkins", app("TASK_RUNNING", "\"DCOS_SERVICE_NAME\":\"jenkins\"")))
                .hasToString("http://10.0.0.7:31002/service/jenkins");
    }

    @Test
    void reportsWhatIsMissing() {
        assertThatThrownBy(() -> ControllerLookup.read("/jenkins", app("TASK_STAGING", "")))
                .hasMessage("app /jenkins has no running task with a port");
        assertThatThrownBy(() -> ControllerLookup.read("/x", HttpResponse.message(404, "App '/x' does not exist")))
                .hasMessageContaining("does not exist");
    }
}
