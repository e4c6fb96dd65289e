package io.slipway.cli.master;

import io.slipway.cli.connection.Context;
import io.slipway.client.Master;
import io.slipway.client.SlipwayClient;
import io.slipway.deploy.watch.Poller;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;

/** Waits until a master has joined or left the cluster. */
final class MemberChange {
    private static final Duration LIMIT = Duration.ofMinutes(3);

    private MemberChange() {}

    static void until(Context context, SlipwayClient client, String what, Predicate<List<Master>> done) {
        new Poller(context)
                .until(
                        what,
                        LIMIT,
                        () -> done.test(client.masters().list())
                                ? Poller.Status.done(what)
                                : Poller.Status.pending("waiting for " + what),
                        () -> "The leader's log shows why; 'slipway master list' shows the state of the masters.");
    }
}
