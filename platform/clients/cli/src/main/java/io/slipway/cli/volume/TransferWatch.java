package io.slipway.cli.volume;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.Poller;
import io.slipway.client.ClientException;
import io.slipway.client.TaskCommand;
import io.slipway.client.Volumes;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;

/** Follows a transfer, and cancels it when the command fails or is interrupted. */
public final class TransferWatch implements AutoCloseable {
    /** A large volume takes hours; the leader ends a transfer whose nodes or client have gone. */
    private static final Duration LIMIT = Duration.ofDays(7);

    private static final int PIECE_BYTES = 1 << 20;
    private static final Duration PAUSE = Duration.ofMillis(20);

    private final Context context;
    private final Volumes.Transfer transfer;
    private final Thread onInterrupt = new Thread(this::cancel, "cancel-transfer");
    private volatile boolean ended;

    /** Begins to follow one. */
    public TransferWatch(Context context, Volumes.Transfer transfer) {
        this.context = context;
        this.transfer = transfer;
        Runtime.getRuntime().addShutdownHook(onInterrupt);
    }

    /** Waits until the archive can be read or sent. */
    TaskCommand archive() {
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
                    context.pause().pause(PAUSE);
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
            context.terminal().note("slipway: warning: " + warning + ".");
        }
    }

    private String await(String state) {
        return new Poller(context).until("the transfer", LIMIT, () -> status(state), () -> "It is cancelled.");
    }

    private Poller.Status status(String wanted) {
        Volumes.Progress now = transfer.progress();
        if (now.state().equals("failed")) {
            ended = true;
            throw new CommandException(
                    "the " + now.kind().replace("create", "creation").replace("accept", "acceptance") + " has failed: "
                            + now.message() + ".");
        }
        return now.state().equals(wanted)
                ? Poller.Status.done(now.message())
                : Poller.Status.pending(
                        now.message() + (now.bytes() == 0 ? "" : " (" + VolumeList.bytes(now.bytes()) + ")"));
    }

    private void cancel() {
        try {
            if (!ended) {
                transfer.cancel();
            }
        } catch (ClientException e) {
            context.terminal()
                    .note("slipway: no data is lost; 'slipway volume list' shows what has become of the volume.");
        }
    }

    @Override
    public void close() {
        cancel();
        ended = true;
    }
}
