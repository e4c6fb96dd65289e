package io.slipway.universe.discovery.shutdown;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeScriptTest {
    @TempDir
    Path folder;

    /** Runs a shell command as a node that prints "up" when it has started. */
    private Process start(int seconds, String command) throws IOException {
        NodeScript.write(folder);
        return new ProcessBuilder("sh", "node.sh", Integer.toString(seconds), "sh", "-c", command)
                .directory(folder.toFile())
                .redirectError(folder.resolve("errors").toFile())
                .start();
    }

    private static void awaitUp(Process process) throws IOException {
        assertThat(process.inputReader().readLine()).isEqualTo("up");
    }

    @Test
    void exitsWithTheNodesExitCode() throws Exception {
        assertThat(start(5, "exit 3").waitFor()).isEqualTo(3);

        Process node = start(5, "trap 'exit 143' TERM; echo up; while :; do sleep 0.1; done");
        awaitUp(node);
        node.destroy();
        assertThat(node.waitFor()).isEqualTo(143);
    }

    @Test
    void killsANodeThatHangsAfterSigterm() throws Exception {
        Process node = start(1, "trap '' TERM; echo up; while :; do sleep 0.1; done");
        awaitUp(node);
        node.destroy();
        assertThat(node.waitFor()).isEqualTo(137);
        assertThat(folder.resolve("errors")).content().contains("did not end within 1 s");
    }

    @Test
    void doesNotKillANodeThatWritesHeartbeats() throws Exception {
        String command = "trap 'for i in 1 2 3 4 5 6 7 8; do echo $i >leaving; sleep 0.5; done; exit 143' TERM;"
                + " echo up; while :; do sleep 0.1; done";
        Process node = start(2, command);
        awaitUp(node);
        node.destroy();
        assertThat(node.waitFor(Await.seconds(), TimeUnit.SECONDS)).isTrue();
        assertThat(node.exitValue()).isEqualTo(143);
        assertThat(Files.readString(folder.resolve("leaving"))).isEqualTo("8\n");
    }
}
