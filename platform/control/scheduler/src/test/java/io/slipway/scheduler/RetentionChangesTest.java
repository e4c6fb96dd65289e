package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.json.Json;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.GroupUpdate;
import io.slipway.marathonapi.Strictness;
import io.slipway.scheduler.operations.Checks;
import io.slipway.scheduler.operations.SchedulerApi;
import java.util.List;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Only the package manager, which asks first, changes the variables by which an app deletes data. */
class RetentionChangesTest {
    private static final String ID = "/data/kafka";

    private final ReleaseCluster releases = new ReleaseCluster();
    private final TestCluster cluster = releases.cluster;

    private static String app(String variables) {
        return "{'id':'" + ID + "','cmd':'kafka','labels':{'SLIPWAY_RETENTION':'HOURS,MORE'},'env':{" + variables
                + "}}";
    }

    private SchedulerApi.Deployment updatePackage(String variables) {
        return cluster.await(cluster.api()
                .updateApps(
                        List.of(TestCluster.update(ID, app(variables))),
                        SchedulerApi.AppMode.PUT_WHOLE,
                        TestCluster.PLAIN.with(Checks.of(Strictness.TAKEN))));
    }

    private static void assertRefused(String variable, ThrowingCallable change) {
        assertThatThrownBy(change).hasMessageContainingAll("A change of " + variable, "update NAME --app-id " + ID);
    }

    @BeforeEach
    void install() {
        releases.live(app("'HOURS':'24'"));
    }

    @Test
    void noOtherWayInChangesThem() {
        GroupUpdate group = new AppRequests()
                .group(Json.parse(("{'apps':[" + app("") + "]}").replace('\'', '"')), TestCluster.id("/data"));

        assertRefused("HOURS", () -> cluster.put(ID, "{'env':{'HOURS':'1'}}"));
        assertRefused("HOURS", () -> cluster.put(ID, "{'env':{'HOURS':'1'},'labels':{}}"));
        assertRefused("MORE", () -> releases.start("", app("'HOURS':'24','MORE':'x'")));
        assertRefused("HOURS", () -> releases.dryRun(app("'HOURS':'1'")));
        assertRefused("HOURS", () -> cluster.await(cluster.api().updateGroup(group, false, TestCluster.PLAIN)));
        assertThat(cluster.put(ID, "{'env':{'HOURS':'24','HEAP':'1'}}").id()).isNotNull();
    }

    @Test
    void anUpdateOfThePackageCanBeCancelledButNotRolledBackLater() {
        String earlier = updatePackage("'HOURS':'2'").version().toString();
        cluster.untilDone();
        String cancelled = updatePackage("'HOURS':'48'").id();
        assertThat(cluster.await(cluster.api().cancelDeployment(cancelled, TestCluster.PLAIN)))
                .isNotNull();
        cluster.untilDone();
        updatePackage("'HOURS':'720'");
        cluster.untilDone();

        assertRefused("HOURS", () -> cluster.put(ID, "{'version':'" + earlier + "'}"));
    }
}
