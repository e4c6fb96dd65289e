package io.slipway.cli.forward;

import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.client.TaskCommand;
import io.slipway.deploy.watch.Poller;
import io.slipway.runtime.codes.ErrorCode;
import io.slipway.runtime.loop.Daemons;
import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.time.Duration;
import java.util.Arrays;
import java.util.function.BooleanSupplier;

/**
 * Joins a local connection to one with a task. It outlasts a change of the leader, because the agent holds
 * the latter.
 */
record ForwardedConnection(Context context, Socket local, TaskCommand remote) {
    private static final int PIECE_BYTES = 1 << 18;
    private static final Duration PAUSE = Duration.ofMillis(20);

    /** Shorter than an agent keeps a session. */
    private static final Duration OUTAGE = Duration.ofSeconds(45);

    /** Blocks until the task has closed the connection, or the local program has gone. */
    void run() throws IOException {
        local.setTcpNoDelay(true);
        OutputStream out = local.getOutputStream();
        Daemons.start("forward-input", this::feed);
        try {
            while (true) {
                try {
                    remote.await((error, bytes) -> out.write(bytes));
                    return;
                } catch (ClientException e) {
                    if (!isOutage(e)) {
                        throw e;
                    }
                    patiently(remote::isOpen);
                }
            }
        } finally {
            close();
        }
    }

    private void feed() {
        byte[] buffer = new byte[PIECE_BYTES];
        try {
            for (int got = 0; got >= 0; ) {
                got = local.getInputStream().read(buffer);
                byte[] piece = Arrays.copyOf(buffer, Math.max(0, got));
                while (!patiently(() -> remote.offer(piece))) {
                    context.pause().pause(PAUSE);
                }
            }
        } catch (ClientException e) {
            if (e.status() != 404) { // else the task has closed, and its last bytes may still have to be read
                close();
            }
        } catch (IOException e) {
            close();
        }
    }

    private boolean patiently(BooleanSupplier call) {
        return context.retry(Poller.INTERVAL, OUTAGE).call(call::getAsBoolean, ForwardedConnection::isOutage);
    }

    private static boolean isOutage(Exception failure) {
        return failure instanceof ClientException e
                && (e.code() == ClientException.Code.UNREACHABLE
                        || e.code() == ClientException.Code.TIMED_OUT
                        || e.status() >= 502
                        || e.is(ErrorCode.AGENT_UNKNOWN)); // a new leader waits for its agents
    }

    void close() {
        try {
            remote.stop();
        } catch (ClientException e) {
            return; // it has ended, or its agent ends it after a minute
        }
    }
}
