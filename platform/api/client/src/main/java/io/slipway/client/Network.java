package io.slipway.client;

import io.slipway.client.json.Json;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The container network, closed teams and shares: {@code /slipway/v1/network}. Thread-safe. */
public final class Network {
    private static final String PATH = "/slipway/v1/network";

    private final ApiClient api;

    Network(ApiClient api) {
        this.api = api;
    }

    /** Returns the settings, and the shares that the caller may see. */
    public Json status() {
        return api.get(PATH);
    }

    /**
     * Changes the settings, and returns the {@link #status} once the agents have followed.
     *
     * @param fields any of containers, teams, ports, openPorts, range, mtu, wireguard, trusted and force
     */
    public Json change(Json fields) {
        return api.send("PATCH", PATH, fields);
    }

    /** Returns each agent's subnet and problems. With {@code probe} they send packets of the full size first. */
    public Json nodes(boolean probe) {
        return api.get(PATH + "/nodes?probe=" + probe);
    }

    /** Returns the connections that closed teams or ports have refused, or would refuse. */
    public Json refusals() {
        return api.get(PATH + "/refusals");
    }

    /** Returns whether a path, a team or {@code OUTSIDE} reaches a target such as {@code /bank/db:5432}, and why. */
    public Json check(String from, String to) {
        return api.get(PATH + "/check?from=" + URLEncoder.encode(from, StandardCharsets.UTF_8) + "&to="
                + URLEncoder.encode(to, StandardCharsets.UTF_8));
    }

    /** Lets teams connect to these ports of a path, or to all if none is named. Returns the {@link #status}. */
    public Json share(String path, List<String> teams, List<String> ports) {
        return send(path, Json.object().with("with", Json.texts(teams)).with("ports", Json.texts(ports)));
    }

    /** Ends a share, or that of these ports, and its connections. Returns the {@link #status}. */
    public Json unshare(String path, List<String> teams, List<String> ports) {
        return send(
                path,
                Json.object()
                        .with("with", Json.texts(teams))
                        .with("ports", Json.texts(ports))
                        .with("remove", true));
    }

    private Json send(String path, Json change) {
        return api.send(
                "POST",
                Stream.of(path.split("/", -1))
                        .filter(part -> !part.isEmpty())
                        .map(Paths::segment)
                        .collect(Collectors.joining("/", PATH + "/shares/", "")),
                change);
    }
}
