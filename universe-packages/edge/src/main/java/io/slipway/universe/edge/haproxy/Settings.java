package io.slipway.universe.edge.haproxy;

import java.time.Duration;
import java.util.List;
import java.util.function.BinaryOperator;
import java.util.stream.Stream;

/**
 * The options of the package that apply to all routes. Its schema has checked them.
 *
 * @param taskAuthority the certificates that those of tasks are signed by, as PEM; may be empty
 * @param reuses whether a connection to a task carries several requests
 * @param local whether all its clients are on this machine, so that passwords need no TLS
 * @param floats whether it has a floating address, and so runs as root
 */
public record Settings(
        Proxies proxies,
        Timeouts timeouts,
        boolean accessLog,
        String taskAuthority,
        boolean reuses,
        boolean local,
        boolean floats) {

    /**
     * The proxies in front.
     *
     * @param trusted their networks
     * @param protocol whether they speak the PROXY protocol
     * @param httpsPort where clients reach them with TLS
     */
    public record Proxies(List<String> trusted, boolean protocol, int httpsPort) {}

    /** Named as in HAProxy. */
    public record Timeouts(Duration connect, Duration client, Duration server, Duration keepAlive, Duration tunnel) {}

    /** @param variable returns an environment variable, given its name and its default */
    public static Settings read(BinaryOperator<String> variable) {
        return new Settings(
                new Proxies(
                        Stream.of(variable.apply("EDGE_TRUSTED_PROXIES", "").split("[, ]", -1))
                                .filter(network -> !network.isEmpty())
                                .toList(),
                        Boolean.parseBoolean(variable.apply("EDGE_PROXY_PROTOCOL", "false")),
                        Integer.parseInt(variable.apply("EDGE_PROXY_HTTPS_PORT", "443"))),
                new Timeouts(
                        seconds(variable.apply("EDGE_CONNECT_SECONDS", "2")),
                        seconds(variable.apply("EDGE_CLIENT_SECONDS", "50")),
                        seconds(variable.apply("EDGE_SERVER_SECONDS", "50")),
                        seconds(variable.apply("EDGE_KEEP_ALIVE_SECONDS", "15")),
                        seconds(variable.apply("EDGE_TUNNEL_SECONDS", "3600"))),
                Boolean.parseBoolean(variable.apply("EDGE_ACCESS_LOG", "false")),
                variable.apply("EDGE_TASK_CA", ""),
                Boolean.parseBoolean(variable.apply("EDGE_REUSE", "true")),
                addresses(variable).stream().allMatch(Settings::isLoopback)
                        && variable.apply("EDGE_TRUSTED_PROXIES", "").isEmpty(),
                !variable.apply("EDGE_FLOATING_ADDRESS", "").isEmpty());
    }

    /** Where it listens. Clients on a laptop use {@code localhost}, or the address of the agent. */
    public static List<String> addresses(BinaryOperator<String> variable) {
        String chosen = variable.apply("EDGE_ADDRESS", "");
        String agent = variable.apply("HOST", "");
        if (chosen.isEmpty() && isLoopback(agent)) {
            return Stream.of("127.0.0.1", agent.replace("localhost", "127.0.0.1"))
                    .distinct()
                    .toList();
        }
        return List.of(chosen.isEmpty() ? Front.ALL : chosen);
    }

    private static boolean isLoopback(String address) {
        return address.matches("localhost|127(\\.[0-9]+){3}|::1");
    }

    private static Duration seconds(String text) {
        return Duration.ofSeconds(Long.parseLong(text));
    }
}
