package io.slipway.universe.jenkins.pool;

import java.util.List;

/**
 * A node as its controller reports it.
 *
 * @param name of the node
 * @param online whether its agent is connected
 * @param temporarilyOffline whether it was taken offline for new builds
 * @param offlineReason why a monitor of the controller took it offline, for example a full disk; empty if none did
 * @param builds its running builds, such as {@code team/shop #12}
 * @param pipelines those of its builds that go on after a restart of the controller
 */
public record NodeStatus(
        String name,
        boolean online,
        boolean temporarilyOffline,
        String offlineReason,
        List<String> builds,
        List<String> pipelines) {
    /** Copies the list. */
    public NodeStatus {
        builds = List.copyOf(builds);
        pipelines = List.copyOf(pipelines);
    }
}
