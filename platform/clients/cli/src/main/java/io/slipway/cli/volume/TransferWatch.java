package io.slipway.cli.volume;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.connection.Poller;
import io.slipway.client.ClientException;
import io.slipway.client.TaskCommand;
import io.slipway.client.Volumes;
import java.time.Duration;

/** Follows a transfer, and cancels it when the command fails or is interrupted. */
final class TransferWatch implements AutoCloseable {
    /** A large volume takes hours; the leader ends a transfer whose nodes or client have gone. */
    private static final Duration LIMIT = Duration.ofDays(7);

    private final Context context;
    private final Volumes.Transfer transfer;
    private final Thread onInterrupt = new Thread(this::cancel, "cancel-transfer");
    private volatile boolean ended;

    TransferWatch(Context context, Volumes.Transfer transfer) {
        this.context = context;
        this.transfer = transfer;
        Runtime.getRuntime().addShutdownHook(onInterrupt);
    }

    /** Waits until the archive can be read or sent. */
    TaskCommand archive() {
        await("open");
        return transfer.archive();
    }

    /** Waits for the end, and prints its warning if it has one. */
    void finish() {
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
            throw new CommandException("the " + now.kind() + " has failed: " + now.message() + ".");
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
