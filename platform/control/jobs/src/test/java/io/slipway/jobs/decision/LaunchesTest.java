package io.slipway.jobs.decision;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.jobs.definition.Job;
import io.slipway.jobs.definition.JobJson;
import io.slipway.jobs.definition.RunTemplate;
import io.slipway.jobs.state.Attempt;
import io.slipway.jobs.state.JobEntry;
import io.slipway.jobs.state.JobsRecord;
import io.slipway.jobs.state.JobsState;
import io.slipway.jobs.state.Run;
import io.slipway.json.Json;
import io.slipway.marathonapi.Group;
import io.slipway.marathonapi.PathId;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.Call;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.Filters;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.placement.DataAccess;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.runtime.id.Ids;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import org.junit.jupiter.api.Test;

class LaunchesTest {
    private static final Instant NOON = Instant.parse("2026-06-01T12:00:00Z");

    private static final Launches.TaskMaker TASKS = (template, id, offer, fit) -> new TaskInfo(
            template.spec().id().name(),
            id,
            offer.agentId(),
            fit.resources(),
            new CommandInfo(
                    List.of(),
                    Map.of(),
                    true,
                    template.containers().get(0).program().value(),
                    List.of(),
                    null),
            List.of(),
            null,
            null,
            null,
            template.spec().labels(),
            offer.role());

    private static Offer offer(String id, String resources) {
        return new Offer(
                new OfferId(id),
                new FrameworkId("f"),
                new AgentId("agent-" + id),
                "node-" + id,
                Resources.UNRESERVED,
                Resources.parse(resources),
                Attributes.NONE);
    }

    /** A job with a run that is ready. */
    private static JobsState with(JobsState state, Job job) {
        return state.apply(new JobsRecord.JobPut(job))
                .apply(new JobsRecord.RunPut(Run.created(job.id(), "r1", null, NOON, NOON)));
    }

    private static JobEntry job(Changes changes, String id) {
        return Objects.requireNonNull(changes.state().jobs().get(id));
    }

    @Test
    void aJobThatIsNoLongerValidDoesNotKeepOthersFromBeingLaunched() {
        String json = "{\"id\":\"good\",\"run\":{\"cmd\":\"echo hello\",\"cpus\":1,\"mem\":32}}";
        Job good = JobJson.job(Json.parse(json), null).job();
        ObjectNode run = good.run().json();
        run.putArray("artifacts").addObject().put("uri", "gopher://a/b");
        Job broken = new Job("broken", "", Map.of(), List.of(), new RunTemplate(run));
        JobsState state = with(with(JobsState.EMPTY, good), broken);
        Changes changes = new Changes(state, NOON, new Ids(new Random(1)));

        Launches.launch(
                changes,
                List.of(offer("1", "cpus:4;mem:512"), offer("2", "cpus:0.1;mem:512")),
                TASKS,
                Group.empty(PathId.ROOT, NOON),
                any -> DataAccess.FREE,
                0);

        assertThat(job(changes, "good").runs().values())
                .allMatch(one -> one.task().isPresent());
        Run.End end = Objects.requireNonNull(
                job(changes, "broken").history().failed().get(0).end());
        assertThat(end.reason())
                .startsWith("the definition of its job is not valid:")
                .contains("gopher://a/b");
        assertThat(changes.decide(true).effects().stream()
                        .filter(Effect.Send.class::isInstance)
                        .map(effect -> ((Effect.Send) effect).call().getClass().getSimpleName()))
                .containsExactly("Accept", "Decline");
        assertThat(changes.decide(true).effects())
                .contains(new Effect.Send(new Call.Decline(List.of(new OfferId("2")), Filters.DEFAULT)));
    }

    @Test
    void aRunPrefersAHostWithoutAnotherRunOfItsJob() {
        Job job = JobJson.job(Json.parse("""
                {"id":"j","run":{"cmd":"run","preferences":[{"constraint":["hostname","UNIQUE"]}]}}"""), null).job();
        Run running = Run.created("j", "r0", null, NOON, NOON)
                .with(Attempt.launched(new TaskId("j_r0.1"), new AgentId("agent-1"), "node-1", NOON));
        Changes changes = new Changes(
                with(JobsState.EMPTY, job).apply(new JobsRecord.RunPut(running)), NOON, new Ids(new Random(1)));

        Launches.launch(
                changes,
                List.of(offer("1", "cpus:8;mem:512"), offer("2", "cpus:1;mem:512")),
                TASKS,
                Group.empty(PathId.ROOT, NOON),
                any -> DataAccess.FREE,
                0);

        assertThat(job(changes, "j").runs().get("r1").task().map(Attempt::host)).contains("node-2");
    }

    @Test
    void onlyJobsWithRunsAreSearchedForRuns() {
        JobsState state = JobsState.EMPTY;
        for (String id : List.of("idle", "busy", "ended", "removed")) {
            String json = "{\"id\":\"" + id + "\",\"run\":{\"cmd\":\"true\",\"cpus\":1,\"mem\":32}}";
            Job job = JobJson.job(Json.parse(json), null).job();
            state = id.equals("idle") ? state.apply(new JobsRecord.JobPut(job)) : with(state, job);
        }
        Changes changes = new Changes(state.apply(new JobsRecord.JobRemoved("removed")), NOON, new Ids(new Random(1)));
        Run _ = Runs.end(changes, Run.created("ended", "r1", null, NOON, NOON), Run.Outcome.FAILED, "stopped");

        assertThat(changes.state().active()).containsOnlyKeys("busy");
        assertThat(Launches.ready(changes.state(), NOON)).extracting(Run::job).containsExactly("busy");
        assertThat(new JobsState(null, changes.state().jobs())).isEqualTo(changes.state());
    }
}
