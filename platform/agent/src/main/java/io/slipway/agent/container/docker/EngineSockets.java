package io.slipway.agent.container.docker;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the socket of the machine's container engine, without connecting to it. Blocks. */
public final class EngineSockets {
    private static final Logger LOG = LoggerFactory.getLogger(EngineSockets.class);
    private static final String UNIX = "unix://";
    private static final String USED = "engine-socket";
    private static final String LABEL = "engine-label";

    private EngineSockets() {}

    /**
     * The socket in {@code DOCKER_HOST}; else the one that has this agent's containers, also while its engine is down;
     * else the first to which the agent has access among that of Docker's current context and the usual ones.
     *
     * @param state see {@link DockerSettings#state}
     */
    public static Optional<Path> find(Map<String, String> environment, Path state) throws IOException {
        String host = environment.getOrDefault("DOCKER_HOST", "");
        if (host.startsWith(UNIX)) {
            return Optional.of(Path.of(host.substring(UNIX.length())));
        }
        if (wasUsed(state)) {
            return Optional.of(Path.of(Files.readString(state.resolve(USED)).strip()));
        }
        List<Path> usual =
                new ArrayList<>(List.of(Path.of("/var/run/docker.sock"), Path.of("/run/podman/podman.sock")));
        Optional.ofNullable(environment.get("HOME"))
                .ifPresent(home -> usual.add(Path.of(home, ".docker/run/docker.sock")));
        Optional.ofNullable(environment.get("XDG_RUNTIME_DIR"))
                .ifPresent(
                        run -> usual.addAll(List.of(Path.of(run, "docker.sock"), Path.of(run, "podman/podman.sock"))));
        return new DockerContext(environment)
                .endpoint()
                .flatMap(EngineSockets::usable)
                .or(() -> usual.stream().filter(Files::isWritable).findFirst());
    }

    /** An engine on another machine has neither the sandboxes nor the ports of this one. */
    private static Optional<Path> usable(String endpoint) {
        Optional<Path> socket = Optional.of(endpoint)
                .filter(text -> text.startsWith(UNIX))
                .map(text -> Path.of(text.substring(UNIX.length())))
                .filter(Files::isWritable);
        if (socket.isEmpty()) {
            LOG.warn(
                    "not using Docker's current engine {}: expected a writable socket of this machine;"
                            + " start the engine, or select another with 'docker context use'",
                    endpoint);
        }
        return socket;
    }

    /** Whether this agent has ever asked an engine for something. If not, it has nothing to clean up there. */
    static boolean wasUsed(Path state) {
        return state.resolve(USED).toFile().length() > 0;
    }

    /** The installer reads both files to remove the containers of an agent that it has stopped. */
    static synchronized void markUsed(DockerSettings settings) throws IOException {
        writeIfDifferent(settings.state().resolve(LABEL), ContainerRequest.AGENT_LABEL + "=" + settings.agent() + "\n");
        writeIfDifferent(settings.state().resolve(USED), settings.socket() + "\n");
    }

    private static void writeIfDifferent(Path file, String text) throws IOException {
        if (!Files.exists(file) || !Files.readString(file).equals(text)) {
            Files.writeString(file, text);
        }
    }
}
