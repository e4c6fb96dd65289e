package io.slipway.marathonapi;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A check whose result is only shown, and has no other effect (Mesos: CheckInfo).
 *
 * @param probe the kind of check
 * @param intervalSeconds time between two checks
 * @param timeoutSeconds a check that takes longer has no result
 * @param delaySeconds delay before the first check
 */
public record AppCheck(Probe probe, int intervalSeconds, int timeoutSeconds, int delaySeconds) {
    /** The port that it is given as a number; null if it refers to one of the task's ports, or needs none. */
    public @Nullable Integer fixedPort() {
        return probe instanceof Http http ? http.port() : probe instanceof Tcp tcp ? tcp.port() : null;
    }

    /**
     * Which of the task's ports it refers to; -1 for one that does not exist.
     *
     * @param names those of the task's ports, in their order
     */
    public int portIndex(List<String> names) {
        String endpoint =
                probe instanceof Http http ? http.endpoint() : probe instanceof Tcp tcp ? tcp.endpoint() : null;
        Integer given =
                probe instanceof Http http ? http.portIndex() : probe instanceof Tcp tcp ? tcp.portIndex() : null;
        int index = endpoint != null ? names.indexOf(endpoint) : given == null ? 0 : given;
        return index >= 0 && index < names.size() ? index : -1;
    }

    /** Whether it can be run for a task with these ports. */
    public boolean hasTarget(List<String> names) {
        return probe instanceof Exec || fixedPort() != null || portIndex(names) >= 0;
    }

    /** The kind of check. */
    public sealed interface Probe {}

    /** An HTTP GET request. In a pod, the name of an endpoint can take the place of the port. */
    public record Http(
            @Nullable Integer portIndex,
            @Nullable Integer port,
            @Nullable String path,
            String scheme,
            @Nullable String endpoint)
            implements Probe {}

    /** A TCP connection. */
    public record Tcp(
            @Nullable Integer portIndex,
            @Nullable Integer port,
            @Nullable String endpoint) implements Probe {}

    /** A shell command. */
    public record Exec(String command) implements Probe {}
}
