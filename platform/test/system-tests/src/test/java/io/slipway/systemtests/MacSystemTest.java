package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import io.slipway.testing.SystemTest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** With this name of the system, Slipway takes its branches for macOS, and JDK 17 does so for starting programs. */
@SystemTest
class MacSystemTest {
    @Test
    void upStartsAndRunsJava(@TempDir Path folder) {
        try (Slipway cluster = Slipway.up(Map.of("JDK_JAVA_OPTIONS", "\"-Dos.name=OS X\""), folder.resolve("home"))) {
            cluster.send("POST", "/v2/apps", """
                    {"id": "java", "cpus": 0.1, "mem": 128, "labels": {"SLIPWAY_JDK": "17-"}, "cmd": "java -version && touch '%s/ran'; sleep 1000"}
                    """.formatted(folder));
            Await.despiteErrors("the task", Duration.ofMinutes(2), () -> Files.exists(folder.resolve("ran")));
            assertThat(cluster.output())
                    .contains("os.name=OS X", "no login: every user of this machine")
                    .doesNotContain("VFORK");
        }
    }
}
