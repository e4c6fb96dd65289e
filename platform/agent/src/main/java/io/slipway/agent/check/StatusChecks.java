package io.slipway.agent.check;

import io.slipway.mesosapi.CheckInfo;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.ReadinessInfo;
import io.slipway.mesosapi.TaskOptions;
import io.slipway.runtime.loop.EventLoop;
import java.time.Duration;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** The check and the readiness check of one task. Their results are only reported. Owner: the loop it is given. */
public final class StatusChecks {
    private final Listener listener;
    private final @Nullable CheckInfo check;
    private final @Nullable Probing checking;
    private final @Nullable Probing asking;
    private CheckResults results;

    /** Called on the loop. */
    public interface Listener {
        /** @param words the change, for people */
        void changed(CheckResults results, String words);
    }

    /** @param before the results that were reported last */
    public StatusChecks(TaskOptions options, CheckResults before, Prober prober, EventLoop loop, Listener listener) {
        this.listener = listener;
        this.results = before;
        this.check = options.check();
        CheckInfo given = options.check();
        this.checking = given == null
                ? null
                : new Probing(
                        new Probing.Plan(given.probe(), given.interval(), given.timeout()),
                        prober,
                        loop,
                        answer -> checked(given, answer));
        ReadinessInfo readiness = options.readiness();
        this.asking = readiness == null || before.isReady()
                ? null
                : new Probing(
                        new Probing.Plan(readiness.probe(), readiness.interval(), readiness.timeout()),
                        prober,
                        loop,
                        answer -> asked(readiness, answer));
    }

    /** Starts them, without a delay if the task was {@code recovered} after a restart of the agent. */
    public void start(boolean recovered) {
        if (checking != null && check != null) {
            checking.start(recovered ? Duration.ZERO : check.delay());
        }
        if (asking != null) {
            asking.start(Duration.ZERO);
        }
    }

    /** Stops them; results of running probes are ignored. */
    public void stop() {
        if (checking != null) {
            checking.stop();
        }
        if (asking != null) {
            asking.stop();
        }
    }

    private void checked(CheckInfo given, Prober.Answer answer) {
        CheckResults.Kind kind = CheckResults.Kind.of(given.probe());
        Integer code = kind == CheckResults.Kind.TCP && answer.kind() != Prober.Answer.Kind.NONE
                ? Integer.valueOf(answer.kind() == Prober.Answer.Kind.SUCCESS ? 1 : 0)
                : answer.code();
        change(new CheckResults(new CheckResults.Check(kind, code), results.readiness()), "check: " + found(answer));
    }

    private void asked(ReadinessInfo readiness, Prober.Answer answer) {
        Integer status = answer.code();
        boolean ready = status != null && readiness.statuses().contains(status);
        String words = status == null || ready
                ? found(answer)
                : found(answer) + ", expected "
                        + readiness.statuses().stream()
                                .sorted()
                                .map(String::valueOf)
                                .collect(Collectors.joining(" or "));
        if (ready && asking != null) {
            asking.stop();
        }
        CheckResults.Response response = readiness.keepsResponse() ? answer.response() : null;
        change(
                new CheckResults(results.check(), new CheckResults.Readiness(ready, words, response)),
                ready ? "the task is ready" : "not ready: " + words);
    }

    /** Without what a health check would have expected. */
    private static String found(Prober.Answer answer) {
        return answer.words().replace(Prober.Answer.EXPECTED_STATUS, "");
    }

    private void change(CheckResults now, String words) {
        if (!now.equals(results)) {
            results = now;
            listener.changed(now, words);
        }
    }
}
