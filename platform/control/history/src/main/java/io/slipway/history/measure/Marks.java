package io.slipway.history.measure;

import io.slipway.history.series.Mark;
import io.slipway.marathonapi.RunSpec;
import io.slipway.mesosapi.TaskStatus;
import io.slipway.scheduler.instance.Failure;
import java.util.List;

/** The marks for versions and failures. */
final class Marks {
    private Marks() {}

    /** @param versions of a service, the newest first */
    static Mark ofVersion(List<RunSpec> versions, int index) {
        RunSpec spec = versions.get(index);
        String id = spec.id().toString();
        if (index + 1 == versions.size()) {
            return new Mark(spec.version(), "deployment", id, "deployed");
        }
        RunSpec before = versions.get(index + 1);
        int order = spec.versionInfo()
                .lastConfigChangeAt()
                .compareTo(before.versionInfo().lastConfigChangeAt());
        return order == 0 && before.instances() != spec.instances()
                ? new Mark(
                        spec.version(), "scaling", id, "scaled from " + before.instances() + " to " + spec.instances())
                : new Mark(spec.version(), "deployment", id, order < 0 ? "rolled back" : "new version deployed");
    }

    static Mark ofFailure(Failure failure) {
        return new Mark(
                failure.timestamp(),
                isOutOfMemory(failure) ? "out-of-memory" : "failure",
                failure.app().toString(),
                "on " + failure.host() + ": "
                        + failure.message().lines().findFirst().orElse(""));
    }

    static boolean isOutOfMemory(Failure failure) {
        return failure.reason() == TaskStatus.Reason.REASON_CONTAINER_LIMITATION_MEMORY;
    }
}
