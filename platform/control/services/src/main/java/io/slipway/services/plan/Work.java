package io.slipway.services.plan;

/**
 * What a step does.
 *
 * @param kind restarts or replaces the node, or runs an operation on it
 * @param operation the name of the operation; empty for the other kinds
 * @param on on which nodes
 * @param unless a question to the node, such as {@code up-to-date}; if it says yes, the step has nothing to do. Empty
 *     for none
 */
public record Work(Kind kind, String operation, On on, String unless) {
    /** The kinds of work. Their names are stored. */
    public enum Kind {
        /** Stops the task; the next one uses the same data. */
        RESTART,
        /** Stops the task and deletes its data; the next one may run on another agent. */
        REPLACE,
        /** Runs an operation of the node. */
        RUN
    }

    /** The nodes of a step. Their names are stored. */
    public enum On {
        /** A step for each node; with the parameter {@code pod} only for that one. */
        EACH,
        /** One step, on the first node that serves. */
        ONE,
        /** A step for each node but the one in the parameter {@code pod}. */
        OTHERS
    }

    /** A word for people, such as {@code restart}. */
    public String text() {
        return switch (kind) {
            case RESTART -> "restart";
            case REPLACE -> "replace";
            case RUN -> operation;
        };
    }
}
