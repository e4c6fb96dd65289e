package io.slipway.installer.steps;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Result;
import io.slipway.installer.host.Shell;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * Gives an agent the programs of the container network, and keeps network managers away from its devices.
 *
 * @param proxy the variables for the package manager
 */
public record NetworkStep(Duration timeout, Map<String, String> proxy, boolean wireguard) {
    /**
     * Returns the programs that it has installed. It can be repeated.
     *
     * @throws HostException if the host still lacks one
     */
    public List<String> provide(Host host) {
        String commands = Shell.exports(proxy) + Scripts.text("network.sh") + "prepare_network nft ip conntrack"
                + (wireguard ? " wg" : "");
        Result result = host.run(new Scripts("", timeout).changing(commands), timeout);
        if (!result.ok()) {
            throw new HostException(HostException.Kind.FAILED, result.text(), "install that there");
        }
        return result.out().lines().toList();
    }
}
