package io.slipway.agent.check;

import io.slipway.mesosapi.HealthCheck;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Runs one probe after the other, with an interval between them. Owner: the loop it is given. */
final class Probing {
    /** Added to the time-out: the prober may also have to resolve the host, and should report the cause itself. */
    private static final Duration EXTRA_TIME = Duration.ofSeconds(1);

    /**
     * A command that has started is ended by its container's own timer. One that has not says nothing about the task.
     */
    private static final Duration START_TIME = Duration.ofSeconds(30);

    private final Plan plan;
    private final Prober prober;
    private final EventLoop loop;
    private final Consumer<Prober.Answer> listener;
    private EventLoop.@Nullable Timer timer;
    private boolean stopped;
    private long attempt;
    private long pausesBefore;

    /** @param interval from the end of one probe to the next */
    record Plan(HealthCheck.Probe probe, Duration interval, Duration timeout) {}

    /** @param listener gets each answer, on the loop */
    Probing(Plan plan, Prober prober, EventLoop loop, Consumer<Prober.Answer> listener) {
        this.plan = plan;
        this.prober = prober;
        this.loop = loop;
        this.listener = listener;
    }

    void start(Duration delay) {
        timer = loop.schedule(delay, this::attempt);
    }

    /** The result of a running probe is ignored. */
    void stop() {
        stopped = true;
        if (timer != null) {
            timer.cancel();
        }
    }

    private void attempt() {
        if (stopped) {
            return;
        }
        pausesBefore = prober.pauses();
        if (pausesBefore % 2 == 1) {
            timer = loop.schedule(plan.interval(), this::attempt);
            return;
        }
        long mine = ++attempt;
        CompletableFuture<Prober.Answer> answer = prober.probe(plan.probe(), plan.timeout());
        boolean command = plan.probe() instanceof HealthCheck.Command;
        timer = loop.schedule(plan.timeout().plus(command ? START_TIME : EXTRA_TIME), () -> {
            take(
                    mine,
                    command
                            ? new Prober.Answer(Prober.Answer.Kind.NONE, "the command could not be started")
                            : Prober.Answer.failure(
                                    "no answer within " + plan.timeout().toMillis() + " ms"));
            answer.cancel(false);
        });
        answer.thenAccept(got -> loop.execute(() -> take(mine, got)));
    }

    private void take(long mine, Prober.Answer answer) {
        if (stopped || mine != attempt) {
            return;
        }
        attempt++; // a late answer to this probe is ignored
        if (timer != null) {
            timer.cancel();
        }
        if (prober.pauses() == pausesBefore) { // a paused task cannot answer
            listener.accept(answer);
        }
        if (!stopped) {
            timer = loop.schedule(plan.interval(), this::attempt);
        }
    }
}
