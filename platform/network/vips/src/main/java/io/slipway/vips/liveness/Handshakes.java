package io.slipway.vips.liveness;

import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.StandardProtocolFamily;
import java.net.StandardSocketOptions;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import jdk.net.ExtendedSocketOptions;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Begins TCP connections, and resets each at its first answer. On Linux the reset replaces the last step of the
 * handshake, so the backend's program sees no connection: some log each one, or block clients that say nothing.
 */
record Handshakes(Clock clock) {
    private static final Logger LOG = LoggerFactory.getLogger(Handshakes.class);
    private static final long PATIENCE_NANOS = TimeUnit.MILLISECONDS.toNanos(700);

    /**
     * Asks all at once, and blocks.
     *
     * @throws UncheckedIOException if this machine has no sockets to spare
     */
    Map<Target, Answer> with(Collection<Target> targets) {
        Map<Target, Answer> answers = new HashMap<>();
        if (targets.isEmpty()) {
            return answers;
        }
        try (Selector selector = Selector.open()) {
            try {
                for (Target target : targets) {
                    advance(open(selector, target), answers);
                    selector.selectNow(key -> advance(key, answers));
                }
                long end = clock.nanoTime() + PATIENCE_NANOS;
                while (answers.size() < targets.size() && end - clock.nanoTime() > 0) {
                    selector.select(
                            key -> advance(key, answers),
                            Math.max(1, TimeUnit.NANOSECONDS.toMillis(end - clock.nanoTime())));
                }
                selector.selectNow(key -> advance(key, answers)); // this process may have stood still
            } finally {
                selector.keys().forEach(Handshakes::close);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        targets.forEach(target -> answers.putIfAbsent(target, Answer.NONE));
        return answers;
    }

    private static SelectionKey open(Selector selector, Target target) throws IOException {
        SocketChannel channel = SocketChannel.open(StandardProtocolFamily.INET);
        SelectionKey key = channel.configureBlocking(false).register(selector, SelectionKey.OP_CONNECT, target);
        channel.setOption(StandardSocketOptions.SO_LINGER, 0);
        if (channel.supportedOptions().contains(ExtendedSocketOptions.TCP_QUICKACK)) {
            channel.setOption(ExtendedSocketOptions.TCP_QUICKACK, false);
        }
        return key;
    }

    private static void advance(SelectionKey key, Map<Target, Answer> answers) {
        Target target = (Target) key.attachment();
        SocketChannel channel = (SocketChannel) key.channel();
        try {
            boolean connected = channel.isConnectionPending()
                    ? channel.finishConnect()
                    : channel.connect(new InetSocketAddress(target.ip(), target.port()));
            if (!connected) {
                return;
            }
            answers.put(target, Answer.ACCEPTED);
        } catch (ConnectException e) {
            answers.put(target, Answer.REFUSED);
        } catch (IOException e) {
            answers.put(target, Answer.NONE);
        }
        close(key);
    }

    private static void close(SelectionKey key) {
        try {
            key.channel().close();
        } catch (IOException e) {
            LOG.debug("cannot close the connection to {}", key.attachment(), e);
        }
    }
}
