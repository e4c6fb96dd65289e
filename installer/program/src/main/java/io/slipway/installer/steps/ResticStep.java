package io.slipway.installer.steps;

import io.slipway.installer.host.Host;
import io.slipway.installer.host.HostException;
import io.slipway.installer.host.Shell;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Provides restic on an agent: from the host's package manager, or else as a copy of this machine's program, which
 * serves hosts without a mirror and those whose package is too old.
 *
 * @param root folder to use instead of {@code /}, for tests; empty for the host itself
 * @param proxy the variables for the package manager
 * @param path the {@code PATH} of this machine
 */
public record ResticStep(String root, Duration timeout, Map<String, String> proxy, String path) {
    /**
     * Returns where restic came from; empty if the host had it.
     *
     * @throws HostException if it still lacks it
     */
    public Optional<String> provide(Host host) {
        Scripts scripts = new Scripts(root, timeout);
        String functions = Scripts.text("restic.sh");
        if (host.run(scripts.plain(functions + "has_restic"), timeout).ok()) {
            return Optional.empty();
        }
        if (host.run(scripts.changing(Shell.exports(proxy) + functions + "install_restic"), timeout)
                .ok()) {
            return Optional.of("its package manager");
        }
        Path own = Stream.of(path.split(":"))
                .map(folder -> Path.of(folder, "restic"))
                .filter(file -> file.isAbsolute() && Files.isRegularFile(file))
                .findFirst()
                .orElseThrow(() -> lacking("this machine has none to copy"));
        try (InputStream in = Files.newInputStream(own)) {
            if (!host.send(scripts.plain(functions + "receive_restic " + Sha256.of(own)), in, timeout)
                    .ok()) {
                throw lacking(own + " of this machine is too old or does not run there");
            }
            return Optional.of(own + " of this machine");
        } catch (IOException e) {
            throw lacking(own + " cannot be read");
        }
    }

    private static HostException lacking(String why) {
        return new HostException(
                HostException.Kind.FAILED,
                "its package manager cannot install restic 0.14 or later, and " + why,
                "put a build for that host on this machine's PATH, and run 'slipway install backup --volumes'");
    }
}
