package io.slipway.agent.container.gateway;

import com.sun.jna.NativeLibrary;
import io.slipway.agent.container.ResolverFile;
import io.slipway.runtime.text.Cidr;
import io.slipway.runtime.time.Pause;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.SocketAddress;
import java.net.URI;
import java.net.UnixDomainSocketAddress;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

/** The program in the gateway's container. It may only use the JDK and its {@link #classPath}. */
public final class GatewayProgram {
    private static final Duration REFRESH = Duration.ofMillis(250);
    private static final int DNS_PORT = 53;
    private static final int NEW_ADDRESS = 20;

    private GatewayProgram() {}

    /** The jars that it needs. */
    public static List<Path> classPath() {
        return Stream.of(GatewayProgram.class, Pause.class, NativeLibrary.class)
                .map(type -> Path.of(URI.create(
                        type.getProtectionDomain().getCodeSource().getLocation().toString())))
                .toList();
    }

    /** @param arguments the subnet; then the socket of the {@link GatewayServer}, or its host and port */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        Subnet subnet = Subnet.parse(arguments[0]);
        SocketAddress cluster = arguments.length == 2
                ? UnixDomainSocketAddress.of(arguments[1])
                : new InetSocketAddress(InetAddress.getByName(arguments[1]), Integer.parseInt(arguments[2]));
        takeAddresses(subnet.standIns());
        String upstream = ResolverFile.values("nameserver").stream().findFirst().orElse("127.0.0.1");
        Gateway gateway = new Gateway(
                cluster, new InetSocketAddress(upstream, DNS_PORT), DNS_PORT, new GatewayNat(subnet)::apply);
        gateway.serveNames(subnet.gateway());
        while (true) {
            gateway.refresh();
            Pause.sleep(REFRESH);
        }
    }

    /**
     * Does what {@code ip address add RANGE dev lo} does, for which the container has no program. Linux then takes the
     * whole range for its own, on all interfaces.
     *
     * @see <a href="https://man7.org/linux/man-pages/man7/rtnetlink.7.html">rtnetlink(7)</a>
     */
    private static void takeAddresses(Cidr range) throws IOException {
        ByteBuffer head = ByteBuffer.allocate(8).order(ByteOrder.nativeOrder());
        head.put(Netlink.IPV4).put((byte) range.bits()).putShort((short) 0).putInt(1); // the first interface
        Attributes local = Attributes.NONE.with(2, (int) range.first() + 1); // IFA_LOCAL
        Netlink.ROUTE.send(
                List.of(Netlink.message(NEW_ADDRESS, Netlink.CREATE | Netlink.REPLACE, head.array(), local)));
    }
}
