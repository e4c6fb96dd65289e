package io.slipway.scheduler.operations;

import io.slipway.marathonapi.RunSpec;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a release does to one app or pod.
 *
 * @param before null if it is new
 * @param reasons why its tasks are replaced, as far as the definitions do not show that
 */
public record ReleaseChange(@Nullable RunSpec before, RunSpec after, List<String> reasons) {
    /** Whether its tasks are replaced. */
    public boolean restarts() {
        return before != null
                && !before.versionInfo()
                        .lastConfigChangeAt()
                        .equals(after.versionInfo().lastConfigChangeAt());
    }
}
