package io.slipway.agent.container.gateway;

import java.io.Closeable;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Servers that are open for as long as they are wanted. For one thread at a time. */
final class Listeners<K> {
    private final Opener<K> opener;
    private final Map<K, Closeable> open = new HashMap<>();

    /** Starts a server. */
    interface Opener<K> {
        Closeable open(K place) throws IOException;
    }

    Listeners(Opener<K> opener) {
        this.opener = opener;
    }

    void keep(Set<K> wanted) throws IOException {
        for (Map.Entry<K, Closeable> server : open.entrySet()) {
            if (!wanted.contains(server.getKey())) {
                server.getValue().close();
            }
        }
        open.keySet().retainAll(wanted);
        wanted.forEach(place -> open.computeIfAbsent(place, this::listen));
    }

    /** Null if it has to be tried again, as for a port that is still being closed. */
    private @Nullable Closeable listen(K place) {
        try {
            return opener.open(place);
        } catch (IOException e) {
            return null;
        }
    }
}
