package io.slipway.vips.proxy;

import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.channels.Channel;
import java.nio.channels.SelectableChannel;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The thread of a proxy, and the channels that it serves. All else of a proxy belongs to this thread. */
final class Channels implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Channels.class);
    private static final int BUFFER_BYTES = 1 << 16;
    private static final long TICK_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** Each takes two of the files that this process may open. */
    private static final int CONNECTIONS_MAX = 10_000;

    private final Selector selector;
    private final Clock clock;
    private final Thread thread = new Thread(this::serve, "vip-proxy");
    private final Queue<Runnable> work = new ConcurrentLinkedQueue<>();
    private final ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private int connections;
    private volatile boolean closed;

    /** What is attached to a channel. It is closed when it fails. */
    interface Handler {
        void ready(SelectionKey key) throws IOException;

        /** Called twice a second. */
        default void tick(long nanos) {}

        void close();
    }

    /** A handler that clients connect to. */
    interface Port extends Handler {
        InetSocketAddress address() throws IOException;
    }

    Channels(Clock clock) throws IOException {
        this.selector = Selector.open();
        this.clock = clock;
        thread.setDaemon(true);
    }

    void start() {
        thread.start();
    }

    /** Runs something on the thread, and waits for it. */
    <T> T call(Supplier<T> action) {
        CompletableFuture<T> result = CompletableFuture.supplyAsync(action, work::add);
        selector.wakeup();
        return result.orTimeout(1, TimeUnit.MINUTES).join();
    }

    SelectionKey register(SelectableChannel channel, int interest, Handler handler) throws IOException {
        return channel.configureBlocking(false).register(selector, interest, handler);
    }

    /** Empty, and only until the handler returns. */
    ByteBuffer buffer() {
        return buffer.clear();
    }

    long nanos() {
        return clock.nanoTime();
    }

    boolean hasRoom() {
        return connections < CONNECTIONS_MAX;
    }

    void count(int more) {
        connections += more;
    }

    /** A closed channel keeps its port until the selector has noticed. */
    void releasePorts() throws IOException {
        selector.selectNow(Channels::ready);
    }

    private void serve() {
        long lastTick = nanos();
        try (selector) {
            while (!closed) {
                selector.select(Channels::ready, TimeUnit.NANOSECONDS.toMillis(TICK_NANOS));
                for (Runnable next = work.poll(); next != null; next = work.poll()) {
                    next.run();
                }
                if (nanos() - lastTick >= TICK_NANOS) {
                    lastTick = nanos();
                    tick(lastTick);
                }
            }
            handlers().forEach(Handler::close);
        } catch (IOException e) {
            LOG.error("the proxy for virtual IPs has ended", e);
        }
    }

    private List<Handler> handlers() {
        return selector.keys().stream()
                .filter(SelectionKey::isValid)
                .map(key -> (Handler) key.attachment())
                .toList();
    }

    private void tick(long nanos) {
        for (Handler handler : handlers()) {
            try {
                handler.tick(nanos);
            } catch (RuntimeException e) {
                failed(handler, e);
            }
        }
    }

    private static void ready(SelectionKey key) {
        Handler handler = (Handler) key.attachment();
        try {
            if (key.isValid()) {
                handler.ready(key);
            }
        } catch (IOException | RuntimeException e) {
            failed(handler, e);
        }
    }

    private static void failed(Handler handler, Exception cause) {
        LOG.debug("a connection to a virtual IP has failed", cause);
        handler.close();
    }

    static void close(@Nullable Channel channel) {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException e) {
            LOG.debug("cannot close {}", channel, e);
        }
    }

    @Override
    public void close() {
        closed = true;
        selector.wakeup();
        try {
            thread.join(TimeUnit.SECONDS.toMillis(10));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
