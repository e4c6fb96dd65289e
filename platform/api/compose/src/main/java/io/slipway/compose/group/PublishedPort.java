package io.slipway.compose.group;

import io.slipway.client.json.Json;
import io.slipway.yaml.Place;
import java.util.List;

/** Where clients outside the group reach a port of an app. */
public record PublishedPort(String app, int containerPort, String protocol, String host, int port, Place place) {
    /** Stands for the host of a port that is open at each node which runs the app. */
    static final String NODE = "NODE";

    /** Whether it is a port of the app's nodes, which are only known once it runs. */
    public boolean isAtNode() {
        return host.equals(NODE);
    }

    /** Whether edge serves it, and not a node or the loopback address of a laptop. */
    public boolean isAtEdge() {
        return !isAtNode() && !host.equals(Networking.LOOPBACK);
    }

    /** The ports of its nodes that an app has without booking them, each as its {@link #address} and protocol. */
    public static List<String> openedByEngine(Json app) {
        return app.at("container", "docker", "parameters").items().stream()
                .filter(parameter -> parameter.get("key").text("").equals("publish"))
                .map(parameter ->
                        parameter.get("value").text("").replaceFirst("^0[.]0[.]0[.]0(:[0-9]+):[0-9]+", NODE + "$1"))
                .toList();
    }

    /** As {@code host:port}. */
    public String address() {
        return host + ":" + port;
    }
}
