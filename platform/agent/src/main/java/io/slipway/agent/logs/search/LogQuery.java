package io.slipway.agent.logs.search;

import io.slipway.client.Logs;
import io.slipway.mesosapi.TaskOwner;
import java.time.Instant;
import java.util.Optional;

/**
 * What a master asks an agent for: the newest matching lines, or with a cursor those that came after an answer.
 *
 * @param stream {@code stdout}, {@code stderr}, or empty for both
 * @param until the first time that is left out
 * @param limit the most lines
 */
public record LogQuery(
        Tasks tasks,
        String stream,
        Optional<Instant> since,
        Optional<Instant> until,
        LineFilter filter,
        int limit,
        Optional<Logs.AgentCursor> cursor) {
    /** The highest limit. */
    public static final int LINES_MAX = 10_000;

    /**
     * Selects tasks.
     *
     * @param task with an owner the beginning of their ids, else a whole id; without both, the log of the agent
     * @param container of a pod; empty for all
     * @param group whether the owner is a group, with all apps, pods and jobs at its path and below
     */
    public record Tasks(Optional<TaskOwner> owner, String task, String container, boolean group) {
        /** Of one app, pod or job. */
        public Tasks(Optional<TaskOwner> owner, String task, String container) {
            this(owner, task, container, false);
        }

        /** Whether the tasks of this owner are meant. */
        public boolean cover(TaskOwner other) {
            return owner.filter(own -> own.equals(other) || (group && other.isWithin(own.path())))
                    .isPresent();
        }

        /** Whether the log of the agent itself is meant. */
        public boolean selectAgent() {
            return owner.isEmpty() && task.isEmpty();
        }

        /** All their ids begin with this. */
        public String idStart() {
            return owner.filter(any -> !group)
                    .map(one -> one.job() ? one.id() : one.path().substring(1).replace('/', '_'))
                    .orElse(task);
        }

        /** Whether a task is one of them. */
        public boolean include(String id, Optional<TaskOwner> ownerOfId) {
            return owner.isEmpty()
                    ? id.equals(task)
                    : id.startsWith(task)
                            && ownerOfId.filter(this::cover).isPresent()
                            && (container.isEmpty()
                                    || id.replaceFirst("\\.\\d+$", "").endsWith("." + container));
        }
    }

    /** @throws IllegalArgumentException with a message for users */
    public LogQuery {
        if (!stream.matches("|stdout|stderr")) {
            throw new IllegalArgumentException("stream '" + stream + "': expected stdout or stderr");
        }
        if (limit < 0 || limit > LINES_MAX) {
            throw new IllegalArgumentException("limit " + limit + ": expected 0 to " + LINES_MAX + " lines");
        }
        if (since.isPresent() && until.isPresent() && !since.get().isBefore(until.get())) {
            throw new IllegalArgumentException(
                    "since " + since.get() + ": expected a time before until, " + until.get());
        }
    }

    /** Asks for the next lines. */
    public LogQuery after(Logs.AgentCursor position, int lines) {
        return new LogQuery(tasks, stream, since, until, filter, lines, Optional.of(position));
    }
}
