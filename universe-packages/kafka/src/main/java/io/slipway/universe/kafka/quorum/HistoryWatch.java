package io.slipway.universe.kafka.quorum;

import io.slipway.client.ClientException;
import io.slipway.runtime.loop.Daemons;
import io.slipway.universe.discovery.Discovery;
import io.slipway.universe.discovery.DiscoveryException;
import java.nio.file.Path;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Ends a running node when node 0 has begun a later {@link History}; its next start joins that. A request only makes
 * it look, because the port has no login. Thread-safe.
 */
public final class HistoryWatch {
    /** Where node 0 asks it to look, at the health port. */
    public static final String PATH = "/history";

    private static final int INTERVAL_SECONDS = 60;

    private final Semaphore asked = new Semaphore(0);

    /** Handles a request for {@link #PATH}. */
    public String ask(String body) {
        asked.release();
        return "{}";
    }

    /** Watches until the process ends, unless this is node 0. */
    public void start(QuorumNode node, Path data, Supplier<Discovery> discovery) {
        if (node.id() == 0) {
            return;
        }
        QuorumPeers peers = new QuorumPeers(node);
        long own = new History(data).number();
        Daemons.start("history", () -> {
            while (true) {
                try {
                    boolean unused = asked.tryAcquire(INTERVAL_SECONDS, TimeUnit.SECONDS);
                    asked.drainPermits();
                    if (discovery
                                    .get()
                                    .find(node.appId())
                                    .map(peers::historyOfFirst)
                                    .orElse(0L)
                            > own) {
                        System.err.println("node 0 was restored from a backup, so this node ends and joins it anew");
                        Runtime.getRuntime().halt(1);
                    }
                } catch (ClientException | DiscoveryException e) {
                    // The masters do not answer. Node 0 asks again.
                } catch (InterruptedException e) {
                    return;
                }
            }
        });
    }
}
