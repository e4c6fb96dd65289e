package io.slipway.universe.framework;

/**
 * Stores the state of a service.
 *
 * @param <T> the state
 */
public interface StateStore<T> {
    /** Reads the last state; an empty one at the first start. */
    T read();

    /** Replaces the state. It is durable when this returns. */
    void write(T state);
}
