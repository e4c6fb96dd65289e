package io.slipway.agent.exec;

import io.slipway.agent.container.Container;
import io.slipway.agent.container.Exec;
import io.slipway.mesosapi.ContainerInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.resources.Resources;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Connects sessions to the ports of one task, or of its pod, and to nothing else. In a network of its own every port is
 * the task's. In the node's network a port must have a listener among the task's processes; where the agent cannot see
 * these, it must be among the task's resources. Blocks.
 *
 * @param tasks the task, then the others of its group
 * @param containers theirs
 * @param host the agent's address
 */
public record TaskPorts(List<TaskInfo> tasks, List<Container> containers, String host) {
    private static final int CONNECT_MS = 5000;
    private static final int PORT_MAX = 65_535;

    /** Joins its streams to the port $1 with a program of the image. The shell's own input is the client's. */
    private static final String RELAY = """
            command -v socat >/dev/null && exec socat -t 60 - "TCP:127.0.0.1:$1"
            command -v bash >/dev/null && exec bash -c 'exec 3<>"/dev/tcp/127.0.0.1/$0" || exit
              { cat >&3; sleep 10; [ /proc/$$/fd/3 -ef /dev/fd/3 ] && kill $$; } <&0 >/dev/null 2>&1 &
              exec cat <&3' "$1"
            exec nc 127.0.0.1 "$1"
            """;

    /** Fails if the task cannot have such a port, without connecting to it. */
    int check(String name) throws IOException {
        int port = number(name);
        if (!hasOwnNetwork(port)) {
            InetSocketAddress unused = onNode(port);
        }
        return 0;
    }

    /** Returns when the task has closed the connection. */
    int connect(String name, ExecSession session) throws IOException, InterruptedException {
        int port = number(name);
        boolean own = hasOwnNetwork(port);
        Optional<InetSocketAddress> address = own ? fromOutside(port) : Optional.of(onNode(port));
        try (SocketChannel channel = SocketChannel.open()) {
            if (address.isPresent() && connects(channel, address.get())) {
                join(channel, session);
                return 0;
            }
        }
        if (own && fromInside(port, session)) {
            return 0;
        }
        throw new IOException("the task does not accept connections there"
                + (own ? "; a port on its loopback address needs socat, bash or nc in its image" : ""));
    }

    /** @param name a number, the name of a port, or a variable such as PORT0 */
    private int number(String name) throws IOException {
        String text =
                name.matches("PORT\\d*") ? tasks.get(0).command().environment().getOrDefault(name, name) : name;
        if (text.matches("[1-9]\\d{0,4}") && Integer.parseInt(text) <= PORT_MAX) {
            return Integer.parseInt(text);
        }
        Map<String, Integer> named = new TreeMap<>();
        tasks.stream()
                .flatMap(task -> Stream.ofNullable(task.discovery()))
                .flatMap(discovery -> discovery.ports().stream())
                .filter(port -> !port.name().isEmpty())
                .forEach(port -> named.putIfAbsent(port.name(), port.number()));
        return Optional.ofNullable(named.get(name))
                .orElseThrow(() -> new IOException("expected a number from 1 to " + PORT_MAX
                        + (named.isEmpty() ? "" : ", or one of " + String.join(", ", named.keySet()))));
    }

    private boolean hasOwnNetwork(int port) {
        ContainerInfo info = tasks.get(0).container();
        return containers.get(0).direct(port).isPresent()
                || (info != null
                        && info.network() != null
                        && info.network().mode() != ContainerInfo.Network.Mode.HOST
                        && !"host".equals(info.network().name())
                        && info.parameters().stream().noneMatch(one -> one.key().matches("net|network")));
    }

    private InetSocketAddress onNode(int port) throws IOException {
        List<InetSocketAddress> own = Listeners.of(containers.stream()
                        .flatMap(one -> one.processIds().stream())
                        .toList())
                .orElseGet(() -> tasks.stream()
                                .anyMatch(task ->
                                        task.resources().ranges(Resources.PORTS).contains(port))
                        ? List.of(new InetSocketAddress(host, port))
                        : List.of());
        return own.stream()
                .filter(address -> address.getPort() == port)
                .findFirst()
                .orElseThrow(() -> new IOException("the task does not listen on port " + port
                        + (own.isEmpty()
                                ? ""
                                : ", but on "
                                        + own.stream()
                                                .map(address -> String.valueOf(address.getPort()))
                                                .distinct()
                                                .collect(Collectors.joining(", ")))));
    }

    private Stream<ContainerInfo.PortMapping> mappings() {
        return Stream.ofNullable(tasks.get(0).container())
                .flatMap(info -> info.portMappings().stream())
                .filter(one -> one.protocol().equals("tcp"));
    }

    /** Empty for an unpublished port if the engine runs in a virtual machine, or without root. */
    private Optional<InetSocketAddress> fromOutside(int port) {
        return containers
                .get(0)
                .direct(port)
                .map(direct -> new InetSocketAddress(direct.getHostString(), direct.getPort()))
                .or(() -> mappings()
                        .filter(one -> one.containerPort() == port || one.hostPort() == port)
                        .findFirst()
                        .map(one -> new InetSocketAddress(host, one.hostPort())));
    }

    private boolean fromInside(int port, ExecSession session) throws IOException, InterruptedException {
        int inside =
                containers.get(0).direct(port).map(InetSocketAddress::getPort).orElse(port);
        List<String> relay = List.of("/bin/sh", "-c", RELAY, "relay", String.valueOf(inside));
        int code = containers.get(0).exec(new Exec(relay, null, null, session, (error, bytes) -> {
            if (!error) {
                session.write(false, bytes);
            }
        }));
        return code == 0 || code > 128; // the relay of bash ends by a signal
    }

    private static boolean connects(SocketChannel channel, InetSocketAddress address) throws IOException {
        try {
            channel.socket().connect(address, CONNECT_MS);
            channel.socket().setTcpNoDelay(true);
            return true;
        } catch (SocketException | SocketTimeoutException e) {
            return false;
        }
    }

    private static void join(SocketChannel channel, ExecSession session) throws IOException, InterruptedException {
        OutputStream toTask = channel.socket().getOutputStream();
        InputStream fromTask = channel.socket().getInputStream();
        Thread feeding = Exec.copying(() -> {
            session.passTo(toTask::write, size -> {});
            channel.shutdownOutput();
        });
        try {
            session.copyFrom(fromTask, false);
        } finally {
            feeding.interrupt();
        }
    }
}
