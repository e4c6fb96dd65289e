package io.slipway.definitions.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.ReleasePlan;
import io.slipway.client.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

class ChangeSummaryTest {
    private static final Json RUNS = Json.parse("""
            {"id":"/a","cmd":"serve","cpus":0.5,"mem":128,"disk":0,"instances":2,"backoffSeconds":1,
             "env":{"A":"1","PASSWORD":"old"},"labels":{"SLIPWAY_GIT_COMMIT":"1"},
             "fetch":[{"uri":"http://x/a.jar","extract":true,"cache":false}],
             "portDefinitions":[{"port":10003,"name":"web","protocol":"tcp"}],
             "healthChecks":[{"path":"/","gracePeriodSeconds":300}]}
            """);

    @Test
    void showsOnlyNamesOfEnvironmentVariables() {
        Json written = RUNS.with("env", Json.parse("{\"PASSWORD\":\"new\",\"B\":\"2\"}"));

        assertThat(ChangeSummary.between(RUNS, written)).containsExactly("env -A +B ~PASSWORD");
    }

    @Test
    void namesWhatAReleaseAddsAndRemoves() {
        Json after = RUNS.with("cmd", Json.MISSING)
                .with("args", Json.texts(List.of("serve")))
                .with("cpus", Json.parse("0.50"))
                .with("fetch", Json.parse("[]"));

        assertThat(ChangeSummary.of(
                        new ReleasePlan.AppChange("/a", "restart", List.of("a tag has moved"), RUNS, after)))
                .isEqualTo("/a: args none -> [\"serve\"]; cmd serve -> none; fetch removed; a tag has moved");
        assertThat(ChangeSummary.of(new ReleasePlan.AppChange("/a", "none", List.of(), Json.MISSING, Json.MISSING)))
                .isEqualTo("/a: no changes");
    }

    @Test
    void reportsChangedImages() {
        Json one = Json.parse("{\"container\":{\"docker\":{\"image\":\"cart:1\"}},\"instances\":1}");
        Json two = Json.parse("{\"container\":{\"docker\":{\"image\":\"cart:2\"}},\"instances\":3}");

        assertThat(ChangeSummary.between(one, two)).containsExactly("image cart:1 -> cart:2", "instances 1 -> 3");
    }

    @Test
    void comparesPodsByTheirContainers() {
        Json runs = Json.parse("""
                {"id":"/p","scaling":{"kind":"fixed","instances":2},"environment":{"PASSWORD":"old"},"containers":[
                 {"name":"web","image":{"kind":"DOCKER","id":"web:1","forcePull":false},"healthCheck":{"tcp":{}},
                  "resources":{"cpus":0.5,"mem":64,"disk":0}},{"name":"log","resources":{"cpus":1,"mem":32,"disk":0}}]}
                """);
        Json written = Json.parse("""
                {"id":"/p","scaling":{"kind":"fixed","instances":3},"environment":{"PASSWORD":"new"},"containers":[{"name":"proxy"},
                 {"name":"web","image":{"id":"web:2"},"resources":{"cpus":0.5,"mem":96,"disk":0},"environment":{"KEY":"k"}}]}
                """);

        assertThat(ChangeSummary.between(runs, runs)).isEmpty();
        assertThat(ChangeSummary.between(runs, written))
                .containsExactly(
                        "env ~PASSWORD",
                        "instances 2 -> 3",
                        "container proxy added",
                        "web: image web:1 -> web:2",
                        "web: env +KEY",
                        "web: healthCheck removed",
                        "web: mem 64 -> 96",
                        "container log removed");
    }

    @Test
    void showsTheChangedLinesOfFiles() {
        Json one = RUNS.with("files", Json.parse("""
        [{"path":"a","content":"1\\n2\\n"},{"path":"b","secret":"s","mode":"0444"},{"path":"c","content":""}]"""));
        Json two = RUNS.with("files", Json.parse("""
                [{"path":"b","secret":"s"},{"path":"a","content":"1\\n\\t3\\n"}]"""));
        assertThat(ChangeSummary.between(one, two)).containsExactly("files ~a ~b -c");
        assertThat(FileDiff.between(one, two).lines("/web"))
                .containsExactly(
                        "--- /web a",
                        "+++ /web a",
                        "@@ -1,2 +1,2 @@",
                        " 1",
                        "-2",
                        "+\t3",
                        "--- /web b (secret s, mode 0444)",
                        "+++ /web b (secret s)",
                        "--- /web c",
                        "+++ /web c (none)");
    }

    @Test
    void namesTheContainerOfAFile() {
        String pod =
                "{\"id\":\"/p\",\"containers\":[{\"name\":\"web\",\"files\":[{\"path\":\"a\",\"content\":\"%s\"}]}]}";
        Json one = Json.parse(pod.formatted("1"));
        Json two = Json.parse(pod.formatted("2"));
        assertThat(ChangeSummary.between(one, two)).containsExactly("web: files ~a");
        assertThat(FileDiff.between(one, two).lines("/p")).contains("--- /p web:a", "-1", "+2");
    }
}
