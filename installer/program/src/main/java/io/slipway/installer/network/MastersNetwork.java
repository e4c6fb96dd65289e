package io.slipway.installer.network;

import io.slipway.client.ClientException;
import io.slipway.client.Network;
import io.slipway.installer.credentials.CredentialsException;
import io.slipway.installer.host.HostException;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.NetworkSettings;
import io.slipway.installer.rollout.RolloutException;
import io.slipway.installer.rollout.TunnelledCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** The network as the first master that responds has it. */
public record MastersNetwork(TunnelledCluster cluster, List<HostSpec> masters) implements RunningNetwork {
    /** The leader answers when the agents have followed and tried the tunnel. */
    public static final Duration ANSWER = Duration.ofMinutes(3);

    @Override
    public NetworkSettings settings() {
        try {
            Network.Status status = cluster.answering(masters).network().status();
            Optional<String> ports = Optional.of(status.ports()).filter(mode -> !mode.isEmpty());
            return new NetworkSettings(
                    Optional.of(status.containers()),
                    Optional.of(status.range()),
                    Optional.of(status.mtu()),
                    Optional.of(status.wireguard()),
                    Optional.of(NetworkSettings.Teams.of(status.teams())),
                    ports.map(NetworkSettings.Teams::of),
                    ports.map(_ -> status.openPorts()));
        } catch (HostException | ClientException | CredentialsException | RolloutException e) {
            return NetworkSettings.NONE; // the rollout and postflight report such masters
        }
    }

    @Override
    public void change(NetworkSettings change) {
        cluster.waiting(ANSWER)
                .answering(masters)
                .network()
                .change(new Network.Update(
                        change.on(),
                        change.teams().map(NetworkSettings.Teams::text),
                        change.range(),
                        change.mtu(),
                        change.wireguard(),
                        Optional.empty(),
                        change.ports().map(NetworkSettings.Teams::text),
                        change.openPorts(),
                        false));
    }

    @Override
    public List<Agent> probe() {
        return cluster.waiting(ANSWER).answering(masters).network().nodes(true).stream()
                .map(node -> new Agent(node.host(), node.current(), node.problems()))
                .toList();
    }

    @Override
    public boolean hasTasks() {
        return cluster.answering(masters).nodes().list().stream().anyMatch(node -> node.used("mem") > 0);
    }
}
