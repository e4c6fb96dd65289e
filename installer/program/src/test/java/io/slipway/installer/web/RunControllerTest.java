package io.slipway.installer.web;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.cli.terminal.Terminal;
import io.slipway.client.json.Json;
import io.slipway.installer.inventory.InventoryReader;
import io.slipway.installer.inventory.Problem;
import io.slipway.installer.report.ProgressListener;
import io.slipway.installer.ssh.Prompts;
import io.slipway.runtime.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** Runs one command at a time: states, questions, cancellation and progress. */
class RunControllerTest {
    private static final Duration SOON = Duration.ofSeconds(60);

    private final BlockingQueue<Integer> ends = new LinkedBlockingQueue<>();
    private final List<List<String>> calls = new CopyOnWriteArrayList<>();
    private final CountDownLatch asked = new CountDownLatch(1);
    private final List<Optional<String>> answers = new CopyOnWriteArrayList<>();
    private final TestClock clock = new TestClock();
    private final IdleTimeout timeout = new IdleTimeout(clock, Duration.ofMinutes(30));
    private final RunProgress progress = new RunProgress(text -> {});
    private final WebPrompts prompts = new WebPrompts();
    private final RunController controller = new RunController(new TestWork(), progress, prompts, timeout, clock);

    /** A clock that the test advances. */
    private static final class TestClock implements Clock {
        private volatile long nanos;

        @Override
        public Instant now() {
            return Instant.EPOCH.plusNanos(nanos);
        }

        @Override
        public long nanoTime() {
            return nanos;
        }
    }

    /** Ends with exit codes from the test; {@code --ask-sudo-password} makes it ask first. */
    private final class TestWork implements CommandRunner {
        @Override
        public List<Problem> problems(InventoryReader.Reading reading) {
            return reading.problems();
        }

        @Override
        public int run(List<String> words, Terminal screen, Prompts prompts, ProgressListener listener) {
            calls.add(words);
            listener.phase("deploy");
            if (words.contains("--ask-sudo-password")) {
                asked.countDown();
                answers.add(prompts.secret("Password"));
            }
            try {
                int code = ends.take();
                if (code > 0) {
                    listener.refused("ended with " + code);
                }
                return code;
            } catch (InterruptedException e) {
                return 1;
            }
        }
    }

    private String state() {
        return controller.json().get("state").text("");
    }

    private void awaitEnd() throws InterruptedException {
        controller.awaitEnd(SOON);
        assertThat(controller.busy()).isFalse();
    }

    @Test
    void runsOneOperationAtATime() throws InterruptedException {
        assertThat(state()).isEqualTo("none");
        assertThat(controller.cancel()).isFalse();
        assertThat(controller.start(Operation.INSTALL, List.of("--accept-new-host-keys")))
                .isTrue();
        assertThat(state()).isEqualTo("running");
        assertThat(controller.start(Operation.PLAN, List.of())).isFalse();
        ends.add(0);
        awaitEnd();
        assertThat(state()).isEqualTo("done");
        assertThat(controller.exitCode()).isZero();
        assertThat(calls).containsExactly(List.of("install", "--accept-new-host-keys"));
    }

    @Test
    void reportsFailedRunsAndAcceptsNewOnes() throws InterruptedException {
        assertThat(controller.start(Operation.PREFLIGHT, List.of())).isTrue();
        ends.add(2);
        awaitEnd();
        assertThat(state()).isEqualTo("failed");
        assertThat(controller.exitCode()).isEqualTo(2);
        assertThat(progress.refusal()).isEqualTo("ended with 2");
        assertThat(controller.start(Operation.PREFLIGHT, List.of())).isTrue();
        assertThat(progress.refusal()).isEmpty();
        ends.add(0);
        awaitEnd();
        assertThat(state()).isEqualTo("done");
    }

    @Test
    void continuesAfterACancelledRun() throws InterruptedException {
        assertThat(controller.start(Operation.INSTALL, List.of())).isTrue();
        assertThat(controller.cancel()).isTrue();
        awaitEnd();
        assertThat(state()).isEqualTo("cancelled");
        assertThat(controller.exitCode()).isEqualTo(1);
        assertThat(controller.start(Operation.INSTALL, List.of())).isTrue();
        ends.add(0);
        awaitEnd();
        assertThat(state()).isEqualTo("done");
    }

    @Test
    void waitsForTheAnswerToAPrompt() throws InterruptedException {
        assertThat(controller.start(Operation.PREFLIGHT, List.of("--ask-sudo-password")))
                .isTrue();
        WebPrompts.Prompt question = awaitQuestion();
        assertThat(question.text()).isEqualTo("Password");
        assertThat(prompts.answer(question.id() + 1, Optional.of("other"))).isFalse();
        assertThat(prompts.answer(question.id(), Optional.of("secret"))).isTrue();
        ends.add(0);
        awaitEnd();
        assertThat(answers).containsExactly(Optional.of("secret"));
        assertThat(prompts.open()).isEmpty();
        assertThat(prompts.answer(question.id(), Optional.of("late"))).isFalse();
    }

    @Test
    void cancelsDuringAPrompt() throws InterruptedException {
        assertThat(controller.start(Operation.PREFLIGHT, List.of("--ask-sudo-password")))
                .isTrue();
        awaitQuestion();
        assertThat(controller.cancel()).isTrue();
        awaitEnd();
        assertThat(answers).containsExactly(Optional.empty());
        assertThat(state()).isEqualTo("cancelled");
    }

    private WebPrompts.Prompt awaitQuestion() throws InterruptedException {
        assertThat(asked.await(SOON.toSeconds(), TimeUnit.SECONDS)).isTrue();
        long end = System.nanoTime() + SOON.toNanos();
        while (prompts.open().isEmpty() && System.nanoTime() < end) {
            Thread.onSpinWait();
        }
        return prompts.open().orElseThrow();
    }

    @Test
    void stopsAfterTheIdleLimitAndEarlierAfterSuccess() throws InterruptedException {
        clock.nanos = Duration.ofMinutes(29).toNanos();
        assertThat(timeout.remaining()).isEqualTo(Duration.ofMinutes(1));
        timeout.touch();
        assertThat(timeout.remaining()).isEqualTo(Duration.ofMinutes(30));
        assertThat(controller.start(Operation.INSTALL, List.of())).isTrue();
        ends.add(0);
        awaitEnd();
        assertThat(timeout.remaining()).isEqualTo(Duration.ofMinutes(10));
        clock.nanos += Duration.ofMinutes(11).toNanos();
        assertThat(timeout.remaining()).isNegative();
    }

    @Test
    void reportsProgressPerHostAndOnlyNewLines() {
        progress.begin(List.of("deploy"));
        progress.planned("a", 3);
        progress.began("a", "folder /opt/slipway");
        progress.done("a");
        progress.began("a", "release");
        progress.sent("a", 5, 10);
        progress.failed("b", "down");
        progress.screen().note("first");
        progress.screen().line("second");
        progress.result("deploy", Json.object().with("url", "here"));
        Json all = progress.json(0, -1);
        assertThat(all.get("hosts").items().get(0).toString())
                .isEqualTo("{\"host\":\"a\",\"planned\":3,\"done\":1,\"step\":\"release\",\"sent\":5,\"size\":10,"
                        + "\"failure\":\"\"}");
        assertThat(all.get("hosts").items().get(1).get("failure").text("")).isEqualTo("down");
        assertThat(all.get("lines").texts()).containsExactly("first", "second");
        assertThat(all.at("results", "deploy", "url").text("")).isEqualTo("here");
        Json later = progress.json(1, all.get("version").number(-1));
        assertThat(later.get("lines").texts()).containsExactly("second");
        assertThat(later.get("results").isMissing()).isTrue();
    }
}
