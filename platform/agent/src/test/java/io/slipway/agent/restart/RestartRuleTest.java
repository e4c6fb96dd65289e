package io.slipway.agent.restart;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.testing.TestTasks;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskInfo;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RestartRuleTest {
    private static final Map<String, String> WANTED = Map.of(RestartRule.LABEL, "true");
    private static final TaskInfo APP =
            TestTasks.withVariable(TestTasks.shell("web", "true"), "SLIPWAY_URL", "http://door");

    private static boolean allows(
            Map<String, String> labels, List<ContainerInfo.Parameter> parameters, ContainerInfo.Mount... mounts) {
        ContainerInfo container = new ContainerInfo(
                ContainerInfo.Type.DOCKER, "web", false, false, parameters, null, List.of(), List.of(mounts), null);
        return RestartRule.allows(
                TestTasks.SCHEDULER,
                new TaskInfo(
                        "web",
                        APP.taskId(),
                        APP.agentId(),
                        APP.resources(),
                        APP.command(),
                        List.of(),
                        null,
                        null,
                        null,
                        labels,
                        "*",
                        container,
                        null));
    }

    private static ContainerInfo.Mount host(String path, boolean readOnly) {
        return new ContainerInfo.Mount("/data", readOnly, new ContainerInfo.Source.HostPath(path));
    }

    @Test
    void onlyTasksOfAppsThatDoNotObject() {
        assertThat(RestartRule.allows(TestTasks.SCHEDULER, TestTasks.withVolume(APP, "v", "data")))
                .isTrue();
        assertThat(RestartRule.allows(TestTasks.FRAMEWORK, APP.withLabels(WANTED)))
                .isFalse();
        assertThat(RestartRule.allows(TestTasks.SCHEDULER, TestTasks.shell("of-a-real-marathon", "true")))
                .isFalse();
        assertThat(allows(Map.of(RestartRule.LABEL, "false"), List.of())).isFalse();
    }

    @Test
    void writingToTheHostNeedsConsent() {
        assertThat(allows(Map.of(), List.of(), host("/nfs", true), host("data", false)))
                .isTrue();
        assertThat(allows(Map.of(), List.of(), host("/nfs", false))).isFalse();
        assertThat(allows(Map.of(), List.of(new ContainerInfo.Parameter("v", "/nfs:/data"))))
                .isFalse();
        assertThat(allows(WANTED, List.of(), host("/nfs", false))).isTrue();
    }

    @Test
    void nothingAllowsAVolumeOfTheEngine() {
        assertThat(allows(WANTED, List.of(new ContainerInfo.Parameter("volume", "disk:/data"))))
                .isFalse();
        assertThat(allows(
                        WANTED,
                        List.of(),
                        new ContainerInfo.Mount(
                                "/data", false, new ContainerInfo.Source.EngineVolume("rexray", "disk", Map.of()))))
                .isFalse();
    }
}
