package io.slipway.scheduler.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.TaskStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class StatusUpdatesTest {
    @Test
    void splitsUpdatesOfTheSameInstance() {
        List<StatusUpdates.Report> reports = List.of(
                report("web.instance-1._app.1"),
                report("web.instance-2._app.1"),
                report("web.instance-1._app.2"),
                report("web.instance-1._app.2"));

        assertThat(StatusUpdates.together(reports, 0)).isEqualTo(2);
        assertThat(StatusUpdates.together(reports, 2)).isEqualTo(3);
        assertThat(StatusUpdates.together(reports, 3)).isEqualTo(4);
    }

    @Test
    void splitsUpdatesOfTheSameUnknownTask() {
        List<StatusUpdates.Report> reports = List.of(report("other"), report("another"), report("other"));

        assertThat(StatusUpdates.together(reports, 0)).isEqualTo(2);
    }

    @Test
    void limitsTheUpdatesPerDecision() {
        List<StatusUpdates.Report> reports = new ArrayList<>();
        for (int i = 0; i < 5_000; i++) {
            reports.add(report("web.instance-" + i + "._app.1"));
        }

        assertThat(StatusUpdates.together(reports, 0)).isLessThan(1_000);
        assertThat(StatusUpdates.together(reports, 4_990)).isEqualTo(5_000);
    }

    private static StatusUpdates.Report report(String task) {
        return StatusUpdates.Report.of(
                TaskStatus.of(new TaskId(task), TaskState.TASK_RUNNING, TaskStatus.Source.SOURCE_AGENT, Instant.EPOCH));
    }
}
