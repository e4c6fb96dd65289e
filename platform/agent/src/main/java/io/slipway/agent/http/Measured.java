package io.slipway.agent.http;

import io.slipway.agent.container.ContainerUsage;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A running container with its resource usage. */
record Measured(AgentSnapshot.Task task, ContainerUsage usage) {
    static CompletableFuture<List<Measured>> all(AgentSnapshot snapshot) {
        List<CompletableFuture<Measured>> measuring = new ArrayList<>();
        for (AgentSnapshot.Task task : snapshot.tasks()) {
            if (task.active() && task.container() != null) {
                measuring.add(task.container().usage().thenApply(usage -> new Measured(task, usage)));
            }
        }
        return CompletableFuture.allOf(measuring.toArray(CompletableFuture[]::new))
                .thenApply(
                        all -> measuring.stream().map(CompletableFuture::join).toList());
    }
}
