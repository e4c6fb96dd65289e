package io.slipway.agent.container.gateway;

import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;
import com.sun.jna.NativeLong;
import io.slipway.agent.container.ResolverFile;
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
        GatewayPorts ports = new GatewayPorts(cluster);
        String upstream = ResolverFile.values("nameserver").stream().findFirst().orElse("127.0.0.1");
        new GatewayDns(cluster, new InetSocketAddress(upstream, DNS_PORT), ports)
                .listen(new InetSocketAddress(subnet.gateway(), DNS_PORT));
        while (true) {
            ports.refresh();
            Pause.sleep(REFRESH);
        }
    }

    /**
     * Does what {@code ip address add RANGE dev lo} does, for which the container has no program. Linux then takes the
     * whole range for its own, on all interfaces.
     *
     * @see <a href="https://man7.org/linux/man-pages/man7/rtnetlink.7.html">rtnetlink(7)</a>
     */
    private static void takeAddresses(Subnet range) throws IOException {
        ByteBuffer message = ByteBuffer.allocate(32).order(ByteOrder.nativeOrder());
        message.putInt(message.capacity()).putShort((short) 20); // RTM_NEWADDR
        message.putShort((short) 0x505).putLong(0); // request, acknowledge, replace, create
        message.put((byte) 2).put((byte) range.bits()).putShort((short) 0).putInt(1); // IPv4, the first interface
        message.putShort((short) 8).putShort((short) 2); // IFA_LOCAL
        message.order(ByteOrder.BIG_ENDIAN).putInt(range.base() + 1).order(ByteOrder.nativeOrder());
        int socket = call("socket", 16, 3, 0); // AF_NETLINK, SOCK_RAW, NETLINK_ROUTE
        call("write", socket, message.array(), new NativeLong(message.capacity()));
        call("read", socket, message.array(), new NativeLong(message.capacity()));
        call("close", socket);
        if (message.getInt(16) != 0) {
            throw new IOException("cannot take the addresses " + range + ": errno " + -message.getInt(16));
        }
    }

    private static int call(String function, Object... arguments) throws IOException {
        int result = NativeLibrary.getProcess().getFunction(function).invokeInt(arguments);
        if (result < 0) {
            throw new IOException(function + " failed with errno " + Native.getLastError());
        }
        return result;
    }
}
