package io.slipway.overview.changes;

import io.slipway.http.HttpHandler;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;

/** Notices changes of what is in neither the scheduler's snapshot nor the event log, by their requests. Thread-safe. */
public final class WatchedWrites {
    /** The kind of change, by the beginning of the path. */
    private static final Map<String, String> KINDS = Map.of(
            "/v1/jobs",
            "jobs",
            "/v0/scheduled-jobs",
            "jobs",
            "/service/metronome/",
            "jobs",
            "/secrets/v1/",
            "secrets",
            "/acs/api/v1/users",
            "users",
            "/acs/api/v1/sso",
            "users",
            "/acs/api/v1/tokens",
            "users");

    private final Set<String> changed = ConcurrentHashMap.newKeySet();
    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();

    /** The same APIs, whose successful writes are noticed. */
    public HttpHandler inFrontOf(HttpHandler apis) {
        return request -> {
            boolean reads = request.method().equals("GET") || request.method().equals("HEAD");
            Optional<String> kind = reads ? Optional.empty() : kind(request.path());
            return kind.isEmpty()
                    ? apis.handle(request)
                    : apis.handle(request).thenApply(response -> {
                        if (response.status() < 300) {
                            changed.add(kind.get());
                            listeners.forEach(Runnable::run);
                        }
                        return response;
                    });
        };
    }

    private static Optional<String> kind(String path) {
        return KINDS.entrySet().stream()
                .filter(entry -> path.startsWith(entry.getKey()))
                .map(Map.Entry::getValue)
                .findAny();
    }

    /** Runs {@code listener} after each such write. It must not block. */
    public void onWrite(Runnable listener) {
        listeners.add(listener);
    }

    /** Adds the kinds that have changed since the last call. */
    void moveTo(Changes changes) {
        for (String kind : List.copyOf(changed)) {
            changed.remove(kind);
            changes.add(kind, Changes.ANY);
        }
    }
}
