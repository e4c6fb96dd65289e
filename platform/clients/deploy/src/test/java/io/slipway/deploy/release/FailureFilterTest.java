package io.slipway.deploy.release;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.App;
import io.slipway.client.TaskFailure;
import io.slipway.client.json.Json;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The same definition is deployed repeatedly: the instance keeps its id, and the tasks keep their version. */
class FailureFilterTest {
    private static final String VERSION = "2026-01-01T00:00:00.000Z";
    private static final String BEGUN = "2026-01-01T00:05:00.000Z";
    private static final String INSTANCE = "web.instance-1._app.";

    private static TaskFailure failure(String task, String time) {
        return new TaskFailure(
                Json.object().with("taskId", task).with("version", VERSION).with("timestamp", time));
    }

    private static ReleaseState state(String task, String failed) {
        Json app = Json.object().with("id", "/web");
        if (!task.isEmpty()) {
            app = app.with("tasks", Json.array(List.of(Json.object().with("id", task))));
        }
        if (!failed.isEmpty()) {
            app = app.with("lastTaskFailure", failure(failed, "").json());
        }
        return new ReleaseState(List.of(new App(app)), List.of());
    }

    @Test
    void ignoresEarlierFailures() {
        FailureFilter failureFilter = new FailureFilter(state("", INSTANCE + 5), "");

        assertThat(failureFilter.isOwn(failure(INSTANCE + 5, ""))).as("known").isFalse();
        assertThat(failureFilter.isOwn(failure(INSTANCE + 3, "")))
                .as("reported late")
                .isFalse();
        assertThat(failureFilter.isOwn(failure(INSTANCE + 6, ""))).isTrue();
        assertThat(failureFilter.isOwn(failure("web.instance-2._app.1", ""))).isTrue();
    }

    @Test
    void comparesTimesForFailuresOfOtherInstances() {
        FailureFilter failureFilter = new FailureFilter(state("", INSTANCE + 5), BEGUN);

        assertThat(failureFilter.isOwn(failure("web.instance-2._app.4", "2026-01-01T00:04:59.999Z")))
                .isFalse();
        assertThat(failureFilter.isOwn(failure("web.instance-2._app.5", BEGUN))).isTrue();
    }

    @Test
    void reportsButDoesNotCountFailuresOfOldTasks() {
        FailureFilter failureFilter = new FailureFilter(state(INSTANCE + 6, INSTANCE + 5), BEGUN);
        TaskFailure failure = failure(INSTANCE + 6, "2026-01-01T00:05:01.000Z");

        assertThat(failureFilter.isSince(failure)).isTrue();
        assertThat(failureFilter.isOwn(failure)).isFalse();
        assertThat(failureFilter.isOwn(failure(INSTANCE + 7, "2026-01-01T00:05:02.000Z")))
                .isTrue();
    }
}
