package io.slipway.agent.disk;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.checkpoint.TaskRecord;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.agent.testing.TestTasks;
import io.slipway.agent.volume.GroupFolders;
import io.slipway.agent.volume.Volumes;
import io.slipway.mesosapi.ContainerId;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskGroup;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DiskClaimTest {
    private static final Path WORK = Path.of("/work");
    private static final TaskInfo APP = TestTasks.shell("shop_db.instance-1._app.1", "true");

    private static List<DiskClaim> claims(TaskInfo task) {
        return DiskClaim.of(
                new TaskRecord(TestTasks.FRAMEWORK, task, new ContainerId("c"), WORK.resolve("c"), Instant.EPOCH),
                new GroupFolders(new Sandboxes(WORK), new Volumes(WORK)));
    }

    private static List<String> limits(TaskInfo task) {
        return claims(task).stream()
                .map(one -> one.kind() + " " + (one.sizeBytes() >> 20) + (one.strict() ? "!" : ""))
                .toList();
    }

    private static TaskInfo disk(TaskInfo task, int mb) {
        return task.withResources(Resources.of(1, 32, mb));
    }

    private static TaskInfo named(String id, long mb, boolean readOnly) {
        return APP.mounting(List.of(new ContainerInfo.Mount(
                "files", readOnly, new ContainerInfo.Source.Named("/shop/files", "f", id, mb, null, null, false))));
    }

    @Test
    void theSandboxHasWhatTheVolumesLeaveOfTheDisk() {
        assertThat(limits(APP)).containsExactly("SANDBOX 0");
        assertThat(limits(disk(TestTasks.withVolume(APP, "v", "data"), 1))).containsExactly("VOLUME 1!", "SANDBOX 0");
        assertThat(limits(disk(TestTasks.withVolume(APP, "v", "data"), 6))).containsExactly("VOLUME 1!", "SANDBOX 5!");
    }

    @Test
    void sizesThatNobodyHasChosenAreNoLimits() {
        TaskInfo pod = APP.of(new TaskGroup("g", List.of(APP.taskId())));
        assertThat(limits(disk(pod, 10))).containsExactly("SANDBOX 10", "SHARED_FOLDER 0");
        assertThat(limits(disk(pod, 11))).startsWith("SANDBOX 11!");
        assertThat(limits(named("shop#named-1", 256, false))).startsWith("VOLUME 256");
        assertThat(limits(named("shop#named-1", 300, false))).startsWith("VOLUME 300!");
    }

    @Test
    void readersGuestsAndCachesOfBuildsHaveNoLimit() {
        assertThat(limits(named("shop#named-1", 300, true))).containsExactly("SANDBOX 0");
        assertThat(limits(named("shop_db#data#1", 300, false))).startsWith("VOLUME 300");
        assertThat(limits(TestTasks.withLabel(named("shop#named-1", 300, false), TaskInfo.BUILD_IMAGES_LABEL, "true")))
                .startsWith("VOLUME 300");
        assertThat(limits(TestTasks.withLabel(TestTasks.withVolume(APP, "v", "cache"), "JENKINS_CONTROLLER", "/ci")))
                .startsWith("VOLUME 1");
    }

    @Test
    void theRemedyFitsTheOwner() {
        TaskInfo run = TestTasks.withVariable(
                TestTasks.shell("shop.report_20270101000000abcde.1", "true"), "SLIPWAY_JOB_RUN", "r");
        TaskInfo kafka = TestTasks.withLabel(TestTasks.withVolume(APP, "v", "data"), "DCOS_PACKAGE_NAME", "kafka");
        assertThat(Stream.of(
                                APP,
                                TestTasks.withVolume(APP, "v", "data"),
                                kafka,
                                run,
                                TestTasks.shell("spark@driver-1", "true"))
                        .map(task -> claims(task).get(0).remedy(50L << 20)))
                .containsExactly(
                        "set disk: 100 in the file of /shop/db, and run 'slipway deploy -f FILE'",
                        "set its size: 100 in the file of /shop/db, and run 'slipway deploy -f FILE'",
                        "raise the package's option for it, as with 'slipway package update kafka --app-id /shop/db --set node.disk=100'",
                        "set disk: 100 in the file of shop.report, and run 'slipway deploy -f FILE'",
                        "give it 100 MiB of disk in the settings of its framework");
    }
}
