package io.slipway.agent.container.process;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.Exec;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.NullSource;
import org.junit.jupiter.params.provider.ValueSource;

class ProcessExecTest {
    @TempDir
    Path work;

    @ParameterizedTest
    @NullSource
    @ValueSource(strings = "root")
    void anAgentThatIsNotRootRefusesAnotherUserEvenIfTheTaskNamesIt(String userOfTask) throws Exception {
        ContainerFixture fixture = new ContainerFixture(work, false, 1024);
        try {
            ProcessRuntime runtime = new ProcessRuntime(
                    fixture.loop,
                    fixture.blocking,
                    new ProcessTable(),
                    Supervisor.install(work.resolve("bin")),
                    new TaskUsers(1000),
                    new AtomicBoolean());
            ContainerSpec spec = fixture.spec(List.of("true"), Map.of(), userOfTask, 0);
            Exec asRoot = new Exec(List.of("id"), "root", null, (bytes, sizes) -> {}, (error, bytes) -> {});

            assertThatThrownBy(() -> new ProcessExec(runtime, spec).run(asRoot))
                    .isInstanceOf(IOException.class)
                    .hasMessageContaining("only an agent that runs as root");
        } finally {
            fixture.close();
        }
    }
}
