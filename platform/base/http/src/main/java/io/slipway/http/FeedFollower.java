package io.slipway.http;

import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Pause;
import io.slipway.runtime.time.Retry;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A thread that asks the masters for the next page of a feed again and again, through changes of the leader. */
public final class FeedFollower implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(FeedFollower.class);
    private static final Retry IDLE = Retry.every(Duration.ofMillis(250));
    private static final Retry FAILED = Retry.doubling(Duration.ofMillis(250), Duration.ofSeconds(1));

    private final Thread thread;

    /** What a follower asks for, and does with it. Called by the follower's thread, which it may block. */
    public interface Copy {
        /** Whether there is a reason to ask now. */
        default boolean isWanted() {
            return true;
        }

        /** The pause between pages; only needed if the leader answers without waiting for a change. */
        default Duration interval() {
            return Duration.ZERO;
        }

        /** The request for the next page. */
        HttpRequest request();

        /** Uses a page; throws if it is invalid. */
        void accept(byte[] page);
    }

    /**
     * Starts the thread.
     *
     * @param masters the likely leader first; their time limits must be longer than the leader waits for a change
     */
    public FeedFollower(String name, Supplier<List<Supplier<HttpTransport>>> masters, Copy copy) {
        thread = Daemons.start(name, () -> {
            try {
                while (IDLE.await(copy::isWanted) && FAILED.await(() -> !copy.isWanted() || ask(masters.get(), copy))) {
                    Pause.sleep(copy.interval());
                }
            } catch (InterruptedException e) {
                LOG.debug("{} ends", name);
            }
        });
    }

    private static boolean ask(List<Supplier<HttpTransport>> masters, Copy copy) throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
        for (Supplier<HttpTransport> master : masters) {
            try {
                HttpResponse.Full response = master.get().send(copy.request()).get();
                if (response.status() == 200) {
                    copy.accept(response.body());
                    return true;
                }
            } catch (ExecutionException | RuntimeException e) {
                LOG.debug("a master has sent no page", e);
            }
        }
        return false;
    }

    @Override
    public void close() {
        thread.interrupt();
    }
}
