package io.slipway.scheduler.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.scheduler.group.GroupHistory;
import io.slipway.scheduler.group.TreeDiff;
import io.slipway.scheduler.journal.Entry;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class ForgottenGroupTest {
    private final SchedulerCore core = new SchedulerCore();

    private void change(Group next) {
        core.apply(TreeDiff.between(core.root(), next, next.version()));
    }

    @Test
    void aSnapshotHasTheVersionsOfAllOtherGroups() {
        int second = 0;
        for (String app : List.of("/bank/a", "/shop/a", "/shop/b", "/bank/b")) {
            change(core.root()
                    .withApp(AppDefinition.of(PathId.absolute(app)).build(), Instant.ofEpochSecond(++second)));
        }
        PathId shop = PathId.absolute("/shop");
        change(core.root().withoutGroup(shop, Instant.ofEpochSecond(9)));
        core.apply(core.decode(core.encode(new Entry.GroupForgotten(shop))));
        SchedulerCore restored = new SchedulerCore();
        restored.restore(core.snapshot());
        assertThat(GroupHistory.groupVersions(restored.trees().trees(), shop)).isEmpty();
        assertThat(GroupHistory.groupVersions(restored.trees().trees(), PathId.absolute("/bank")))
                .hasSize(2);
        assertThat(GroupHistory.groupVersions(restored.trees().trees(), PathId.ROOT))
                .hasSize(5);
    }
}
