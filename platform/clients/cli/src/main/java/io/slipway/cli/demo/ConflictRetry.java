package io.slipway.cli.demo;

import io.slipway.cli.connection.Context;
import io.slipway.client.ClientException;
import io.slipway.deploy.watch.Poller;
import java.time.Duration;

/**
 * Retries a change while another deployment locks the app: an app that was just deleted keeps its id until its tasks
 * have stopped.
 */
record ConflictRetry(Context context, Duration limit) {
    /** @param what the id of the changed app */
    void run(String what, Runnable change) {
        String[] conflict = {""};
        new Poller(context)
                .until(
                        "the change of " + what,
                        limit,
                        () -> {
                            try {
                                change.run();
                                return Poller.Status.done("");
                            } catch (ClientException e) {
                                if (e.status() != 409) {
                                    throw e;
                                }
                                conflict[0] = String.valueOf(e.getMessage());
                                return Poller.Status.pending(what + ": waiting for another deployment");
                            }
                        },
                        () -> "The cluster responded: " + conflict[0]
                                + "\n'slipway deployment list' shows the running deployments.");
    }
}
