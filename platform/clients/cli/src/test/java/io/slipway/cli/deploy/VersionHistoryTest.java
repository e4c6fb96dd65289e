package io.slipway.cli.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import java.util.Arrays;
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
}
