package io.slipway.universe.kafka;

import io.slipway.client.ClientException;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.time.Clock;
import io.slipway.universe.discovery.AppState;
import io.slipway.universe.discovery.Discovery;
import io.slipway.universe.discovery.Instance;
import io.slipway.universe.kafka.access.BrokerConnection;
import io.slipway.universe.kafka.access.Listener;
import io.slipway.universe.kafka.access.Security;
import io.slipway.universe.kafka.access.SharedPort;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.KafkaException;

/**
 * A node of a service that gets a login or TLS. It accepts both protocols, and speaks the new one from the first start
 * at which all other nodes accept it. So the plan {@code update} restarts most nodes twice.
 */
record ProtocolChange(NodeSettings node, Security security) {
    private static final int TIMEOUT_MS = 10_000;
    private static final int LOG_SECONDS = 60;

    /** The protocol to speak. The volume remembers the new one, because after an outage no other node answers. */
    String choose(Path data, Supplier<Discovery> discovery) throws IOException {
        if (security.oldProtocol().isEmpty()) {
            return security.protocol();
        }
        Path file = Files.createDirectories(data).resolve("slipway-protocol");
        if (!(Files.exists(file) && Files.readString(file).equals(security.protocol())) && !allAccept(discovery)) {
            return security.oldProtocol().orElseThrow();
        }
        WholeFile.replace(file, security.protocol());
        return security.protocol();
    }

    private boolean allAccept(Supplier<Discovery> discovery) {
        Optional<AppState> app;
        try {
            app = discovery.get().find(node.appId());
        } catch (ClientException e) {
            return false;
        }
        List<Instance> others = app.stream()
                .flatMap(state -> state.instances().stream())
                .filter(other -> other.index() != node.index())
                .toList();
        return app.filter(state -> others.size() >= state.target() - 1).isPresent()
                && others.stream().allMatch(this::accepts);
    }

    private boolean accepts(Instance other) {
        String address = other.host() + ":" + other.port("broker").orElse(0);
        try (Admin admin =
                new BrokerConnection(address, security.clientSettings()).admin("slipway-protocol", TIMEOUT_MS)) {
            admin.describeCluster().clusterId().get();
            return true;
        } catch (ExecutionException | KafkaException e) {
            return false;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return false;
        }
    }

    /** Addresses on loopback with ports that are free now, one for each of these. */
    static Map<Listener, String> innerAddresses(List<Listener> listeners) {
        Map<Listener, String> addresses = new HashMap<>();
        List<ServerSocket> taken = new ArrayList<>();
        try {
            for (Listener listener : listeners) {
                ServerSocket socket = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                taken.add(socket);
                addresses.put(listener, "localhost:" + socket.getLocalPort());
            }
            for (ServerSocket socket : taken) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return addresses;
    }

    /** Opens the ports of the task in front of the listeners in {@code server.properties}, if it has two protocols. */
    void sharePorts(Properties server) throws IOException {
        if (security.oldProtocol().isEmpty()) {
            return;
        }
        Map<String, Integer> inner = new HashMap<>();
        for (String listener : server.getProperty("listeners", "").split(",", -1)) {
            inner.put(listener.replaceFirst(":.*", ""), Integer.valueOf(listener.replaceFirst(".*:", "")));
        }
        Consumer<String> onOld = oldClients();
        for (Listener.Port port : Listener.Port.values()) {
            Map<Boolean, Integer> isNew = new HashMap<>();
            security.listeners().stream()
                    .filter(one -> one.port() == port && inner.containsKey(one.name()))
                    .forEach(one -> isNew.put(one.protocol().equals(security.protocol()), inner.get(one.name())));
            if (!isNew.isEmpty()) {
                new SharedPort(isNew.getOrDefault(false, 0), isNew.getOrDefault(true, 0), security.encrypts(), onOld)
                        .listen(node.host(), node.port(port));
            }
        }
    }

    /** Logs each address once a minute. */
    private Consumer<String> oldClients() {
        Map<String, Instant> quietUntil = new ConcurrentHashMap<>();
        return address -> {
            Instant now = Clock.system().now();
            quietUntil.values().removeIf(now::isAfter);
            if (quietUntil.putIfAbsent(address, now.plusSeconds(LOG_SECONDS)) == null) {
                System.out.println(now + " a client at " + address + " still connects without " + security.protocol());
            }
        };
    }
}
