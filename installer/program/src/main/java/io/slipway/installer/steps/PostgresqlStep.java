package io.slipway.installer.steps;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Result;
import io.slipway.installer.host.Shell;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;

/**
 * Gives an agent the programs that the package {@code postgresql} runs, from the packages of its system.
 *
 * @param root folder to use instead of {@code /}, for tests; empty for the host itself
 * @param proxy the variables for the package manager
 */
public record PostgresqlStep(String root, Duration timeout, Map<String, String> proxy) {
    /**
     * Returns the packages that it has installed; empty if the host had all programs.
     *
     * @throws HostException if they cannot be installed
     */
    public Optional<String> provide(Host host) {
        String commands = Shell.exports(proxy) + Scripts.text("postgresql.sh") + "provide_postgresql";
        Result result = host.run(new Scripts(root, timeout).changing(commands), timeout);
        if (!result.ok()) {
            throw new HostException(
                    HostException.Kind.FAILED,
                    result.text(),
                    "give it a mirror with these packages and run 'slipway install', or use the package's option"
                            + " node.image and remove 'postgresql: true'");
        }
        return result.out().lines().findFirst();
    }
}
