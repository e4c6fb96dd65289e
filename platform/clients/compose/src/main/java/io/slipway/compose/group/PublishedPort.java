package io.slipway.compose.group;

import io.slipway.yaml.Place;

/** Where clients outside the group reach a port of an app. */
public record PublishedPort(String app, int containerPort, String protocol, String host, int port, Place place) {
    /** As {@code host:port}. */
    public String address() {
        return host + ":" + port;
    }
}
