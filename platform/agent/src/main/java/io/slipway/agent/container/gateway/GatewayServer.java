package io.slipway.agent.container.gateway;

import io.slipway.runtime.text.Cidr;
import io.slipway.runtime.text.ClusterDomains;
import java.io.Closeable;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketTimeoutException;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.jspecify.annotations.Nullable;

/** Serves the requests of a gateway, in the cluster's process. Thread-safe. */
public final class GatewayServer implements Closeable {
    private static final int FLOW_IDLE_MS = 30_000;
    private static final int BACKLOG = 1024;
    private static final int REPORT_SECONDS = 3;

    private final ClusterAccess cluster;
    private final ServerSocketChannel server;
    private final StandIns standIns;
    private final Subnet subnet;
    private volatile boolean contact;
    private volatile String fault = "";
    private volatile Set<String> nameServers = Set.of();

    /** The report on the next plan, while somebody waits for it. */
    private final AtomicReference<@Nullable CompletableFuture<GatewayReport>> awaited = new AtomicReference<>();

    /**
     * Starts it.
     *
     * @param server bound; closed with this
     * @param addresses the file that keeps the gateway's addresses
     */
    public GatewayServer(ClusterAccess cluster, ServerSocketChannel server, Subnet subnet, Path addresses)
            throws IOException {
        this.cluster = cluster;
        this.server = server;
        this.standIns = new StandIns(subnet.standIns(), addresses);
        this.subnet = subnet;
        Wire.accept(server, this::serve);
    }

    /** A free port on loopback, for a gateway in a virtual machine. */
    public static ServerSocketChannel atLoopback() throws IOException {
        return ServerSocketChannel.open().bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), BACKLOG);
    }

    /** A socket in the file system. It is bound through a link, because its path may only have about 100 bytes. */
    public static ServerSocketChannel at(Path folder, String name) throws IOException {
        Files.deleteIfExists(folder.resolve(name));
        Path near = Files.createTempDirectory(Path.of("/tmp"), "slipway");
        Path link = Files.createSymbolicLink(near.resolve("to"), folder);
        try {
            return ServerSocketChannel.open(StandardProtocolFamily.UNIX)
                    .bind(UnixDomainSocketAddress.of(link.resolve(name)), BACKLOG);
        } finally {
            Files.delete(link);
            Files.delete(near);
        }
    }

    /** Whether a gateway has connected, which it does once it serves. */
    public boolean hasContact() {
        return contact;
    }

    /** Why the gateway's forwards do not work. */
    public Optional<String> fault() {
        return Optional.of(fault).filter(text -> !text.isEmpty());
    }

    /** The address of the name server for the group with this domain. Blocks until the gateway listens there. */
    public String nameServer(String domain) {
        String address = standIns.assign(domain, this::inUse);
        if (!nameServers.contains(address)) {
            GatewayReport unused = nextReport();
        }
        return address;
    }

    /** The connections once the present forwards are in effect; none if the gateway does not answer. Blocks. */
    public Map<Forward, Forward.Count> counts() {
        Map<Forward, Forward.Count> counts = new HashMap<>();
        if (!plan(false).forwards().isEmpty()) {
            nextReport()
                    .counts()
                    .forEach(
                            (forward, count) -> standIns.original(forward.from().address())
                                    .ifPresent(original -> counts.put(forward.at(original), count)));
        }
        return counts;
    }

    private GatewayReport nextReport() {
        CompletableFuture<GatewayReport> own = new CompletableFuture<>();
        return Objects.requireNonNullElse(awaited.compareAndExchange(null, own), own)
                .completeOnTimeout(GatewayReport.NONE, REPORT_SECONDS, TimeUnit.SECONDS)
                .join();
    }

    private void serve(Wire gateway) throws IOException {
        String[] request = gateway.receiveText().split(" ", -1);
        switch (request[0]) {
            case Wire.PLAN -> sendPlans(gateway);
            case Wire.RESOLVE ->
                gateway.send(cluster.respond(
                        gateway.receive(),
                        Boolean.parseBoolean(request[2]),
                        request[3],
                        address -> seenBy(request[1], address)));
            case Wire.CONNECT -> connect(gateway, Destination.parse(request[1]));
            default -> throw new IOException("unknown request " + request[0]);
        }
    }

    /** The gateway repeats its request on this connection. */
    private void sendPlans(Wire gateway) throws IOException {
        do {
            CompletableFuture<GatewayReport> waiting = awaited.getAndSet(null);
            GatewayPlan plan = plan(waiting != null);
            plan.send(gateway);
            GatewayReport report = GatewayReport.receive(gateway);
            fault = report.fault();
            nameServers = plan.groups().keySet();
            contact = true;
            if (waiting != null) {
                waiting.complete(report);
            }
        } while (gateway.receiveText().equals(Wire.PLAN) && server.isOpen());
    }

    /** It has only the addresses that containers have looked up. */
    private GatewayPlan plan(boolean counts) {
        Map<String, String> own = standIns.all();
        GatewayPlan plan = new GatewayPlan(new HashSet<>(), new HashMap<>(), new HashMap<>(), new HashMap<>(), counts);
        cluster.destinations()
                .forEach(port -> Optional.ofNullable(own.get(port.address()))
                        .map(port::at)
                        .ifPresent(plan.relayed()::add));
        cluster.forwards()
                .forEach((forward, weight) -> Optional.ofNullable(
                                own.get(forward.from().address()))
                        .ifPresent(standIn -> plan.forwards().put(forward.at(standIn), weight)));
        cluster.names().forEach((name, address) -> plan.names().put(name, own.getOrDefault(address, "")));
        own.forEach((original, standIn) -> {
            if (ClusterDomains.contain(original)) {
                plan.groups().put(standIn, original);
            }
        });
        return plan;
    }

    private Set<String> inUse() {
        Set<String> used = new HashSet<>();
        cluster.destinations().forEach(port -> used.add(port.address()));
        cluster.forwards().keySet().forEach(forward -> used.add(forward.from().address()));
        cluster.names().forEach((name, address) -> used.addAll(Set.of(name.domain(), address)));
        return used;
    }

    /** A container on this machine's network needs no gateway to reach loopback, and so reaches all its ports. */
    private String seenBy(String client, String address) {
        boolean loopback = address.startsWith("127.") || address.equals("0.0.0.0");
        return address.contains(":")
                        || subnet.range().overlaps(Cidr.of(address))
                        || (loopback && client.equals(subnet.engine()) && subnet.isOnThisMachine())
                ? address
                : standIns.assign(address, this::inUse);
    }

    private void connect(Wire gateway, Destination wanted) throws IOException {
        InetSocketAddress target = standIns.original(wanted.address())
                .map(wanted::at)
                .flatMap(cluster::target)
                .orElseThrow(() -> new IOException(wanted + " does not serve"));
        if (wanted.udp()) {
            passDatagrams(gateway, target);
            return;
        }
        try (Wire task = Wire.to(target)) {
            gateway.join(task);
        }
    }

    private static void passDatagrams(Wire gateway, InetSocketAddress target) throws IOException {
        try (DatagramSocket task = new DatagramSocket()) {
            task.connect(target);
            task.setSoTimeout(FLOW_IDLE_MS);
            AtomicBoolean sent = new AtomicBoolean();
            Wire.start(task, () -> {
                while (true) {
                    byte[] datagram = gateway.receive();
                    sent.set(true);
                    task.send(new DatagramPacket(datagram, datagram.length));
                }
            });
            DatagramPacket packet = new DatagramPacket(new byte[Wire.MESSAGE_MAX], Wire.MESSAGE_MAX);
            for (boolean active = true; active; ) {
                try {
                    task.receive(packet);
                    gateway.send(Wire.content(packet));
                } catch (SocketTimeoutException e) {
                    active = sent.getAndSet(false);
                }
            }
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
