package io.slipway.agent.backup;

import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SlowTest;
import io.slipway.testing.UserCache;

/** The same with restic 0.18, which has other messages and exit codes, and repeats refused requests. */
@SlowTest
@Needs({Need.RESTIC_OF_DEBIAN_13, Need.LINUX})
class NewerResticTest extends AgentBackupsTest {
    @Override
    String programs() {
        return UserCache.installed("restic-0.18/usr/bin").toString();
    }
}
