package io.slipway.runtime.lifecycle;

import java.util.ArrayDeque;
import java.util.Deque;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Closes resources in reverse order. If one fails, the error is logged and the others are still closed. Owner thread
 * only.
 */
public final class Closers implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Closers.class);

    private final Deque<Runnable> closers = new ArrayDeque<>();

    /** Closes a resource. */
    @FunctionalInterface
    public interface Closer {
        /** Closes it. */
        void close() throws Exception;
    }

    /** Adds {@code opened} and returns it. */
    public <T extends AutoCloseable> T add(String name, T opened) {
        onClose(name, opened::close);
        return opened;
    }

    /** Adds an action. */
    public void onClose(String name, Closer closer) {
        closers.push(() -> {
            try {
                closer.close();
            } catch (Exception | Error e) {
                LOG.warn("cannot close {}", name, e);
            }
        });
    }

    @Override
    public void close() {
        while (!closers.isEmpty()) {
            closers.pop().run();
        }
    }
}
