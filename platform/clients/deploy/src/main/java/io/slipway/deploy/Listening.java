package io.slipway.deploy;

import io.slipway.runtime.time.Clock;
import java.io.InputStream;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;

/** A caller whose events go to a listener. */
record Listening(
        InputStream in,
        Map<String, String> environment,
        Clock clock,
        Pause pause,
        Consumer<Event> listener,
        Supplier<Display> displays)
        implements Caller {
    @Override
    public void report(Event event) {
        listener.accept(event);
    }

    @Override
    public Display display() {
        return displays.get();
    }
}
