package io.slipway.dns.server;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Checks that the resolver of a host still asks the servers that the installer has given it. DHCP clients and network
 * managers replace {@code resolv.conf}.
 *
 * @param etc the host's {@code /etc}
 */
public record HostResolver(Path etc) {
    /** The installer's first line, which the addresses follow. */
    private static final String MARK = "# Written by slipway install, for the name servers ";

    private static final String RESOLVED = "127.0.0.53";

    /**
     * What is wrong; empty if nothing is, or if the installer has not set up the resolver. Reads small files.
     *
     * @param own addresses of this node's server, which an operator may have given to the DHCP client
     */
    public Optional<String> fault(List<String> own) {
        if (!Files.exists(etc.resolve("resolv.conf.before-slipway"))) {
            return Optional.empty();
        }
        Path file = etc.resolve("resolv.conf");
        String first =
                ResolvConf.read(List.of(file)).servers().stream().findFirst().orElse("no server");
        boolean ours = own.contains(first)
                || installed(file).contains(first)
                || (first.equals(RESOLVED) && Files.exists(etc.resolve("systemd/resolved.conf.d/slipway.conf")));
        return ours
                ? Optional.empty()
                : Optional.of(file + " was replaced and names " + first
                        + " first, so this host and its tasks cannot look up the cluster's names");
    }

    private static List<String> installed(Path file) {
        try {
            return Files.readAllLines(file, StandardCharsets.ISO_8859_1).stream()
                    .filter(line -> line.startsWith(MARK))
                    .flatMap(line -> Stream.of(line.substring(MARK.length()).split(" ")))
                    .toList();
        } catch (IOException e) {
            return List.of(); // then it names no server either
        }
    }
}
