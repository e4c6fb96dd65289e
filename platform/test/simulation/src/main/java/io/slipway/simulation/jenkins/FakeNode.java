package io.slipway.simulation.jenkins;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A node of a {@link FakeJenkins}. */
final class FakeNode {
    final int executors;
    final List<FakeJenkins.Build> builds = new ArrayList<>();
    Set<String> labels;
    boolean exclusive;
    boolean connected;
    boolean temporarilyOffline;
    boolean closedByMonitor;
    String offlineReason = "";
    int started;

    /** Called by a build, which waits for the result before it can end; null for none. */
    @Nullable
    Supplier<CompletableFuture<Boolean>> guard;

    FakeNode(Set<String> labels, int executors, boolean exclusive) {
        this.labels = labels;
        this.executors = executors;
        this.exclusive = exclusive;
    }

    boolean isOnline() {
        return connected && !temporarilyOffline;
    }

    /** The builds on its one-off executors, or on the ordinary ones. */
    List<FakeJenkins.Build> builds(boolean oneOff) {
        return builds.stream()
                .filter(build -> (build.item().kind() == FakeJenkins.Kind.MATRIX_PARENT) == oneOff)
                .toList();
    }

    boolean hasIdleExecutor() {
        return builds(false).size() < executors;
    }
}
