package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Await;
import io.slipway.testing.Commands;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Releases of an app without a health check, behind the package edge with HAProxy. */
@Needs({Need.HAPROXY, Need.CURL, Need.IMAGES})
@LongTest(guards = {"scheduler", "edge"})
@SystemTest
class ReleaseHostsSystemTest {
    private static final Duration SOON = Duration.ofMinutes(4);
    private static final String WEB = """
        id: /web
        cmd: echo one >index.html; sleep 7; exec busybox httpd -f -p 127.0.0.1:$PORT0
        cpus: 0.1
        mem: 32
        portDefinitions: [{port: 0, name: http}]
        labels: {HAPROXY_GROUP: external, HAPROXY_0_VHOST: localhost, HAPROXY_0_PORT: 0}
        """;

    private static final String QUICK = WEB.replace("sleep 7", "true");

    private final int http = Ports.free();
    private final String url = "http://localhost:" + http + "/";

    @TempDir
    Path folder;

    private Slipway cluster;

    private String cli(int exitCode, String arguments) {
        Slipway.Outcome outcome = cluster.cli(SOON, arguments.split(" "));
        assertThat(outcome.exitCode()).as(outcome.out() + outcome.err()).isEqualTo(exitCode);
        return outcome.out() + outcome.err();
    }

    private String deploy(int exitCode, String file, String options) throws IOException {
        return cli(exitCode, "deploy -f " + Files.writeString(folder.resolve("web.yaml"), file) + " " + options);
    }

    private String get() {
        return Commands.attempt(List.of("curl", "-sS", "--noproxy", "*", url), "", Map.of())
                .said()
                .strip();
    }

    @Test
    void liveMeansThatTheHostAnswers() throws Exception {
        try (Slipway started = Slipway.up(folder.resolve("home"))) {
            cluster = started;
            cli(
                    0,
                    "package install edge --wait --set service.public=false --set listen.address=127.0.0.1"
                            + " --set listen.http-port=" + http + " --set listen.https-port=" + Ports.free());
            assertThat(deploy(0, WEB, "--commit aaaa111")).contains("url        " + url);
            assertThat(get()).isEqualTo("one");

            assertThat(deploy(0, WEB.replace(", name: http", ""), "--dry-run"))
                    .contains("portDefinitions changed", "RestartApplication");
            assertThat(deploy(2, WEB.replace("/web", "/preview"), "--dry-run"))
                    .contains("does not get localhost while /web has it");
            assertThat(deploy(2, WEB.replace("external", "externl"), "--dry-run"))
                    .contains("but edge serves external");
            assertThat(deploy(2, WEB.replace("/web", "/preview"), "")).contains("while /web has it");

            noRequestFailsWhileVersionsStartSlowlyOrEnd();

            assertThat(cli(0, "app history /web"))
                    .containsPattern("- +mem 32 -> 40")
                    .containsOnlyOnce("bbbb222");
            aRenamedAppOfAFolderGetsTheHost();
            aHostIsHandedOverWithoutALostRequest();
            aVersionThatAnswersWithErrorsIsNotLiveAndIsAProblem();
            theStatusPortNeedsItsPassword();
        }
    }

    /** Runs the steps while a client asks ten times a second, and returns the different answers. */
    private Set<String> underLoad(Callable<?> steps) throws Exception {
        Set<String> answers = ConcurrentHashMap.newKeySet();
        ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor();
        Future<?> client = load.scheduleWithFixedDelay(() -> answers.add(get()), 0, 100, TimeUnit.MILLISECONDS);
        try {
            steps.call();
            load.submit(() -> answers.add(get())).get(); // after the request that is open, which may hang
            assertThat(client).isNotDone();
            return Set.copyOf(answers);
        } finally {
            load.shutdown();
        }
    }

    private void aHostIsHandedOverWithoutALostRequest() throws Exception {
        Set<String> answers = underLoad(() -> {
            assertThat(deploy(0, QUICK.replace("one", "heir"), "--move-hosts"))
                    .contains("taking the hosts from /second");
            Await.until("the new app to answer", () -> get().equals("heir"));
            cli(0, "app remove /second --wait");
            return cli(0, "app list");
        });
        assertThat(answers).containsExactlyInAnyOrder("renamed", "heir");
        assertThat(cli(0, "app status /web")).contains("Route: localhost, ");
    }

    private void aVersionThatAnswersWithErrorsIsNotLiveAndIsAProblem() throws Exception {
        String failing = QUICK.replace(
                "echo one >index.html",
                "mkdir cgi-bin; cd cgi-bin; printf '%s\\n' '#!/bin/sh' 'echo HTTP/1.1 500 Failed; echo' >index.cgi; chmod +x index.cgi; cd ..");
        underLoad(() -> {
            assertThat(deploy(4, QUICK.replace("index.html", "other.html"), "")).contains("a status such as 404");
            assertThat(deploy(1, failing, "--no-auto-rollback"))
                    .contains("answers worse than before at localhost", "requests have failed");
            Await.despiteErrors(
                    "the problem",
                    SOON,
                    () -> cluster.cli(SOON, "health").out().contains("nearly all requests for localhost"));
            cli(0, "app rollback /web");
            Await.despiteErrors(
                    "its end", SOON, () -> !cluster.cli(SOON, "health").out().contains("nearly all requests"));
            return null;
        });
    }

    private void theStatusPortNeedsItsPassword() throws IOException {
        String page = "http://127.0.0.1:"
                + Slipway.JSON.readTree(cli(0, "app status /edge --json")).at("/tasks/0/ports/0") + "/status";
        String login = "slipway:" + cli(0, "secret get edge/password").strip();
        assertThat(Commands.attempt(List.of("curl", "-sS", "--noproxy", "*", page), "", Map.of())
                        .said())
                .doesNotContain("localhost");
        assertThat(Commands.attempt(List.of("curl", "-sS", "--noproxy", "*", "-u", login, page), "", Map.of())
                        .said())
                .contains("localhost");
        assertThat(cli(0, "edge list")).contains("localhost");
    }

    private void aRenamedAppOfAFolderGetsTheHost() throws IOException {
        Path files = Files.createDirectory(folder.resolve("files"));
        Files.writeString(files.resolve("folder.yaml"), "folder: {name: all}");
        Files.writeString(files.resolve("web.yaml"), QUICK.replace("/web", "/first"));
        assertThat(cli(2, "apply " + files)).contains("does not get localhost while /web has it");
        cli(0, "app remove /web --wait");
        cli(0, "apply " + files);

        Files.writeString(
                files.resolve("web.yaml"), QUICK.replace("/web", "/second").replace("one", "renamed"));
        assertThat(cli(0, "apply --prune " + files)).contains("1 created, 0 changed, 1 removed");

        Await.until("the new app's answer", () -> get().equals("renamed"));
        cli(0, "apply --dry-run " + files);
    }

    private void noRequestFailsWhileVersionsStartSlowlyOrEnd() throws Exception {
        Set<String> answers = underLoad(() -> {
            deploy(4, WEB.replace("sleep 7", "sleep 1; exit 1"), "--auto-rollback");
            deploy(0, WEB.replace("one", "two"), "--commit bbbb222");
            assertThat(get()).isEqualTo("two");
            return cli(0, "app update /web mem=40 --wait");
        });
        assertThat(answers).isNotEmpty().isSubsetOf("one", "two");
    }
}
