package io.slipway.deploy.watch;

import io.slipway.client.ClientException;
import io.slipway.client.TaskCommand;
import io.slipway.client.Volumes;
import io.slipway.definitions.DeployException;
import io.slipway.deploy.Caller;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/** Follows a transfer, and cancels it when the command fails or is interrupted. */
public final class TransferWatch implements AutoCloseable {
    /** A large volume takes hours; the leader ends a transfer whose nodes or client have gone. */
    private static final Duration LIMIT = Duration.ofDays(7);

    private static final int PIECE_BYTES = 1 << 20;
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final Caller caller;
    private final Volumes.Transfer transfer;
    private final ShutdownAction onInterrupt;
    private volatile boolean ended;

    /** Begins to follow one. */
    public TransferWatch(Caller caller, Volumes.Transfer transfer) {
        this.caller = caller;
        this.transfer = transfer;
        onInterrupt = new ShutdownAction(this::cancel);
    }

    /** Waits until the archive can be read or sent. */
    public TaskCommand archive() {
        await("open");
        return transfer.archive();
    }

    /** Sends the archive. */
    public void upload(InputStream in) throws IOException {
        TaskCommand archive = archive();
        try {
            byte[] piece;
            do {
                piece = in.readNBytes(PIECE_BYTES);
                while (!archive.offer(piece)) {
                    caller.pause().pause(PAUSE);
                }
            } while (piece.length > 0);
        } catch (ClientException e) {
            if (e.status() != 404 && e.status() != 409) { // else the transfer has ended, and its status says why
                throw e;
            }
        }
    }

    /** Waits for the end, and prints its warning if it has one. */
    public void finish() {
        String warning = await("done");
        ended = true;
        if (!warning.isEmpty()) {
            caller.warn(warning + ".");
        }
    }

    private String await(String state) {
        return new Poller(caller).until("the transfer", LIMIT, () -> status(state), () -> "It is cancelled.");
    }

    private Poller.Status status(String wanted) {
        Volumes.Progress now = transfer.progress();
        if (now.state().equals("failed")) {
            ended = true;
            throw new DeployException(
                    "the " + now.kind().replace("create", "creation").replace("accept", "acceptance") + " has failed: "
                            + now.message() + ".");
        }
        return now.state().equals(wanted)
                ? Poller.Status.done(now.message())
                : Poller.Status.pending(
                        now.message() + (now.bytes() == 0 ? "" : " (" + DataGuard.bytes(now.bytes()) + ")"));
    }

    private void cancel() {
        try {
            if (!ended) {
                transfer.cancel();
            }
        } catch (ClientException e) {
            caller.note("slipway: no data is lost; 'slipway volume list' shows what has become of the volume.");
        }
    }

    @Override
    public void close() {
        cancel();
        ended = true;
        onInterrupt.close();
    }
}
