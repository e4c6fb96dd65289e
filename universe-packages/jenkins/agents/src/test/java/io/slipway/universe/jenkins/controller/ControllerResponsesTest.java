package io.slipway.universe.jenkins.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import io.slipway.universe.jenkins.pool.QueueItem;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ControllerResponsesTest {
    private static final String ANY = "Waiting for next available executor";

    private static QueueItem queued(String task, String why, boolean hasPlaceholders) {
        String item = "{\"id\":1,\"buildable\":true,\"why\":\"" + why + "\",\"task\":" + task + "}";
        return ControllerResponses.queue(HttpResponse.json(200, "{\"items\":[" + item + "]}"), hasPlaceholders)
                .get(0);
    }

    @ParameterizedTest
    @CsvSource({
        "http://h/service/jenkins/job/shop/12/, shop #12, shop",
        "http://h/job/team/job/my%20shop+/12/, team/my shop+ #12, team/my shop+",
        "http://h/job/job/job/7/3/, job/7 #3, job/7",
        "http://h/job/grid/jdk=17/12/, grid #12, grid",
        "http://h/job/grid/jdk=17/, grid, grid",
        "job/shop/12/, shop #12, shop",
        "http://h/strange/, http://h/strange/, http://h/strange/"
    })
    void namesBuildsAndJobsByTheirUrlInsteadOfTheirDisplayName(String url, String build, String job) {
        String json = "{\"fullDisplayName\":\"Release 1.0\",\"name\":\"part of Release 1.0\",\"url\":\"" + url + "\"}";
        HttpResponse.Full nodes = HttpResponse.json(
                200,
                "{\"computer\":[{\"displayName\":\"n\",\"offline\":false,\"executors\":"
                        + "[{\"idle\":false,\"currentExecutable\":" + json + "}]}]}");
        assertThat(ControllerResponses.nodes(nodes).get(0).builds()).containsExactly(build);
        assertThat(queued(json, ANY, true).job()).isEqualTo(job);
    }

    @Test
    void pipelineStepMayHaveNoUrl() {
        assertThat(queued("{}", ANY, true).job()).isEqualTo("a pipeline step");
    }

    @Test
    void usesTheLabelInAReasonOnlyWithPlaceholderNodes() {
        String reason = "‘mac’ is offline";
        assertThat(queued("{}", reason, true).label()).isEqualTo("mac");
        assertThat(queued("{}", reason, false).label()).isNull();
        assertThat(queued("{\"labelExpression\":\"jdk17\"}", reason, false).label())
                .isEqualTo("jdk17");
    }
}
