package io.slipway.deploy.watch;

import io.slipway.client.ClientException;
import io.slipway.client.Release;
import io.slipway.client.SlipwayClient;
import io.slipway.deploy.Caller;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Polls a release. A change of the leader or a network outage does not end the wait. Not thread-safe. */
public final class ReleaseWaiter {
    private final Caller caller;
    private final SlipwayClient client;
    private final Consumer<String> log;
    private boolean responds = true;

    /** @param log is told when an outage begins and ends */
    public ReleaseWaiter(Caller caller, SlipwayClient client, Consumer<String> log) {
        this.caller = caller;
        this.client = client;
        this.log = log;
    }

    /**
     * Returns the release when it is done; empty if the wait was given up or interrupted.
     *
     * @param isDone sees each state, and may send requests of its own
     * @param givesUp gets each other state, or nothing if no master has answered
     */
    public Optional<Release> await(String id, Predicate<Release> isDone, Predicate<Optional<Release>> givesUp) {
        while (true) {
            Optional<Release> now;
            try {
                now = Optional.of(client.releases().get(id));
                tell(true, "the cluster responds again");
                if (isDone.test(now.get())) {
                    return now;
                }
            } catch (ClientException e) {
                if (e.code() == ClientException.Code.REFUSED && e.status() < 500) {
                    throw e;
                }
                tell(false, "the cluster does not respond, but the release continues there: " + e.getMessage());
                now = Optional.empty();
            }
            if (givesUp.test(now) || Thread.currentThread().isInterrupted()) {
                return Optional.empty();
            }
            caller.pause().pause(Poller.INTERVAL);
        }
    }

    private void tell(boolean answered, String change) {
        if (responds != answered) {
            responds = answered;
            log.accept(change);
        }
    }
}
