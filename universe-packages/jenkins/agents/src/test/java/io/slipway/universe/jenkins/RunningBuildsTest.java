package io.slipway.universe.jenkins;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.simulation.jenkins.FakeJenkins;
import io.slipway.simulation.jenkins.FakeJenkins.Kind;
import io.slipway.testing.SlowTest;
import io.slipway.universe.jenkins.pool.PoolStatus;
import io.slipway.universe.jenkins.pool.SavedState;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Builds while controllers restart and templates change. The fake cluster records each kill of a needed agent. */
class RunningBuildsTest extends SimulatedPool {
    @BeforeEach
    void startPool() {
        setUp(1, TEMPLATES);
        cluster.machine(16, 32_768);
    }

    /** Starts a build of ten minutes and returns its node. */
    private String running(String label, Kind kind) {
        jenkins.build("long", label, ofMinutes(10), kind);
        run(ofSeconds(20));
        assertThat(jenkins.building()).isOne();
        return jenkins.nodes().iterator().next();
    }

    private void assertAllSucceed(int builds) {
        run(ofMinutes(18));
        assertThat(jenkins.lostBuilds).isEmpty();
        assertThat(jenkins.done).hasSize(builds);
        assertThat(cluster.tasks()).isEmpty();
        assertThat(jenkins.nodes()).isEmpty();
    }

    private List<String> reasons() {
        return status().controllers().get(0).queue().stream()
                .map(PoolStatus.Waiting::reason)
                .toList();
    }

    @ParameterizedTest
    @CsvSource({"once, 0, false", "once, 200, false", "once, 200, true", "linux, 0, false", "linux, 200, true"})
    @SlowTest
    void pipelineResumesOnItsAgentAfterTheControllerRestarts(String label, int loading, boolean poolRestarts) {
        String node = running(label, Kind.PIPELINE);
        jenkins.restart(ofSeconds(40), ofSeconds(loading));
        if (poolRestarts) {
            restartPool(TEMPLATES);
        }
        run(ofSeconds(70 + loading));
        assertThat(jenkins.building()).isOne();
        assertThat(cluster.tasks()).containsExactly(node);
        assertAllSucceed(1);
    }

    @Test
    void bothPipelinesResumeOnAnAgentThatIsDrained() {
        running("big", Kind.PIPELINE);
        jenkins.build("other", "big", ofMinutes(10), Kind.PIPELINE);
        cluster.drainMachine();
        run(ofSeconds(10));
        jenkins.restart(ofSeconds(40), ofSeconds(5));
        assertAllSucceed(2);
    }

    @Test
    void reopenedOneShotAgentGetsNoOtherBuild() {
        String node = running("once", Kind.PIPELINE);
        jenkins.restart(ofMinutes(11), ofSeconds(0)); // the pipeline ends as soon as it resumes
        for (int i = 0; i < 6; i++) {
            jenkins.build("next", "once", ofSeconds(30));
        }
        assertAllSucceed(7);
        assertThat(jenkins.done).extracting(FakeJenkins.Build::node).containsOnlyOnce(node);
    }

    @Test
    void pipelineSurvivesALostConnectionForAsLongAsJenkinsWaits() {
        jenkins.disconnect(running("linux", Kind.PIPELINE));
        cluster.cutOff = true;
        run(ofMinutes(4));
        cluster.cutOff = false;
        assertAllSucceed(1);
    }

    @Test
    void parentOfAMatrixBuildKeepsItsAgent() {
        running("linux", Kind.MATRIX_PARENT);
        assertAllSucceed(1);
    }

    @Test
    void buildSurvivesAPoolThatForgotItsAgents() {
        running("linux", Kind.FREESTYLE);
        store.write(new StateFormat.State(store.read().framework(), store.read().mark(), SavedState.EMPTY));
        restartPool(TEMPLATES);
        assertAllSucceed(1);
    }

    @Test
    void buildSurvivesANewNameOfItsController() {
        running("linux", Kind.FREESTYLE);
        controllers = CONTROLLERS.replace("\"ci\"", "\"renamed\"");
        restartPool(TEMPLATES);
        assertAllSucceed(1);
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "\"labels\":[\"node20\"]; node20; true",
                "\"labels\":[\"jdk17\"],\"env\":{\"A\":\"b\"}; linux; true",
                "\"labels\":[\"jdk17\"],\"weight\":7; linux; false"
            })
    @SlowTest
    void agentsOfAnEarlierTemplateFinishTheirBuildsAndTakeNoMore(String fields, String label, boolean replaced) {
        running("linux", Kind.FREESTYLE);
        jenkins.build("short", "linux", ofSeconds(1));
        run(ofSeconds(20));
        String idle = jenkins.done.get(0).node();
        restartPool(TEMPLATES.replace("\"labels\":[\"jdk17\"]", fields));
        run(ofSeconds(3));
        jenkins.build("next", label, ofSeconds(1));
        run(ofSeconds(15));
        assertThat(jenkins.done.get(1).node().equals(idle)).isEqualTo(!replaced);
        assertThat(cluster.tasks().contains(idle)).isEqualTo(!replaced);
        assertAllSucceed(3);
    }

    @ParameterizedTest
    @CsvSource({"true", "false"})
    @SlowTest
    void onlyAnAgentThatBuildsImagesIsReplacedAfterAnHourAndItsBuild(boolean images) {
        restartPool(TEMPLATES.replace("\"labels\":[\"jdk17\"]", "\"labels\":[\"jdk17\"],\"build_images\":" + images));
        jenkins.build("long", "linux", ofMinutes(65));
        run(ofMinutes(66));
        jenkins.build("next", "linux", ofSeconds(1));
        run(ofSeconds(20));
        assertThat(jenkins.done.get(1).node().equals(jenkins.done.get(0).node()))
                .isEqualTo(!images);
        assertAllSucceed(2);
    }

    @Test
    void buildThatAnIdleAgentDoesNotTakeGetsAnotherAndThenAReason() {
        jenkins.restricted.add("picky");
        jenkins.build("picky", "linux", ofSeconds(1));
        run(ofSeconds(20));
        String first = jenkins.nodes().iterator().next();
        run(ofMinutes(1));
        String next = jenkins.nodes().iterator().next();
        run(ofMinutes(5));
        assertThat(next).isNotEqualTo(first);
        assertThat(reasons().get(0)).startsWith("the controller does not give it to the idle agent " + next);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void buildWithoutALabelGetsAnAgentWhenItsReasonIsCut(boolean pipeline) {
        for (int i = 1; i <= 5; i++) {
            jenkins.offline("Build-" + i);
        }
        jenkins.foreign("mac", "mac");
        jenkins.build("any", "", ofSeconds(1), pipeline);
        run(ofSeconds(10));
        assertThat(jenkins.done).hasSize(1);
    }

    @ParameterizedTest
    @ValueSource(strings = {"once", "linux"})
    void deadAgentLosesItsNodeAndItsBuildIsListedAsBroken(String label) {
        running(label, Kind.PIPELINE);
        cluster.crashTask();
        run(ofSeconds(5));
        assertThat(jenkins.nodes()).isEmpty();
        assertThat(status().agents()).isEmpty();
        assertThat(status().broken()).flatExtracting(PoolStatus.Broken::builds).containsExactly("long #1");
    }

    @Test
    void followsAChangedToken() {
        running("linux", Kind.PIPELINE);
        jenkins.token = "11cc33dd";
        run(ofSeconds(20));
        assertThat(status().controllers().get(0).problem()).contains("401");
        secret = jenkins.token;
        jenkins.build("next", "once", ofSeconds(1));
        assertAllSucceed(2);
    }

    @Test
    void namesNodesOfOtherPoolsThatBuildsWaitFor() {
        String signpost = "slipway-signpost.gpu.7609cff5c10e";
        jenkins.foreign(signpost, "gpu");
        jenkins.disconnect(signpost);
        jenkins.build("a", "gpu", ofSeconds(1), Kind.PIPELINE);
        jenkins.build("b", "slipway-linux-76099862", ofSeconds(1), Kind.PIPELINE);
        run(ofSeconds(20));
        assertThat(String.join("\n", reasons()))
                .contains(signpost + " of another pool", "slipway-linux-76099862, which has ended");
        assertThat(cluster.tasks()).isEmpty();
    }
}
