package io.slipway.universe.jenkins;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.CommandInfo;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.Offer;
import io.slipway.mesosapi.OfferId;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Attributes;
import io.slipway.resources.Resources;
import io.slipway.testing.Await;
import io.slipway.universe.framework.Sharing;
import io.slipway.universe.jenkins.controller.AgentProgram;
import io.slipway.universe.jenkins.pool.PendingAgent;
import io.slipway.universe.jenkins.pool.Template;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentTasksTest {
    /** Prints its arguments and reads the credential without file descriptor 3, like an agent that restarts itself. */
    private static final String FAKE_JAVA =
            "#!/bin/sh\nfor a; do echo \"$a\"; done\ncat \"${a#@}\" 3<&-\necho \"$PATH\"\necho \"$SLIPWAY_CACHE\"\n";

    private static final String[] ARGUMENTS = {
        "-Dx=y", "-Dc=d", "-jar", "agent.jar", "-url", "http://ci/", "-name", "it's", "-secret", "@/dev/fd/3", "s3cret"
    };

    @TempDir
    Path sandbox;

    private static TaskInfo task(boolean oneShot) {
        return task(oneShot, "");
    }

    private static TaskInfo task(boolean oneShot, String image) {
        Template template = new Template(
                "linux",
                Set.of("maven"),
                new Template.Size(1, 2048, 0),
                new Template.Setup(
                        Map.of("A", "b", "DOCKER_CONFIG", "/etc/client"),
                        512,
                        List.of("https://files.example/maven-3.9.zip?x=1"),
                        "21-",
                        "-Dc=d",
                        image,
                        Map.of(),
                        false),
                0,
                1,
                Duration.ZERO,
                oneShot,
                1,
                1,
                false,
                Sharing.NONE);
        Offer offer = new Offer(
                new OfferId("o"),
                new FrameworkId("f"),
                new AgentId("m1"),
                "host",
                "jenkins",
                Resources.EMPTY,
                Attributes.NONE);
        AgentProgram program = new AgentProgram(
                "http://ci/jnlpJars/agent.jar",
                "agent.jar",
                List.of("-Dx=y"),
                List.of("-url", "http://ci/", "-name", "it's", "-secret", "@/dev/fd/3"));
        return new AgentTasks("http://door:7070", "http://pool:4000", "")
                .task(
                        new PendingAgent("slipway-linux-1", "ci", template, Instant.EPOCH),
                        offer,
                        Resources.of(1, 2048, 512),
                        program,
                        "t1",
                        3);
    }

    @Test
    void fetchesTheAgentProgramAndTheTools() {
        TaskInfo task = task(false);

        assertThat(task.command().uris())
                .extracting(CommandInfo.Uri::value, CommandInfo.Uri::outputFile, CommandInfo.Uri::cache)
                .containsExactly(
                        org.assertj.core.groups.Tuple.tuple("http://ci/jnlpJars/agent.jar", "agent.jar", true),
                        org.assertj.core.groups.Tuple.tuple(
                                "http://pool:4000/v1/agents/slipway-linux-1/credential?ticket=t1",
                                ".credential",
                                false),
                        org.assertj.core.groups.Tuple.tuple(
                                "https://files.example/maven-3.9.zip?x=1", "tools/maven-3.9.zip", true));
        assertThat(task.labels()).containsEntry(TaskInfo.JDK_LABEL, "21-");
        assertThat(task.volumes())
                .singleElement()
                .satisfies(volume -> assertThat(volume.persistenceId()).isEqualTo("linux-cache-3"));
        assertThat(task.command().environment())
                .containsEntry("A", "b")
                .containsEntry("SLIPWAY_URL", "http://door:7070");
    }

    @Test
    void oneShotAgentHasABuildGuard() {
        TaskInfo task = task(true);

        assertThat(task.command().uris()).extracting(CommandInfo.Uri::value).contains("http://pool:4000/v1/guard.jar");
        assertThat(task.command().value())
                .contains(" -javaagent:guard.jar=http://pool:4000/v1/agents/slipway-linux-1/begun ");
    }

    /** Runs the script with a fake Java that prints its input. */
    @Test
    void passesTheCredentialOnlyToTheAgentAndDeletesItsFile() throws Exception {
        program("jdk/bin/java", FAKE_JAVA);
        Files.createDirectories(sandbox.resolve("tools/maven-3.9/bin"));
        Files.createDirectories(sandbox.resolve("cache"));

        String printed = printed(start(task(false)));

        assertThat(printed.lines()).startsWith("-Xmx512m", "-XX:+UseSerialGC").containsSequence(ARGUMENTS);
        assertThat(printed).contains("tools/maven-3.9/bin:").contains(sandbox + "/cache");
        assertThat(sandbox.resolve(".credential")).doesNotExist();
    }

    @Test
    void anImageIsRunByTheClustersAgentAndBuildsDoNotSeeItsLogin() throws Exception {
        TaskInfo task = task(false, "registry.example/maven:3.9");
        program("jdk/bin/java", FAKE_JAVA);
        program(".docker/config.json", "{}");

        assertThat(task.container().image()).isEqualTo("registry.example/maven:3.9");
        assertThat(task.labels()).doesNotContainKey(TaskInfo.JDK_LABEL);
        assertThat(task.command().uris())
                .contains(new CommandInfo.Uri(
                        "/etc/client/config.json", false, false, false, ".docker/config.json", null));
        assertThat(printed(start(task)).lines()).containsSequence(ARGUMENTS);
        assertThat(sandbox.resolve(".docker/config.json")).doesNotExist();
    }

    private void program(String name, String script) throws IOException {
        Path file = sandbox.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, script);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwx------"));
    }

    private Process start(TaskInfo task) throws IOException {
        Files.writeString(sandbox.resolve(".credential"), "s3cret\n");
        ProcessBuilder builder = new ProcessBuilder(
                        "/bin/sh", "-c", String.valueOf(task.command().value()))
                .directory(sandbox.toFile())
                .redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", sandbox.resolve("jdk").toString());
        builder.environment().put("MESOS_SANDBOX", sandbox.toString());
        return builder.start();
    }

    private static String printed(Process process) throws Exception {
        String printed = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(Await.seconds(), TimeUnit.SECONDS)).isTrue();
        return printed.replaceAll("/proc/\\d+/fd/3", "/dev/fd/3");
    }
}
