package io.slipway.http.jetty;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.concurrent.Executor;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.RetainableByteBuffer;
import org.eclipse.jetty.util.IteratingCallback;
import org.jspecify.annotations.Nullable;

/**
 * One direction of two joined connections: forwards everything from one to the other, at the speed of the receiver. The
 * end of the input is forwarded too; an error closes both.
 */
final class Tunnel extends AbstractConnection implements Connection.UpgradeTo {
    private static final int BUFFER_BYTES = 16 * 1024;

    private final EndPoint to;
    private final ByteBufferPool buffers;
    private final Pipe pipe = new Pipe();
    private Runnable whenOpen = () -> {};
    private Runnable whenClosed = () -> {};

    /** Bytes that were read before the upgrade. */
    private @Nullable ByteBuffer early;

    Tunnel(EndPoint from, EndPoint to, Executor executor, ByteBufferPool buffers) {
        super(from, executor);
        this.to = to;
        this.buffers = buffers;
    }

    /** Sets an action that runs when this direction is open, before any bytes are forwarded. */
    void whenOpen(Runnable action) {
        whenOpen = action;
    }

    /** Sets an action that runs when this direction is closed. */
    void whenClosed(Runnable action) {
        whenClosed = action;
    }

    @Override
    public void onClose(@Nullable Throwable cause) {
        super.onClose(cause);
        whenClosed.run();
    }

    @Override
    public void onUpgradeTo(@Nullable ByteBuffer buffer) {
        early = buffer;
    }

    @Override
    public void onOpen() {
        super.onOpen();
        whenOpen.run();
        pipe.iterate();
    }

    @Override
    public void onFillable() {
        pipe.iterate();
    }

    @Override
    public void onFillInterestedFailed(Throwable cause) {
        closeBoth(cause);
    }

    private void closeBoth(Throwable cause) {
        getEndPoint().close(cause);
        to.close(cause);
    }

    /** Alternates between reading and writing. */
    private final class Pipe extends IteratingCallback {
        private @Nullable RetainableByteBuffer buffer;

        @Override
        protected Action process() throws IOException {
            ByteBuffer first = early;
            if (first != null && first.hasRemaining()) {
                early = null;
                to.write(this, first);
                return Action.SCHEDULED;
            }
            RetainableByteBuffer next = buffers.acquire(BUFFER_BYTES, true);
            buffer = next;
            int filled = getEndPoint().fill(next.getByteBuffer());
            if (filled > 0) {
                to.write(this, next.getByteBuffer());
                return Action.SCHEDULED;
            }
            release();
            if (filled == 0) {
                fillInterested();
                return Action.IDLE;
            }
            to.shutdownOutput();
            return Action.SUCCEEDED;
        }

        @Override
        protected void onSuccess() {
            release();
        }

        @Override
        protected void onCompleteFailure(Throwable cause) {
            release();
            closeBoth(cause);
        }

        private void release() {
            RetainableByteBuffer used = buffer;
            buffer = null;
            if (used != null) {
                used.release();
            }
        }
    }
}
