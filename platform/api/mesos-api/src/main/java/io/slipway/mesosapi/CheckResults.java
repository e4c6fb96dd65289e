package io.slipway.mesosapi;

import org.jspecify.annotations.Nullable;

/**
 * The latest results of a task's {@link CheckInfo} and {@link ReadinessInfo}. An agent sends them with every status
 * update of such a task. A task without results counts as ready.
 *
 * @param check null for a task without a check
 * @param readiness null for a task without a readiness check
 */
public record CheckResults(@Nullable Check check, @Nullable Readiness readiness) {
    /** For a task with neither. */
    public static final CheckResults NONE = new CheckResults(null, null);

    /** The results before the first probe. */
    public static CheckResults before(TaskOptions options) {
        CheckInfo check = options.check();
        return new CheckResults(
                check == null ? null : new Check(Kind.of(check.probe()), null),
                options.readiness() == null ? null : new Readiness(false, "it was not asked yet", null));
    }

    /** Whether there are none. */
    public boolean isEmpty() {
        return check == null && readiness == null;
    }

    /** Whether the task has passed its readiness check, or has none. */
    public boolean isReady() {
        return readiness == null || readiness.ready();
    }

    /** The kinds of checks. */
    public enum Kind {
        COMMAND,
        HTTP,
        TCP;

        /** The kind of a probe. */
        public static Kind of(HealthCheck.Probe probe) {
            return probe instanceof HealthCheck.Http ? HTTP : probe instanceof HealthCheck.Tcp ? TCP : COMMAND;
        }
    }

    /**
     * The result of a check.
     *
     * @param code the exit code, the HTTP status, or 1 if a connection was accepted and 0 if not; null without a result
     */
    public record Check(Kind kind, @Nullable Integer code) {}

    /**
     * The result of a readiness check.
     *
     * @param words what the last probe found, for people
     * @param response the last one, if it is kept
     */
    public record Readiness(
            boolean ready, String words, @Nullable Response response) {}

    /** An HTTP response, with the beginning of its body. */
    public record Response(int status, String contentType, String body) {}
}
