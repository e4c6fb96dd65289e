package io.slipway.dns.server;

import io.slipway.dns.names.Answer;
import io.slipway.dns.source.Found;
import io.slipway.dns.source.Names;
import io.slipway.runtime.time.Clock;
import java.net.InetAddress;
import java.net.InterfaceAddress;
import java.net.NetworkInterface;
import java.net.SocketException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;

/** Knows which clients belong to the cluster: its nodes, this machine and its containers. Thread-safe. */
final class Members {
    private static final Duration FRESH = Duration.ofSeconds(1);

    /** The containers of an agent that is down ask a master, also when that agent has lost its name. */
    private static final Duration KEPT = Duration.ofDays(7);

    private static final String BRIDGES = "docker.*|br-.*|(cni-)?podman.*";

    private final Names names;
    private final InetAddress own;
    private final Clock clock;
    private final Map<InetAddress, Long> nodesSeen = new ConcurrentHashMap<>();
    private volatile List<Networks.Network> local = List.of();
    private CompletableFuture<Void> reading = CompletableFuture.completedFuture(null);
    private long readAt;

    Members(Names names, InetAddress own, Clock clock) {
        this.names = names;
        this.own = own;
        this.clock = clock;
        this.readAt = clock.nanoTime() - FRESH.toNanos();
    }

    /** Never fails. */
    CompletableFuture<Boolean> include(InetAddress client) {
        CompletableFuture<Void> read = read();
        return isKnown(client) ? CompletableFuture.completedFuture(true) : read.thenApply(done -> isKnown(client));
    }

    private boolean isKnown(InetAddress client) {
        return nodesSeen.containsKey(client) || local.stream().anyMatch(network -> network.contains(client));
    }

    private synchronized CompletableFuture<Void> read() {
        long now = clock.nanoTime();
        if (reading.isDone() && now - readAt >= FRESH.toNanos()) {
            readAt = now;
            readLocal();
            nodesSeen.values().removeIf(seen -> now - seen > KEPT.toNanos());
            reading = CompletableFuture.allOf(readNodes("master", now), readNodes("slave", now));
        }
        return reading;
    }

    private CompletableFuture<Void> readNodes(String name, long now) {
        return names.find(name).exceptionally(unknown -> Found.NOTHING).thenAccept(found -> {
            for (Answer answer : found.answers()) {
                if (answer instanceof Answer.Address address) {
                    nodesSeen.put(Networks.address(address.ip()), now);
                }
            }
        });
    }

    private void readLocal() {
        try {
            local = Networks.parse(NetworkInterface.networkInterfaces()
                    .flatMap(this::networksOf)
                    .toList());
        } catch (SocketException e) {
            LoggerFactory.getLogger(Members.class).debug("cannot list the network devices", e);
        }
    }

    /** A bridge with the server's own address leads to other machines. */
    private Stream<String> networksOf(NetworkInterface device) {
        List<InterfaceAddress> addresses = device.getInterfaceAddresses();
        boolean bridge = device.getName().matches(BRIDGES)
                && addresses.stream().noneMatch(one -> one.getAddress().equals(own));
        return addresses.stream()
                .map(one -> one.getAddress().getHostAddress().split("%", 2)[0]
                        + (bridge && !one.getAddress().isLinkLocalAddress() ? "/" + one.getNetworkPrefixLength() : ""));
    }
}
