package io.slipway.agent.container.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Ports;
import java.io.IOException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Both ends of a gateway, with loopback as the containers' network. */
@Needs(Need.LOOPBACK_ADDRESSES)
@Timeout(120)
class GatewayTest implements ClusterAccess {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Subnet SUBNET = Subnet.parse("127.77.0.0/24");

    @TempDir
    Path folder;

    private final Map<Destination, InetSocketAddress> served = new ConcurrentHashMap<>();
    private final int port = Ports.free();
    private final DatagramSocket peer = new DatagramSocket(0, LOOPBACK);
    private final ServerSocketChannel channel = GatewayServer.atLoopback();
    private final GatewayPorts ports = new GatewayPorts(channel.getLocalAddress());
    private final GatewayDns dns =
            new GatewayDns(channel.getLocalAddress(), (InetSocketAddress) peer.getLocalSocketAddress(), ports);

    GatewayTest() throws IOException {}

    @BeforeEach
    void start() throws IOException {
        GatewayServer unused = new GatewayServer(this, channel, SUBNET, folder.resolve("addresses"));
        Wire.start(peer, () -> {
            DatagramPacket packet = new DatagramPacket(new byte[999], 999);
            while (true) {
                peer.receive(packet);
                peer.send(new DatagramPacket(Wire.content(packet), packet.getLength(), packet.getSocketAddress()));
            }
        });
    }

    @AfterEach
    void close() throws IOException {
        ports.close();
        channel.close();
        peer.close();
    }

    @Override
    public byte[] respond(byte[] query, boolean tcp, UnaryOperator<String> replacement) {
        return replacement.apply("11.1.1.1").getBytes(StandardCharsets.US_ASCII);
    }

    @Override
    public Set<Destination> destinations() {
        return served.keySet();
    }

    @Override
    public Optional<InetSocketAddress> target(Destination destination) {
        return Optional.ofNullable(served.get(destination));
    }

    private static byte[] query(String name) {
        return ("\0".repeat(12) + name + "\0\0\1\0\1").getBytes(StandardCharsets.US_ASCII);
    }

    private InetSocketAddress lookUp(boolean udp, int target) throws IOException {
        served.put(new Destination("11.1.1.1", port, udp), new InetSocketAddress(LOOPBACK, target));
        return new InetSocketAddress(
                new String(dns.respond(query("\2db\5MESOS"), LOOPBACK, false), StandardCharsets.US_ASCII), port);
    }

    @Test
    void aConnectionOutlastsItsPortAndEndsEachDirectionByItself() throws IOException {
        byte[] data = new byte[10_000_000];
        new Random(1).nextBytes(data);
        try (ServerSocket task = new ServerSocket(0, 1, LOOPBACK);
                Socket client =
                        SocketChannel.open(lookUp(false, task.getLocalPort())).socket();
                Socket accepted = task.accept()) {
            served.clear();
            ports.refresh();

            for (List<Socket> way : List.of(List.of(client, accepted), List.of(accepted, client))) {
                Wire.start(
                        way.get(0)::shutdownOutput,
                        () -> way.get(0).getOutputStream().write(data));
                assertThat(Arrays.equals(way.get(1).getInputStream().readAllBytes(), data))
                        .isTrue();
            }
        }
    }

    @Test
    void datagramsAreAnsweredFromTheAddressThatWasAsked() throws IOException {
        try (DatagramSocket client = new DatagramSocket(0, LOOPBACK)) {
            client.connect(lookUp(true, peer.getLocalPort()));
            client.setSoTimeout(60_000);
            for (int length : List.of(3, 500)) {
                DatagramPacket answer = new DatagramPacket(new byte[999], 999);
                client.send(new DatagramPacket(new byte[length], length));
                client.receive(answer);
                assertThat(answer.getLength()).isEqualTo(length);
            }
        }
    }

    @Test
    void otherNamesResolveWhileTheClusterIsStopped() throws IOException {
        GatewayDns alone = new GatewayDns(UnixDomainSocketAddress.of(folder.resolve("no")), dns.upstream(), ports);

        assertThat(alone.respond(query("\3www\4test"), LOOPBACK, false)).isEqualTo(query("\3www\4test"));
        assertThat(alone.respond(query("\2db\5mesos"), LOOPBACK, false)).startsWith(0, 0, 0x80, 0x83);
    }

    @Test
    void whenAllAddressesAreTakenAnUnusedOneIsGivenAway() throws IOException {
        StandIns two = new StandIns(new Subnet(SUBNET.base(), 30), folder.resolve("two"));

        assertThat(Stream.of("a", "b", "c", "a").map(one -> two.assign(one, () -> Set.of("a"))))
                .containsExactly("127.77.0.1", "127.77.0.2", "127.77.0.2", "127.77.0.1");
    }
}
