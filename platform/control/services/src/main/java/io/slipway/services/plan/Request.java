package io.slipway.services.plan;

/** What a plan needs from the scheduler or a node. Sent again while it is needed, so all requests are repeatable. */
public sealed interface Request {
    /**
     * Asks a node a question, such as {@code may-stop}.
     *
     * @param query the other nodes that the phase still stops, and the user's values: {@code pending=0,2&force=true}
     */
    record Ask(int instance, String question, String query) implements Request {}

    /**
     * Ends a task.
     *
     * @param wipe also deletes its data and gives up its agent
     */
    record Kill(String task, boolean wipe) implements Request {}

    /** Makes a node look at a step with an operation, and asks how far it is. */
    record Operate(int instance, String nodeStep) implements Request {}
}
