package io.slipway.problems;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppJson;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import io.slipway.runtime.health.Problem;
import io.slipway.runtime.health.ProblemList;
import io.slipway.scheduler.instance.VolumeLocation;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class LostVolumesTest {
    private static final VolumeLocation DB = lost("shop_db#data#0-6829a2b9", "/shop/db", 0, "data");
    private static final VolumeLocation LEDGER = lost("bank_ledger#rows#1-0a1b2c3d", "/bank/ledger", 1, "rows");
    private static final VolumeLocation UPLOADS = lost(
                    "shop#uploads#n-77", "/shop", VolumeLocation.NO_INSTANCE, "uploads")
            .named(List.of("/shop/uploads"));
    private static final AppDefinition WEB = AppJson.read(Json.parse("""
        {"id": "/shop/web", "cmd": "true",
         "container": {"type": "MESOS", "volumes": [{"containerPath": "files", "named": {"name": "uploads"}}]}}
        """));
    private static final Group ROOT = Group.empty(PathId.ROOT, Instant.EPOCH).withApp(WEB, Instant.EPOCH);

    private static VolumeLocation lost(String id, String app, int index, String path) {
        return new VolumeLocation(
                        id, PathId.absolute(app), index, path, new AgentId("a"), "10.0.0.5", List.of(), false, null)
                .asLost();
    }

    private static Problem down(String app) {
        return Problem.critical(AppProblems.FAILING, app, "0 of 1 ready", "").withPath(app);
    }

    private static ProblemList listed(List<VolumeLocation> volumes, boolean open, Problem... others) {
        List<Finding> found = new ArrayList<>(LostVolumes.find(volumes, ROOT, any -> open));
        List.of(others).forEach(one -> found.add(new Finding(one, "", Duration.ZERO)));
        List<Problem> all = found.stream().map(Finding::problem).toList();
        return new ProblemList(all, List.of(), Instant.EPOCH, new Causes().update(found, all, 0));
    }

    private static List<Problem> roots(ProblemList list) {
        return list.problems().stream()
                .filter(one -> list.causesOf(one).isEmpty())
                .toList();
    }

    @Test
    void theLossOfAllHostsIsOneCauseWithOneCommand() {
        ProblemList list = listed(
                List.of(DB, LEDGER, UPLOADS),
                false,
                down("/shop/db"),
                down("/shop/web"),
                down("/bank/ledger"),
                down("/shop/unrelated"),
                Problem.warning("job-waiting", "shop.thumbs", "run 1 cannot start: " + UPLOADS.loss(), ""),
                Problem.critical("volume-backup-old", "/shop/uploads", "it was due", ""));

        assertThat(roots(list)).map(Problem::id).containsExactly("volumes-lost:volumes", "app-failing:/shop/unrelated");
        Problem cause = roots(list).get(0);
        assertThat(cause.next()).isEqualTo("slipway backup volume restore --lost");
        assertThat(cause.path()).as("so each team gets its own problems").isEmpty();
        assertThat(cause.cause()).startsWith("3 volumes").doesNotContain("volume remove", "/shop");
        assertThat(list.causesOf(down("/shop/web")).get(0).id()).isEqualTo("volume-lost:/shop/uploads");
        assertThat(list.problems().toString()).doesNotContain("#");
    }

    @Test
    void oneVolumeIsItsOwnCauseUnlessItIsTheLastOfSeveral() {
        assertThat(roots(listed(List.of(DB), false, down("/shop/db"))))
                .singleElement()
                .satisfies(one -> {
                    assertThat(one.id()).isEqualTo("volume-lost:/shop/db:data:0");
                    assertThat(one.next()).isEqualTo("slipway backup volume restore --lost /shop/db");
                    assertThat(one.cause())
                            .startsWith("volume data of /shop/db (instance 0) was lost")
                            .containsSubsequence(
                                    "backup volume restore --lost",
                                    "volume remove /shop/db --instance 0 --path 'data'");
                });
        assertThat(roots(listed(List.of(DB), true))).map(Problem::kind).containsExactly("volumes-lost");
        assertThat(listed(List.of(), true).problems()).isEmpty();
    }
}
