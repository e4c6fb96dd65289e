package io.slipway.scheduler;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.endpoints.Endpoint;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An instance leaves its names when it is unhealthy by its own thresholds. */
class HealthThresholdTest {
    private static final String APP =
            "{'id':'/db','cmd':'db','healthChecks':[{'protocol':'COMMAND','command':{'value':'ping'},LIMIT}]}";
    private static final String POD = "{'id':'/db','containers':[{'name':'a','resources':{'cpus':0.1,'mem':32},"
            + "'exec':{'command':{'shell':'db'}},'healthCheck':{'exec':{'command':{'shell':'ping'}},LIMIT}}]}";

    private final ReleaseCluster releases = new ReleaseCluster();

    @ParameterizedTest
    @CsvSource({
        "app,5,true,1,READY",
        "app,5,true,4,READY",
        "app,5,true,5,UNHEALTHY",
        "app,5,false,1,UNHEALTHY",
        "app,1000000,true,1,UNHEALTHY",
        "pod,5,true,4,READY",
        "pod,5,true,5,UNHEALTHY",
        "pod,5,false,1,UNHEALTHY"
    })
    void failuresBelowTheLimitKeepAnInstanceThatWasHealthy(
            String kind, int limit, boolean wasHealthy, int failures, Endpoint.State state) {
        TestCluster cluster = releases.cluster;
        cluster.master.tasks.behaviour =
                any -> wasHealthy ? FakeTasks.Behaviour.RUN : FakeTasks.Behaviour.RUN_UNCHECKED;
        releases.start("", (kind.equals("app") ? APP : POD).replace("LIMIT", "'maxConsecutiveFailures':" + limit));
        cluster.advance(Duration.ofSeconds(10));

        cluster.master.tasks.failCheck(releases.tasks().get(0), failures);
        cluster.advance(Duration.ofSeconds(1));

        assertThat(cluster.scheduler()
                        .endpoints()
                        .apps()
                        .get(TestCluster.id("/db"))
                        .endpoints())
                .extracting(Endpoint::state)
                .containsExactly(state);
    }
}
