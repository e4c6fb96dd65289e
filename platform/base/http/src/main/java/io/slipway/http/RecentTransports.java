package io.slipway.http;

import java.net.URI;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;

/**
 * Transports to several servers. Each has threads and connections, so only the most recently used ones are kept.
 * Thread-safe.
 */
public final class RecentTransports {
    private final Function<URI, HttpTransport> network;
    private final Map<URI, HttpTransport> kept;

    /**
     * @param network creates a transport
     * @param most the maximum number of transports
     */
    public RecentTransports(Function<URI, HttpTransport> network, int most) {
        this.network = network;
        this.kept = new Recent(most);
    }

    /** The transport to a server. */
    public synchronized HttpTransport to(URI address) {
        return kept.computeIfAbsent(address, network);
    }

    private static final class Recent extends LinkedHashMap<URI, HttpTransport> {
        private static final long serialVersionUID = 1;

        private final int most;

        Recent(int most) {
            super(most, 0.75f, true);
            this.most = most;
        }

        @Override
        protected boolean removeEldestEntry(Map.Entry<URI, HttpTransport> eldest) {
            return size() > most;
        }
    }
}
