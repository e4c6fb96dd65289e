package io.slipway.pipeline.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs steps with questions. Their scripts run in a real shell, with a model of the command. */
class ApprovalTest {
    /** A release has the name of its file. NAME.state has the number of manual steps that are left, or "aborted". */
    private static final String COMMAND = """
    slipway() {
      name=${3%.json}
      case "$1 $2" in
        'deploy -f')
          echo "$*" | tr , '\\n' | grep -c manual > $name.state || return 0
          printf '{\\n  "outcome": "held",\\n  "release": "%s"\\n}\\n' $name
          return 5 ;;
        'apply '*)
          [ $2 != blocked ] || return 5
          for name in cart billing; do
            [ ! -e $name.state ] || continue
            echo 1 > $name.state
            printf '{"outcome": "held", "release": "%s"}\\n' $name
            return 5
          done
          touch pruned ;;
        'release promote') left=$(cat $name.state); [ $left = aborted ] || echo $((left - 1)) > $name.state ;;
        'release abort') echo aborted > $name.state ;;
        'release wait') case $(cat $name.state) in 0) ;; aborted) return 4 ;; *) return 5 ;; esac ;;
      esac
    }
    """;

    private static final String CART =
            "slipwayDeploy file: 'cart.json', steps: ['10:manual', '50:manual'], approve: 'Go?', agent: 'linux'";

    @TempDir
    Path workspace;

    private final Build build = new Build(Map.of(), Map.of(), this::shell);

    private Build.Result shell(String script) {
        try {
            Process sh = new ProcessBuilder("sh", "-ec", COMMAND + script)
                    .directory(workspace.toFile())
                    .start();
            String out = new String(sh.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return new Build.Result(sh.waitFor(), out);
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    private String state(String release) {
        return shell("cat " + release + ".state").out().strip();
    }

    private String run(String pipeline) throws IOException {
        try {
            Library.script(Files.writeString(workspace.resolve("Jenkinsfile"), pipeline), build)
                    .run();
            return "SUCCESS";
        } catch (BuildFailure e) {
            return e.getMessage();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void parallelCallsInOneWorkspaceActOnlyOnTheirOwnRelease(boolean billingApproved) throws IOException {
        CompletableFuture<Boolean> cartAsks = new CompletableFuture<Boolean>().orTimeout(2, TimeUnit.MINUTES);
        CompletableFuture<Boolean> billingAsks = new CompletableFuture<Boolean>().orTimeout(2, TimeUnit.MINUTES);
        CompletableFuture<Boolean> cartEnded = new CompletableFuture<Boolean>().orTimeout(2, TimeUnit.MINUTES);
        build.environment().putAll(Map.of("cartAsks", cartAsks, "cartEnded", cartEnded));
        build.person = (id, message) -> {
            if (id.contains("cart")) {
                cartAsks.complete(true);
                return billingAsks.join();
            }
            billingAsks.complete(true);
            cartEnded.join();
            assertThat(List.of(state("cart"), state("billing"))).containsExactly("0", "1");
            return billingApproved;
        };

        String result = run("""
    node('linux') {
        parallel cart: {
            %s
            env.cartEnded.complete(true)
        }, billing: {
            env.cartAsks.join()
            slipwayDeploy file: 'billing.json', steps: ['10:manual'], approve: 'Go?'
        }
    }
    """.formatted(CART));

        assertThat(result).isEqualTo(billingApproved ? "SUCCESS" : "rejected");
        assertThat(state("cart")).isEqualTo("0");
        assertThat(state("billing")).isEqualTo(billingApproved ? "0" : "aborted");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void questionOutsideANodeHoldsNoAgent(boolean approved) throws IOException {
        List<Integer> held = new ArrayList<>();
        build.person = (id, message) -> held.add(build.occupied.size()) && approved;
        assertThat(run(CART + ", stash: 'files'")).isEqualTo(approved ? "SUCCESS" : "rejected");
        assertThat(held).containsOnly(0);
        assertThat(build.log()).startsWith("unstash files");
        assertThat(state("cart")).isEqualTo(approved ? "0" : "aborted");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void abortsFromAnotherNodeWhenItsAgentIsLost(boolean approved) throws IOException {
        build.person = (id, message) -> build.lost.add("linux-1") && approved;
        assertThat(run("node('linux') { " + CART + " }")).contains(approved ? "FilePath is missing" : "rejected");
        assertThat(state("cart")).isEqualTo("aborted");
    }

    @Test
    void saysHowToEndTheReleaseWhenNoNodeWorks() throws IOException {
        build.person = (id, message) -> !build.lost.addAll(List.of("linux-1", "linux-2"));
        assertThat(run("node('linux') { " + CART + " }")).isEqualTo("rejected");
        assertThat(build.log()).last().asString().contains("still gets requests", "slipway release abort cart");
    }

    @Test
    void oneYesCanSkipAllFurtherSteps() throws IOException {
        assertThat(run(CART + ", askOnce: true")).isEqualTo("SUCCESS");
        assertThat(build.log()).contains("slipway release promote cart --full");
    }

    @Test
    void failsWhenItsReleaseWasAbortedDuringTheQuestion() throws IOException {
        build.person = (id, message) -> shell("slipway release abort cart").status() == 0;
        assertThat(run(CART)).contains("exit code 4");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void aFolderGoesOnAfterEachApprovedRelease(boolean billingApproved) throws IOException {
        build.person = (id, message) -> build.occupied.isEmpty() && (id.contains("cart") || billingApproved);

        assertThat(run("slipwayApply folder: 'deploy', strategy: 'canary', approve: 'Go?'"))
                .isEqualTo(billingApproved ? "SUCCESS" : "rejected");

        assertThat(List.of(state("cart"), state("billing"))).containsExactly("0", billingApproved ? "0" : "aborted");
        assertThat(Files.exists(workspace.resolve("pruned"))).isEqualTo(billingApproved);
    }

    @Test
    void aFolderStopsAtAReleaseThatWasAbortedOrIsNotItsOwn() throws IOException {
        build.person = (id, message) -> shell("slipway release abort cart").status() == 0;
        assertThat(run("slipwayApply folder: 'blocked', approve: 'Go?'")).contains("an earlier release waits");
        assertThat(build.log()).doesNotContain("input Go?");
        assertThat(run("slipwayApply folder: 'deploy', approve: 'Go?'")).contains("exit code 4");
        assertThat(workspace.resolve("billing.state")).doesNotExist();
    }

    @Test
    void runsTheCanariesOfTheDocs() throws IOException {
        for (String line : Files.readAllLines(Checkout.path("docs/ci/deploy.md"))) {
            if (line.startsWith("slipwayDeploy ")) {
                assertThat(run(line)).isEqualTo("SUCCESS");
            }
        }
        String deploy = "slipway deploy -f app.json --strategy canary --steps ";
        assertThat(build.log())
                .containsSubsequence(
                        "checkout scm",
                        deploy + "10:2m,50:5m --check error-rate --check latency",
                        deploy + "25:manual --until-hold --json && echo 0 || echo $?",
                        "input Give it all requests?",
                        "slipway release promote app",
                        "slipway release wait app --until-hold");
    }

    @Test
    void leavesItsResultAndAsksWithTheWantedId() throws IOException {
        List<String> ids = new ArrayList<>();
        build.person = (id, message) -> ids.add(id);

        assertThat(run(CART + "\n" + CART + ", inputId: ''\n" + CART + ", inputId: 'Prod'"))
                .isEqualTo("SUCCESS");
        assertThat(ids).containsExactly("Release-cart-1", "Release-cart-2", "Go?", "Go?", "Prod", "Prod");
        assertThat(build.files.get(".slipway-release.json"))
                .isEqualToIgnoringWhitespace("{\"outcome\":\"held\",\"release\":\"cart\"}");
    }
}
