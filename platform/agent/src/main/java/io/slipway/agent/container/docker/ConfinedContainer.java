package io.slipway.agent.container.docker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.SharedFiles;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.mesosapi.Confinement;
import io.slipway.mesosapi.ContainerInfo;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * What keeps a container with a {@link Confinement} away from other tasks, although its image may start as root. What
 * the task asks for explicitly stays, because the master has allowed it.
 */
record ConfinedContainer(ContainerSpec spec, Confinement confinement) {
    /** To read the packets of others, and to leave devices in folders that the agent reads. */
    private static final List<String> DROPPED = List.of("NET_RAW", "MKNOD");

    static Optional<ConfinedContainer> of(ContainerSpec spec) {
        return Optional.ofNullable(spec.confinement()).map(confinement -> new ConfinedContainer(spec, confinement));
    }

    /** Changes a request that has its parameters already. */
    void restrict(ObjectNode request) {
        if (request.path("User").asText().equals(confinement.user())) {
            request.put("User", confinement.uid() + ":" + confinement.uid());
        }
        ObjectNode host = request.withObject("/HostConfig");
        if (host.path("Privileged").asBoolean()) {
            return;
        }
        if (!has(host, "SecurityOpt", "no-new-privileges.*")) {
            host.withArrayProperty("SecurityOpt").add("no-new-privileges");
        }
        for (String capability : DROPPED) {
            if (!has(host, "CapAdd", "(?i)ALL|(CAP_)?" + capability)) {
                host.withArrayProperty("CapDrop").add(capability);
            }
        }
    }

    private static boolean has(JsonNode host, String list, String pattern) {
        return host.path(list).valueStream().anyMatch(value -> value.asText().matches(pattern));
    }

    /**
     * Checks the host paths and protects the folders. Blocks.
     *
     * @throws IllegalArgumentException for a host path that leads elsewhere than it says; the message is for users
     */
    void prepare(ContainerInfo container) throws IOException {
        for (ContainerInfo.Mount mount : container.mounts()) {
            if (mount.source() instanceof ContainerInfo.Source.HostPath source) {
                check(spec, Path.of(source.path()));
            }
        }
        for (ContainerInfo.Parameter parameter : container.parameters()) {
            if (parameter.key().matches("v|volume") && parameter.value().matches("(?s)/.*:.*")) {
                check(spec, Path.of(parameter.value().split(":", 2)[0]));
            }
        }
        Sandboxes.keepToAgent(spec.sandbox().resolveSibling(""));
        SharedFiles.copy(spec.sandbox()); // root could change the cache's files for all tasks
    }

    /** For any container that has had its sandbox before, and may have put links where its volumes were. */
    static void checkSandboxPaths(ContainerSpec spec, ContainerInfo container) throws IOException {
        for (ContainerInfo.Mount mount : container.mounts()) {
            if (mount.source() instanceof ContainerInfo.Source.HostPath source
                    && !source.path().startsWith("/")) {
                check(spec, Path.of(source.path()));
            }
        }
    }

    private static void check(ContainerSpec spec, Path path) throws IOException {
        Path real = real(spec.sandbox().resolve(path));
        if (path.isAbsolute()
                && !real.equals(path.normalize())
                && !spec.folders().contains(path)) {
            throw new IllegalArgumentException(
                    "hostPath '" + path + "' has a symbolic link in it, which a confined task"
                            + " may not follow; name the path to which it leads");
        }
        if (!path.isAbsolute() && !isOwn(spec, real)) {
            throw new IllegalArgumentException(
                    "hostPath '" + path + "' leads out of the sandbox; expected a path in it,"
                            + " or the containerPath of a whole persistent volume or of a secret");
        }
    }

    /** A part of a volume is not: a running task could replace it by a link before the engine mounts it. */
    private static boolean isOwn(ContainerSpec spec, Path real) throws IOException {
        for (Path folder : spec.folders()) {
            boolean secrets = folder.endsWith(spec.id().value());
            if (folder.toRealPath().equals(secrets ? real.getParent() : real)) {
                return true;
            }
        }
        return real.startsWith(spec.sandbox().toRealPath());
    }

    /** Also of a path whose end does not exist yet. */
    private static Path real(Path path) throws IOException {
        Path parent = path.getParent();
        if (parent == null) {
            return path;
        }
        Path next = real(parent).resolve(path.getFileName()).normalize();
        return Files.isSymbolicLink(next) ? next.toRealPath() : next;
    }
}
