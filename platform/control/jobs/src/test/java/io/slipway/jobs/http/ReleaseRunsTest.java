package io.slipway.jobs.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.jobs.JobsFixture;
import io.slipway.json.Json;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.marathonapi.AppUpdate;
import io.slipway.marathonapi.ChangeReview;
import io.slipway.marathonapi.JobRunner.Report;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.TaskState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReleaseRunsTest {
    private static final AppDefinition JOB = app("");
    private static final String FIRST = "release-1-202601010000";
    private static final String SECOND = "release-2-202601010000";

    private final JobsFixture jobs = new JobsFixture();

    private static AppDefinition app(String more) {
        JsonNode json = Json.parse(
                ("{'cmd':'migrate','cpus':0.1,'mem':32,'portDefinitions':[]" + more + "}").replace('\'', '"'));
        return AppSpecs.apply(new AppUpdate(PathId.absolute("/shop/migrate"), (ObjectNode) json), null, false);
    }

    private Report answer(CompletableFuture<Report> asked) {
        jobs.pass(Duration.ofSeconds(7));
        assertThat(asked).isDone();
        return asked.join();
    }

    @Test
    void aReleaseHasOneRunHoweverOftenItAsks() {
        assertThat(answer(jobs.releases().start(FIRST, JOB)).ended()).isFalse();
        jobs.failOver(Duration.ofSeconds(3));
        answer(jobs.releases().start(FIRST, JOB));
        assertThat(jobs.get("/v1/jobs/shop.migrate/runs")).hasSize(1);
        jobs.master().end(jobs.master().running().get(0).taskId(), TaskState.TASK_FINISHED, "");
        jobs.pass(Duration.ofSeconds(1));
        assertThat(answer(jobs.releases().start(FIRST, JOB)).succeeded()).isTrue();
        assertThat(jobs.master().running()).isEmpty();
    }

    @Test
    void theNextReleaseWaitsUntilTheLastRunHasStopped() {
        answer(jobs.releases().start(FIRST, JOB));
        assertThat(answer(jobs.releases().start(SECOND, JOB)).note()).contains("waits for other runs");
        answer(jobs.releases().follow(FIRST, JOB.id(), true));
        assertThat(jobs.master().running())
                .extracting(task -> task.taskId().value())
                .containsExactly("shop.migrate_" + SECOND + ".1");
    }

    @Test
    void neverReplacesAJobThatAPersonHasCreated() {
        jobs.send(201, "POST", "/v1/jobs", "{\"id\":\"shop.migrate\",\"run\":{\"cmd\":\"mine\"}}");
        assertThatThrownBy(() -> jobs.releases().check(List.of(JOB), ChangeReview.NONE, false))
                .hasMessageContaining("no release has created");
        assertThat(answer(jobs.releases().start(FIRST, JOB)).ended()).isTrue();
        assertThat(jobs.get("/v1/jobs/shop.migrate").at("/run/cmd").asText()).isEqualTo("mine");
    }

    @ParameterizedTest
    @ValueSource(strings = {"DOCKER", "MESOS"})
    void permissionsAndPoliciesSeeAllThatWillRun(String type) {
        AppDefinition app = app(",'user':'x','secrets':{'s':{'source':'shop/db'}},'env':{'P':{'secret':'s'}},"
                + "'files':[{'path':'/a','content':'b'}],'fetch':[{'uri':'https://example.com/a'}],"
                + "'resourceLimits':{'mem':64},'constraints':[['rack','IS','a']],'container':{'type':'" + type
                + "','docker':{'image':'a','privileged':true"
                + (type.equals("MESOS") ? ",'pullConfig':{'secret':'s'}" : "") + "},"
                + "'volumes':[{'containerPath':'/h','hostPath':'/srv','mode':'RO'}]}");
        List<AppDefinition> reviewed = new ArrayList<>();
        jobs.releases()
                .check(
                        List.of(app),
                        (before, after) -> reviewed.addAll(after.allApps().values()),
                        false);
        assertThat(reviewed)
                .containsExactly(
                        app.with().labels(Map.of("SLIPWAY_RELEASE_JOB", "true")).build());
    }
}
