package io.slipway.universe.jenkins;

import io.slipway.universe.jenkins.controller.ControllerType;
import java.net.URI;
import org.jspecify.annotations.Nullable;

/**
 * The settings of one controller.
 *
 * @param name a unique name for messages
 * @param app its app in this cluster; null if it has an address
 * @param url its address; null if it has an app
 * @param dialect null to detect it
 * @param token the user's API token; empty if the controller needs no login
 * @param webSocket whether agents connect by WebSocket; otherwise through the TCP port for agents
 */
record ControllerSettings(
        String name,
        @Nullable String app,
        @Nullable URI url,
        @Nullable ControllerType dialect,
        String user,
        String token,
        boolean webSocket) {

    @Override
    public String toString() {
        return name + " at " + (app == null ? url : "app " + app);
    }
}
