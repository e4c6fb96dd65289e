package io.slipway.installer.network;

import io.slipway.client.ClientException;
import io.slipway.client.json.Json;
import io.slipway.installer.credentials.CredentialsException;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.NetworkSettings;
import io.slipway.installer.rollout.RolloutException;
import io.slipway.installer.rollout.TunnelledCluster;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The network as the first master that responds has it. */
public record MastersNetwork(TunnelledCluster cluster, List<HostSpec> masters) implements RunningNetwork {
    /** The leader answers when the agents have followed and tried the tunnel. */
    public static final Duration ANSWER = Duration.ofMinutes(3);

    @Override
    public NetworkSettings settings() {
        try {
            Json status = cluster.answering(masters).network().status();
            return new NetworkSettings(
                    Optional.of(status.get("containers").flag(false)),
                    status.get("range").text(),
                    Optional.of((int) status.get("mtu").number(0)),
                    Optional.of(status.get("wireguard").flag(false)),
                    status.get("teams").text().map(NetworkSettings.Teams::of),
                    status.get("ports").text().map(NetworkSettings.Teams::of),
                    status.get("ports")
                            .text()
                            .map(any -> status.get("openPorts").texts()));
        } catch (HostException | ClientException | CredentialsException | RolloutException e) {
            return NetworkSettings.NONE; // the rollout and postflight report such masters
        }
    }

    @Override
    public void change(NetworkSettings change) {
        Map<String, Json> fields = new TreeMap<>();
        change.on().ifPresent(on -> fields.put("containers", Json.of(on)));
        change.range().ifPresent(range -> fields.put("range", Json.of(range)));
        change.mtu().ifPresent(mtu -> fields.put("mtu", Json.of(mtu)));
        change.wireguard().ifPresent(wireguard -> fields.put("wireguard", Json.of(wireguard)));
        change.teams().ifPresent(teams -> fields.put("teams", Json.of(teams.text())));
        change.ports().ifPresent(ports -> fields.put("ports", Json.of(ports.text())));
        change.openPorts().ifPresent(open -> fields.put("openPorts", Json.texts(open)));
        cluster.waiting(ANSWER).answering(masters).network().change(Json.object(fields));
    }

    @Override
    public List<Agent> probe() {
        return cluster.waiting(ANSWER).answering(masters).network().nodes(true).get("nodes").items().stream()
                .map(node -> new Agent(
                        node.get("host").text(""),
                        node.get("current").flag(false),
                        node.get("problems").texts()))
                .toList();
    }

    @Override
    public boolean hasTasks() {
        return cluster.answering(masters).nodes().list().stream().anyMatch(node -> node.used("mem") > 0);
    }
}
