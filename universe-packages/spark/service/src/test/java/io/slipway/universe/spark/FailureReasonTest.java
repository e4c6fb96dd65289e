package io.slipway.universe.spark;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.universe.framework.TaskReport;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

class FailureReasonTest {
    private static String reason(@Nullable Integer code, String message, String stderr) {
        return FailureReason.of(
                new TaskReport("t", TaskReport.State.ENDED, TaskReport.Cause.NONE, "agent", code, message), stderr);
    }

    @Test
    void namesTheInnermostCause() {
        assertThat(reason(1, "", """
            Exception in thread "main" java.lang.IllegalStateException: outer
            \tat a.B.c(B.java:1)
            Caused by: java.io.IOException: no space left
            \tat a.B.d(B.java:2)
            26/12/22 08:58:46 INFO ShutdownHookManager: Shutdown hook called
            """)).isEqualTo("exited with code 1: Caused by: java.io.IOException: no space left");
    }

    @Test
    void explainsAnUnreachableDriver() {
        assertThat(reason(
                        1,
                        "exited with 1",
                        "Caused by: java.io.IOException: Failed to connect to laptop/10.0.0.1:4321\n"))
                .startsWith("exited with code 1: Caused by: ")
                .contains("cannot reach laptop/10.0.0.1:4321", "set spark.driver.host");
    }

    @Test
    void namesWhyTheClusterManagerStoppedSpark() {
        assertThat(reason(1, "", """
            26/12/22 12:52:40 ERROR SlipwayBackend: The application has failed: 4 executors in a row have failed
            Exception in thread "main" java.lang.IllegalStateException: Cannot call methods on a stopped SparkContext.
            """)).isEqualTo("exited with code 1: 4 executors in a row have failed");
    }

    @Test
    void usesTheClustersMessageWithoutOutput() {
        assertThat(reason(137, "Memory limit exceeded: 1408 MB", ""))
                .isEqualTo("exited with code 137: Memory limit exceeded: 1408 MB");
        assertThat(reason(null, "cannot fetch", "[slipway 2026-12-22T09:13:13Z] cannot fetch\n"))
                .isEqualTo("cannot fetch");
        assertThat(reason(null, "", "")).isEqualTo("was lost with its agent");
    }
}
