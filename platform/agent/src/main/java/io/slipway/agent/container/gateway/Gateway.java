package io.slipway.agent.container.gateway;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Keeps the gateway's ports, forwards and name servers as the cluster plans them. Thread-safe; blocks. */
final class Gateway implements Closeable {
    private final SocketAddress cluster;
    private final GatewayPorts ports;
    private final GatewayDns dns;
    private final Function<GatewayPlan, GatewayReport> kernel;
    private final int dnsPort;
    private final Listeners<String> nameServers = new Listeners<>(this::serveNames);
    private volatile GatewayPlan plan = GatewayPlan.EMPTY;
    private @Nullable Wire plans;

    /** @param upstream the name server for names outside the cluster */
    Gateway(
            SocketAddress cluster,
            InetSocketAddress upstream,
            int dnsPort,
            Function<GatewayPlan, GatewayReport> kernel) {
        this.cluster = cluster;
        this.ports = new GatewayPorts(cluster);
        this.dns = new GatewayDns(cluster, upstream, () -> plan, this::refresh);
        this.dnsPort = dnsPort;
        this.kernel = kernel;
    }

    Closeable serveNames(String address) throws IOException {
        return dns.listen(new InetSocketAddress(address, dnsPort));
    }

    /** If the cluster does not answer, the ports that lead to it are closed. Forwards and names stay. */
    synchronized void refresh() throws IOException {
        try {
            Wire wire = plans == null ? Wire.to(cluster) : plans;
            plans = wire;
            wire.send(Wire.PLAN);
            plan = GatewayPlan.receive(wire);
            nameServers.keep(plan.groups().keySet());
            ports.keep(plan.relayed());
            kernel.apply(plan).send(wire);
        } catch (IOException e) {
            disconnect();
        }
    }

    private void disconnect() throws IOException {
        ports.keep(Set.of());
        if (plans != null) {
            plans.close();
            plans = null;
        }
    }

    @Override
    public synchronized void close() throws IOException {
        disconnect();
        nameServers.keep(Set.of());
    }
}
