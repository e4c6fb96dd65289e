package io.slipway.http.paths;

import io.slipway.http.HttpHandler;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.lifecycle.Closers;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * A {@link Component} that runs.
 *
 * @param handler serves its paths
 * @param health reports its unit, on any thread and without blocking; empty if it only answers requests
 * @param close stops it
 */
public record Started(HttpHandler handler, Optional<Supplier<UnitHealth>> health, Closers.Closer close) {
    /** A component that only answers requests. */
    public static Started serving(HttpHandler handler) {
        return new Started(handler, Optional.empty(), () -> {});
    }

    /** The same with a health unit. */
    public Started withHealth(Supplier<UnitHealth> unit) {
        return new Started(handler, Optional.of(unit), close);
    }

    /** The same with something to stop. */
    public Started withClose(Closers.Closer closer) {
        return new Started(handler, health, closer);
    }
}
