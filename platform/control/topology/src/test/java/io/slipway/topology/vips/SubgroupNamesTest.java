package io.slipway.topology.vips;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.marathonapi.PathId;
import io.slipway.vips.table.Claim;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipPlanner;
import io.slipway.vips.table.VipTable;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SubgroupNamesTest {
    @Test
    void aNameWithADotCannotStandForOneOfASubgroup() {
        List<Claim> claims = Stream.of("db.b", "x.db.b", "db.d.c", "db.test", "b")
                .map(name -> new Claim("/org/a", "org.slipway-group", "group:" + name + ":80", "tcp", null))
                .toList();
        Set<PathId> apps = Set.of(PathId.absolute("/org/b/web"), PathId.absolute("/org/c/d/web"));

        VipTable table = new VipPlanner(List.of(), name -> name)
                .plan(VipTable.EMPTY, Claims.outsideSubgroups(claims, apps), Set.of(), backend -> false);

        assertThat(table.vips().values())
                .extracting(Vip::name)
                .containsExactly("b.org.slipway-group", "db.test.org.slipway-group");
        assertThat(table.problems()).hasSize(3).allMatch(one -> one.reason().contains("subgroup"));
    }
}
