package io.slipway.universe.edge.haproxy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The HAProxy of an earlier instance of this app on this agent, which serves until this one does. Both listen at the
 * same ports meanwhile. Thread-safe.
 */
public record Predecessor(Path folder) {
    private static final Duration PATIENCE = Duration.ofSeconds(10);

    /**
     * Asks each HAProxy of this user for its environment, which it has from its task.
     *
     * @param folders of the instances on this machine
     * @param identity the variables that it must have
     */
    public static Optional<Predecessor> among(List<Path> folders, Map<String, String> identity) {
        return folders.stream()
                .filter(folder -> identity.entrySet().stream()
                        .allMatch(variable -> new AdminSocket(folder)
                                .tryAsking("show env " + variable.getKey(), PATIENCE)
                                .strip()
                                .equals(variable.getKey() + "=" + variable.getValue())))
                .findFirst()
                .map(Predecessor::new);
    }

    /** Whether it listens at this port. */
    public boolean has(int port) {
        return Pattern.compile("(?m)^ +bind \\S*:" + port + "( |$)")
                .matcher(config())
                .find();
    }

    boolean hasRoutes() {
        return Pattern.compile("(?m)^backend \\S+:[0-9]").matcher(config()).find();
    }

    /** The arguments with which a new HAProxy takes over its sockets. None if it has ended. */
    List<String> takeOver() {
        AdminSocket socket = new AdminSocket(folder);
        return socket.tryAsking("show info", PATIENCE).isEmpty()
                ? List.of()
                : List.of("-x", socket.file().toString());
    }

    private String config() {
        try {
            return Files.readString(folder.resolve(HaProxy.CONFIG));
        } catch (IOException e) {
            return ""; // it has ended
        }
    }
}
