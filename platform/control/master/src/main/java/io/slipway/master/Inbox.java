package io.slipway.master;

import io.slipway.runtime.loop.EventLoop;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The mailbox of the master's loop. It passes messages that arrive while the loop is busy on in batches, so that many
 * status updates are cheap. It keeps the order of messages and of other tasks that are posted here.
 *
 * <p>Thread-safe. INVARIANT: the fields are touched only under the lock of this object.
 */
final class Inbox {
    /** The maximum number of waiting messages. */
    static final int WAITING_MAX = 100_000;

    /** The maximum number of messages in a batch. */
    static final int TOGETHER_MAX = 256;

    private final EventLoop loop;
    private final Consumer<List<Message>> receiver;
    /** The batch that further messages join; null if the next message starts a new one. */
    private @Nullable List<Message> open;

    private int waiting;

    /** A message from a connection. */
    record Message(long connection, BiConsumer<MasterCore, Moment> content) {}

    /** @param receiver called on the loop */
    Inbox(EventLoop loop, Consumer<List<Message>> receiver) {
        this.loop = loop;
        this.receiver = receiver;
    }

    /** @throws RejectedExecutionException if the mailbox is full or the loop is closed */
    synchronized void post(Runnable task) {
        open = null;
        loop.execute(task);
    }

    /** @throws RejectedExecutionException if the mailbox is full or the loop is closed */
    synchronized void add(Message message) {
        if (waiting >= WAITING_MAX) {
            throw new RejectedExecutionException("master: " + WAITING_MAX + " messages are already waiting");
        }
        List<Message> present = open;
        if (present == null || present.size() == TOGETHER_MAX) {
            List<Message> begun = new ArrayList<>();
            loop.execute(() -> take(begun));
            open = begun;
            present = begun;
        }
        present.add(message);
        waiting++;
    }

    private void take(List<Message> messages) {
        synchronized (this) {
            if (messages == open) {
                open = null;
            }
            waiting -= messages.size();
        }
        receiver.accept(messages);
    }
}
