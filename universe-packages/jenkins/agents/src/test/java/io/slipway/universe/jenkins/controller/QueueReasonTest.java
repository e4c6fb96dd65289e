package io.slipway.universe.jenkins.controller;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Messages of Jenkins 1.6 to 2.5 and of Hudson 3.3. */
class QueueReasonTest {
    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            quoteCharacter = '%',
            value = {
                "Waiting for next available executor on ‘linux’; linux",
                "Waiting for next available executor on linux&&jdk17; linux&&jdk17",
                "There are no nodes with the label ‘gpu’; gpu",
                "All nodes of label ‘a||b’ are offline; a||b",
                "All nodes of label 'linux' are offline; linux",
                "‘slipway-linux-00010203’ is offline; slipway-linux-00010203",
                "slipway-linux-00010203 is offline; slipway-linux-00010203",
                "(pending—Waiting for next available executor on ‘linux’); linux",
                "‘Jenkins’ doesn’t have label ‘linux’; linux",
            })
    void findsTheLabel(String why, String label) {
        assertThat(QueueReason.label(why)).isEqualTo(label);
    }

    /** As Jenkins 2.568.2 has answered for a pull request that asked for an agent of other builds. */
    @Test
    void findsTheLabelOfABuildThatTheControllerKeepsFromAnAgent() {
        assertThat(QueueReason.label("Waiting for next available executor on ‘images&&!images--pr’;"
                        + " ‘slipway-signpost.images--pr.02cde335ccc2’ doesn’t have label ‘images&&!images--pr’"))
                .isEqualTo("images&&!images--pr");
    }

    @Test
    void recognisesBuildsForAnyNode() {
        assertThat(QueueReason.label("Waiting for next available executor")).isEmpty();
        assertThat(QueueReason.label(
                        "‘Built-In Node’ is reserved for jobs with matching label expression; ‘a’ is offline"))
                .isEmpty();
    }

    @Test
    void findsNoLabelInOtherReasons() {
        assertThat(QueueReason.label("In the quiet period. Expires in 4.2 sec")).isNull();
        assertThat(QueueReason.label("Build #3 is already in progress (ETA: 4 sec)"))
                .isNull();
        assertThat(QueueReason.label("Jenkins is about to shut down")).isNull();
    }

    @Test
    void recognisesQuietPeriodsThatEndWithinSeconds() {
        assertThat(QueueReason.isQuietPeriodEnding("In the quiet period. Expires in 4.2 sec"))
                .isTrue();
        assertThat(QueueReason.isQuietPeriodEnding("In the quiet period. Expires in 830 ms"))
                .isTrue();
        assertThat(QueueReason.isQuietPeriodEnding("In the quiet period. Expires in 59 sec"))
                .isFalse();
        assertThat(QueueReason.isQuietPeriodEnding("In the quiet period. Expires in 1 hr 3 min"))
                .isFalse();
    }
}
