package io.slipway.node.master;

import io.slipway.frontdoor.PrefixRouter;
import io.slipway.http.HttpHandler;
import io.slipway.http.paths.Started;
import io.slipway.runtime.health.UnitHealth;
import io.slipway.runtime.lifecycle.Closers;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;

/** The handlers, health units and closers that the components have returned. Thread-safe once they are started. */
final class RunningComponents implements AutoCloseable {
    private final PrefixRouter router = new PrefixRouter();
    private final List<Supplier<UnitHealth>> units = new ArrayList<>();
    private final Closers closers = new Closers();

    void start(List<Wiring> all, Wiring.Context context) {
        for (Wiring wiring : all) {
            Started started = wiring.start().apply(context);
            wiring.component().prefixes().forEach(prefix -> router.add(prefix, started.handler(), wiring.fullPath()));
            started.health().ifPresent(units::add);
            closers.onClose(wiring.component().name(), started.close());
        }
    }

    /** Sends each request to the component that serves its path. */
    HttpHandler router() {
        return router;
    }

    List<UnitHealth> health() {
        return units.stream().map(Supplier::get).toList();
    }

    /** Stops the last one first. */
    @Override
    public void close() {
        closers.close();
    }
}
