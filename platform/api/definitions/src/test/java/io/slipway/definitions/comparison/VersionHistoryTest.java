package io.slipway.definitions.comparison;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class VersionHistoryTest {
    /** @param commands of the versions, newest first; a version's name is its position from the end */
    private static VersionHistory line(String... commands) {
        int[] place = {commands.length};
        return new VersionHistory(Arrays.stream(commands)
                .map(command -> Json.object()
                        .with("version", "v" + place[0]--)
                        .with("cmd", command)
                        .with("instances", place[0]))
                .toList());
    }

    private static String target(String... commands) {
        return line(commands)
                .rollbackTarget()
                .map(json -> json.get("version").text(""))
                .orElse("none");
    }

    @Test
    void rollsBackToThePreviousVersion() {
        assertThat(target("c", "b", "a")).isEqualTo("v2");
    }

    @Test
    void rollbackIgnoresScaling() {
        assertThat(target("c", "c", "b")).isEqualTo("v1");
    }

    @Test
    void secondRollbackGoesOneVersionFurther() {
        assertThat(target("b", "c", "b", "a")).isEqualTo("v1");
    }

    @Test
    void rollbackSkipsTheAbandonedVersion() {
        assertThat(target("a", "b", "a")).isEqualTo("none");
    }

    private static Json built(String version, String configured, String commit, String digest) {
        return Json.object()
                .with("version", version)
                .with("versionInfo", Json.object().with("lastConfigChangeAt", configured))
                .with(
                        "labels",
                        Json.object()
                                .with("SLIPWAY_GIT_COMMIT", commit)
                                .with("SLIPWAY_RELEASE_IMAGES", "api@sha256:" + digest));
    }

    @Test
    void aRollbackSkipsIdleBuildsButNotAMovedTag() {
        VersionHistory history = new VersionHistory(
                List.of(built("3", "2", "b", "22"), built("2", "2", "a", "22"), built("1", "1", "a", "11")));
        assertThat(history.rollbackTarget()).contains(history.versions().get(2));
        assertThat(history.changes(1)).containsExactly("image api is now sha256:22");
    }

    @Test
    void aManualChangeHasNoCommit() {
        VersionHistory history =
                new VersionHistory(List.of(built("2", "2", "a", "11").with("mem", 80), built("1", "1", "a", "11")));
        assertThat(history.build(0, Set.of()).commit()).isEmpty();
        assertThat(history.build(0, Set.of("2")).commit()).contains("a");
        assertThat(history.build(1, Set.of()).commit()).contains("a");
    }
}
