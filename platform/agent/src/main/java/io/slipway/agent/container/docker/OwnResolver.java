package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.mesosapi.agent.TaskNetworks;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Gives a container on the container network a resolv.conf that the engine has not written. Most releases of Docker
 * answer no name without a dot at 127.0.0.11 once they know of the option ndots, which musl needs. Their name server
 * also stops with the engine.
 */
final class OwnResolver {
    private static final String TARGET = "/etc/resolv.conf";
    private static final Pattern MOUNTED = Pattern.compile("[:\"]/etc(/resolv\\.conf)?/?[:\"]");

    private OwnResolver() {}

    /** Changes a request that {@link ContainerNames} has completed. Some containers write the file. */
    static void mount(ObjectNode request, Path folder) throws IOException {
        ObjectNode host = request.withObject("/HostConfig");
        if (!host.path("NetworkMode").asText().equals(TaskNetworks.NETWORK)
                || Stream.of("Dns", "DnsSearch", "DnsOptions")
                        .anyMatch(list -> host.path(list).isEmpty())
                || MOUNTED.matcher(host.path("Binds") + " " + host.path("Mounts"))
                        .find()
                || folder.toString().contains(":")) {
            return;
        }
        Path file = folder.resolve("resolv.conf");
        Files.writeString(
                file,
                joined(host.get("Dns"), "nameserver ", "\nnameserver ")
                        + joined(host.get("DnsSearch"), "search ", " ")
                        + joined(host.remove("DnsOptions"), "options ", " "));
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
        host.withArrayProperty("Binds")
                .add(file + ":" + TARGET + (host.path("ReadonlyRootfs").asBoolean() ? ":ro,z" : ":rw,z"));
    }

    private static String joined(JsonNode words, String first, String between) {
        return words.valueStream().map(JsonNode::asText).collect(Collectors.joining(between, first, "\n"));
    }
}
