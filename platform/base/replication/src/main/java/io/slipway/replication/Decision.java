package io.slipway.replication;

import java.util.List;

/**
 * The result of a command: records, effects and a reply.
 *
 * @param records applied immediately, in order, and written to the log
 * @param effects executed in order once the records are durable
 * @param reply sent once the records are durable
 */
public record Decision<R, E, T>(List<R> records, List<E> effects, T reply) {
    /** Copies the lists. */
    public Decision {
        records = List.copyOf(records);
        effects = List.copyOf(effects);
    }

    /** A reply without records and effects. */
    public static <R, E, T> Decision<R, E, T> reply(T reply) {
        return new Decision<>(List.of(), List.of(), reply);
    }
}
