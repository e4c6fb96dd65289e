package io.slipway.replication;

import java.util.function.Supplier;

/**
 * The state of a component and its rules. Pure: uses no clock, randomness, IO or threads. Only {@link #apply} changes
 * the state, live and during recovery.
 *
 * @param <R> its records
 */
public interface Core<R> {
    /** Changes the state. Must support every record that was ever written. */
    void apply(R record);

    /** Encodes a record in a format that later versions can read. The first byte must not be 0. */
    byte[] encode(R record);

    /** Decodes a record written by {@link #encode}. */
    R decode(byte[] bytes);

    /** Encodes the whole durable state. The first byte must not be 0. */
    byte[] snapshot();

    /**
     * Captures the present state for {@link #snapshot}. The supplier is called later on any thread, while the core
     * continues. Cores with a large state should capture immutable data here and encode it in the supplier.
     */
    default Supplier<byte[]> frozen() {
        byte[] bytes = snapshot();
        return () -> bytes;
    }

    /** Replaces the whole state; no bytes mean the empty state. */
    void restore(byte[] snapshot);
}
