package io.slipway.agent.container.process;

import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.text.ShellQuote;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The network namespace of a process. It is a script in the task's records, which runs before the supervisor and before
 * each check and session. Blocks.
 */
public record TaskNetwork(Path records) {
    /**
     * Where this machine reaches it.
     *
     * @param ports its own port for each one of the host
     */
    public record Address(String ip, Map<Integer, Integer> ports) {
        InetSocketAddress of(int port) {
            return InetSocketAddress.createUnresolved(ip, ports.getOrDefault(port, port));
        }
    }

    /** The task keeps the machine's host name, so it gets the machine's hosts after those of its network. */
    public void write(Path namespace, Path resolver, Path hosts, Address address) throws IOException {
        writeForAll("resolv.conf", Files.readString(resolver));
        writeForAll(
                "hosts",
                Files.readString(hosts)
                        + new String(Files.readAllBytes(Path.of("/etc/hosts")), StandardCharsets.UTF_8));
        WholeFile.replace(
                records.resolve("address"),
                address.ip()
                        + address.ports().entrySet().stream()
                                .map(port -> "\n" + port.getKey() + " " + port.getValue())
                                .collect(Collectors.joining()));
        Files.writeString(script(), """
            exec nsenter --net=%s unshare --mount --propagation slave /bin/sh -ec '
              mount -n --bind "$0/resolv.conf" /etc/resolv.conf
              mount -n --bind "$0/hosts" /etc/hosts
              exec "$@"' %s "$@"
            """.formatted(
                        ShellQuote.always(namespace.toString()), ShellQuote.always(records.toString())));
    }

    private void writeForAll(String file, String text) throws IOException {
        Files.setPosixFilePermissions(
                Files.writeString(records.resolve(file), text), PosixFilePermissions.fromString("rw-r--r--"));
    }

    private Path script() {
        return records.resolve("network");
    }

    /** The command to put before the supervisor; empty on the machine's network. */
    List<String> command() {
        return Files.exists(script()) ? List.of("/bin/sh", script().toString()) : List.of();
    }

    /** Empty on the machine's network, and on one that the machine does not reach. */
    Optional<Address> address() throws IOException {
        List<String> lines = Files.exists(script()) ? Files.readAllLines(records.resolve("address")) : List.of();
        return lines.stream()
                .findFirst()
                .filter(ip -> !ip.isEmpty())
                .map(ip -> new Address(
                        ip,
                        lines.stream()
                                .skip(1)
                                .map(line -> line.split(" ", 2))
                                .collect(Collectors.toMap(
                                        ports -> Integer.valueOf(ports[0]), ports -> Integer.valueOf(ports[1])))));
    }

    /** Keeps its address on the network of the gateway of {@code slipway up}, unless that is empty. */
    public void writeAtGateway(String address) throws IOException {
        if (!address.isEmpty()) {
            WholeFile.replace(records.resolve("at-gateway"), address);
        }
    }

    Optional<String> atGateway() throws IOException {
        Path file = records.resolve("at-gateway");
        return Files.exists(file) ? Optional.of(Files.readString(file)) : Optional.empty();
    }
}
