package io.slipway.client;

import java.util.List;
import java.util.Optional;

/** The apps with instances that wait to be launched, and the reasons: {@code /v2/queue}. Thread-safe. */
public final class LaunchQueue {
    private final ApiClient api;

    LaunchQueue(ApiClient api) {
        this.api = api;
    }

    /** All entries. */
    public List<QueueEntry> list() {
        return api.get("/v2/queue").get("queue").items().stream()
                .map(QueueEntry::new)
                .toList();
    }

    /** The entry of an app; empty if none of its instances waits. */
    public Optional<QueueEntry> find(String appId) {
        String id = appId.startsWith("/") ? appId : "/" + appId;
        return list().stream().filter(entry -> entry.appId().equals(id)).findFirst();
    }
}
