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
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Provides a program on an agent: from the host's package manager, or else as a copy of this machine's program, which
 * serves hosts without a mirror and those whose package is too old.
 *
 * @param root folder to use instead of {@code /}, for tests; empty for the host itself
 * @param proxy the variables for the package manager
 * @param path the {@code PATH} of this machine
 */
public record ProgramStep(String root, Duration timeout, Map<String, String> proxy, String path) {
    /**
     * A program that a feature needs.
     *
     * @param systemPackage its package on Debian and on RHEL
     * @param again the command that provides it
     */
    public record Program(String name, String systemPackage, String version, String again) {
        /** For backups of volumes. */
        public static final Program RESTIC =
                new Program("restic", "restic", " 0.14 or later", "slipway install backup");

        /** For edge's floating address and its DNS challenges. */
        public static final List<Program> OF_EDGE = List.of(
                new Program("keepalived", "keepalived", "", "slipway install"),
                new Program("nft", "nftables", "", "slipway install"),
                new Program("lego", "lego", "", "slipway install"));
    }

    /**
     * Returns where it came from; empty if the host had it.
     *
     * @throws HostException if it still lacks it
     */
    public Optional<String> provide(Host host, Program program) {
        Scripts scripts = new Scripts(root, timeout);
        String functions = Scripts.text("programs.sh");
        if (host.run(scripts.plain(functions + "has_program " + program.name()), timeout)
                .ok()) {
            return Optional.empty();
        }
        if (host.run(
                        scripts.changing(Shell.exports(proxy) + functions + "install_program " + program.name() + " "
                                + program.systemPackage()),
                        timeout)
                .ok()) {
            return Optional.of("its package manager");
        }
        Path own = Stream.of(path.split(":"))
                .map(folder -> Path.of(folder, program.name()))
                .filter(file -> file.isAbsolute() && Files.isRegularFile(file))
                .findFirst()
                .orElseThrow(() -> lacking(program, "this machine has none to copy"));
        try (InputStream in = Files.newInputStream(own)) {
            if (!host.send(
                            scripts.plain(functions + "receive_program " + program.name() + " " + Sha256.of(own)),
                            in,
                            timeout)
                    .ok()) {
                throw lacking(program, own + " of this machine is too old or does not run there");
            }
            return Optional.of(own + " of this machine");
        } catch (IOException e) {
            throw lacking(program, own + " cannot be read");
        }
    }

    private static HostException lacking(Program program, String why) {
        return new HostException(
                HostException.Kind.FAILED,
                "its package manager cannot install " + program.name() + program.version() + ", and " + why,
                "put a build for that host on this machine's PATH, and run '" + program.again() + "'");
    }
}
