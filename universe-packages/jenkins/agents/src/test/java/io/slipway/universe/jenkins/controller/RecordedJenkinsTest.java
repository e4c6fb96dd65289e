package io.slipway.universe.jenkins.controller;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.simulation.jenkins.FakeJenkins;
import io.slipway.simulation.jenkins.FakeJenkins.Kind;
import io.slipway.universe.jenkins.pool.NodeStatus;
import io.slipway.universe.jenkins.pool.QueueItem;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Answers recorded from Jenkins 2.568.2: the pool understands them, and {@link FakeJenkins} gives the same. */
class RecordedJenkinsTest {
    private static final Duration LONG = Duration.ofHours(1);
    private static final String EXECUTOR = "[idle,currentExecutable[url]]";
    private static final String NODES = "/computer/api/json?tree=computer[displayName,offline,temporarilyOffline,"
            + "offlineCause[timestamp],offlineCauseReason,executors" + EXECUTOR + "]";

    private final SimulatedTime time = new SimulatedTime();
    private final FakeJenkins fake = new FakeJenkins(
            time.newLoop("jenkins"), new SplittableRandom(1), (label, labels) -> labels.contains(label));
    private final Login login = new Login(fake, "pool", fake.token);

    private static HttpResponse.Full recorded(String name) throws IOException {
        try (InputStream in = RecordedJenkinsTest.class.getResourceAsStream("/jenkins-2.568.2/" + name + ".json")) {
            return new HttpResponse.Full(200, Headers.NONE, in.readAllBytes());
        }
    }

    private HttpResponse.Full await(CompletableFuture<HttpResponse.Full> answer) {
        time.until(answer::isDone, Duration.ofSeconds(1));
        return answer.join();
    }

    /** Without times, ids and numbers of builds. */
    private static JsonNode comparable(String json) {
        return Json.parse(json.replaceAll("\":\\s*\\d+", "\":0").replaceAll("/\\d+/\"", "/0/\""));
    }

    /** Everything that the fake lists, except its built-in node, is in the recording. */
    private void assertAnswersLike(String name, String request, int count) throws IOException {
        String list = name.startsWith("queue") ? "items" : "computer";
        JsonNode expected = comparable(recorded(name).text());
        JsonNode actual = comparable(await(login.get(request)).text());
        assertThat(actual.path("_class")).isEqualTo(expected.path("_class"));
        assertThat(actual.path(list))
                .filteredOn(one -> !one.path("displayName").asText().equals("Built-In Node"))
                .hasSize(count)
                .isSubsetOf(expected.path(list));
    }

    @ParameterizedTest
    @CsvSource({
        "queue-waiting, 0, linux",
        "queue-label-added, 0, node20",
        "queue-five-reasons, 0, ''",
        "queue-five-reasons, 1, ''",
        "queue-resuming, 0, slipway-linux-76099862",
        "queue-resuming, 1, slipway-release-760969c7"
    })
    void poolFindsWhatABuildWaitsFor(String name, int index, String label) throws IOException {
        QueueItem item = ControllerResponses.queue(recorded(name), true).get(index);
        assertThat(item.label()).isEqualTo(label);
        assertThat(item.needsNode()).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "computer-one-off, 10, mx #2, 0",
        "computer-one-shot-building, 3, s1 #2, 1",
        "computer-waiting, 1, a pipeline step, 0"
    })
    void poolSeesEverythingThatRunsOnANode(String name, int index, String build, int pipelines) throws IOException {
        NodeStatus node = ControllerResponses.nodes(recorded(name)).get(index);
        assertThat(node.builds()).containsExactly(build);
        assertThat(node.pipelines()).hasSize(pipelines);
    }

    @Test
    void fakeRepeatsTheExchangesAboutNodes() throws IOException {
        for (JsonNode exchange : Json.parse(recorded("exchanges").text())) {
            String what = exchange.path("what").asText();
            if (what.contains("crumb") || what.contains("TCP")) {
                continue; // the fake has only tokens and WebSocket agents
            }
            String path = exchange.path("path").asText().replace("/service/jenkins", "");
            String form = exchange.path("form").properties().stream()
                    .map(field -> field.getKey() + "="
                            + URLEncoder.encode(field.getValue().asText(), StandardCharsets.UTF_8))
                    .collect(Collectors.joining("&"));
            login.useToken(what.equals("no login") ? "" : what.equals("wrong token") ? "wrong" : fake.token);
            HttpResponse.Full answer = await(
                    exchange.path("method").asText().equals("GET")
                            ? login.get(path)
                            : login.post(path, "application/x-www-form-urlencoded", form));

            assertThat(answer.status())
                    .as(what)
                    .isEqualTo(exchange.path("status").asInt());
            assertThat(answer.headers().first("Location").orElse(""))
                    .isEqualTo(exchange.at("/headers/Location").asText());
            if (exchange.has("json")) {
                assertThat(comparable(answer.text()))
                        .isEqualTo(comparable(exchange.path("json").toString()));
            } else if (exchange.has("body")) {
                assertThat(answer.text().replaceAll("[0-9a-f]{64}", "0".repeat(64)))
                        .isEqualTo(exchange.path("body").asText());
            } else {
                assertThat(exchange.path("html_text_start").asText()).contains(answer.text());
            }
        }
        assertThat(fake.mistakes).isEmpty();
    }

    @Test
    void fakeShowsAClosedNodeAlikeWithALivingAndADeadAgent() throws IOException {
        String node = "slipway-release-7609f662";
        fake.foreign(node, "release");
        fake.build("s2", "release", LONG, Kind.PIPELINE);
        await(login.post(
                "/computer/" + node + "/toggleOffline?offlineMessage=removed%20by%20Slipway%27s%20agent%20pool",
                "text/plain",
                ""));
        assertAnswersLike("computer-one-shot-building", NODES, 1);
        fake.disconnect(node);
        assertAnswersLike("computer-one-shot-dead", NODES, 1);
    }

    @Test
    void fakeQueuesAPipelineForItsNodeAfterARestart() throws IOException {
        String node = "slipway-linux-76099862";
        fake.foreign(node, "linux");
        fake.build("s5", "linux", LONG, Kind.PIPELINE);
        fake.build("s3", "gpu", LONG, Kind.PIPELINE);
        fake.restart(Duration.ofSeconds(1), Duration.ZERO);
        fake.disconnect(node);
        time.advance(Duration.ofSeconds(2));
        assertAnswersLike("queue-resuming", ControllerResponses.QUEUE, 2);
        assertAnswersLike("computer-resuming", NODES, 1);
    }

    @Test
    void fakeRunsTheParentOfAMatrixOnAOneOffExecutor() throws IOException {
        fake.foreign("slipway-tcp-567e23c3", "tcp");
        fake.build("mx", "tcp", LONG, Kind.MATRIX_PARENT);
        assertAnswersLike(
                "computer-one-off",
                "/computer/api/json?tree=computer[displayName,idle,executors" + EXECUTOR + ",oneOffExecutors" + EXECUTOR
                        + "]",
                1);
    }

    @Test
    void fakeCutsTheReasonsAfterFive() throws IOException {
        for (int i = 1; i <= 11; i++) {
            fake.offline((i <= 5 ? "Build-" : "other-") + i);
        }
        fake.foreign("mac", "mac");
        fake.build("any", "", LONG, Kind.FREESTYLE);
        fake.build("anyp", "", LONG, Kind.PIPELINE);
        assertAnswersLike("queue-five-reasons", ControllerResponses.QUEUE, 2);
    }

    @Test
    void fakeNamesTheOnlyNodeWithALabel() throws IOException {
        String node = "slipway-signpost.linux.76098c41e551";
        fake.foreign(node, "node20");
        fake.disconnect(node);
        fake.build("newlabel", "node20", LONG, Kind.FREESTYLE);
        assertAnswersLike("queue-label-added", ControllerResponses.QUEUE, 1);
    }
}
