package io.slipway.agent.check;

import io.slipway.agent.container.Freezer;
import io.slipway.mesosapi.CheckResults;
import io.slipway.mesosapi.HealthCheck;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Probes a task once. Thread-safe; does not block. */
public interface Prober {
    /** One probe; the future never fails. */
    CompletableFuture<Answer> probe(HealthCheck.Probe probe, Duration timeout);

    /** Counts the starts and ends of the task's pauses for backups, so it is odd during one. */
    default long pauses() {
        return 0;
    }

    /** Returns the same prober for a task that this freezer pauses. */
    default Prober pausedBy(Freezer freezer) {
        return new Prober() {
            @Override
            public CompletableFuture<Answer> probe(HealthCheck.Probe probe, Duration timeout) {
                return Prober.this.probe(probe, timeout);
            }

            @Override
            public long pauses() {
                return freezer.changes();
            }
        };
    }

    /**
     * The result of a probe.
     *
     * @param kind how it counts
     * @param words the details, for people
     * @param code the exit code of a command or the status of a response; null if there was none
     * @param response null if there was none
     */
    record Answer(Kind kind, String words, @Nullable Integer code, CheckResults.@Nullable Response response) {
        static final String EXPECTED_STATUS = ", expected 200 to 399";

        /** Without a code. */
        public Answer(Kind kind, String words) {
            this(kind, words, null, null);
        }

        Answer with(int exitCode) {
            return new Answer(kind, words, exitCode, null);
        }

        Answer with(CheckResults.Response got) {
            return new Answer(kind, words, got.status(), got);
        }

        /** How an answer counts. */
        public enum Kind {
            SUCCESS,
            FAILURE,
            /** Neither: as if the task had not been probed. */
            NONE
        }

        static Answer success(String words) {
            return new Answer(Kind.SUCCESS, words);
        }

        static Answer failure(String words) {
            return new Answer(Kind.FAILURE, words);
        }
    }
}
