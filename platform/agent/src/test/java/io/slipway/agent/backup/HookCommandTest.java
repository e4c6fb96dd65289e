package io.slipway.agent.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Commands;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

class HookCommandTest {
    @ParameterizedTest
    @EnumSource
    void failsIfTheFirstCommandOfAPipeFails(VolumeUser.Hook hook) {
        assertThat(run(hook, "(exit 7) | cat", Map.of()).exitCode()).isEqualTo(7);
        assertThat(run(hook, "echo 'a  $0' | cat", Map.of()).orFail()).isEqualTo("a  $0\n");
    }

    @Test
    void withoutBashADumpStillFailsAndALoadStillRuns(@TempDir Path empty) {
        Map<String, String> noPrograms = Map.of("PATH", empty.toString());

        assertThat(run(VolumeUser.Hook.BEFORE, "false | true", noPrograms).exitCode())
                .isNotZero();
        assertThat(run(VolumeUser.Hook.BEFORE, "false || echo a", noPrograms).orFail())
                .isEqualTo("a\n");
        assertThat(run(VolumeUser.Hook.RESTORE, "true | echo a", noPrograms).orFail())
                .isEqualTo("a\n");
    }

    private static Commands.Outcome run(VolumeUser.Hook hook, String command, Map<String, String> variables) {
        return Commands.attempt(HookCommand.of(hook, command), "", variables);
    }
}
