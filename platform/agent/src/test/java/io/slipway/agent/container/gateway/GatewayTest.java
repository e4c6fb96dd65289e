package io.slipway.agent.container.gateway;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.text.Cidr;
import io.slipway.runtime.time.Pause;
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
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Both ends of a gateway, with loopback as the containers' network. */
@Needs(Need.LOOPBACK_ADDRESSES)
class GatewayTest implements ClusterAccess {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();
    private static final Subnet SUBNET = Subnet.parse("127.77.0.0/24");

    private static final String SHOP = "shop.mesos";
    private static final Forward FORWARD = new Forward(new Destination("11.1.1.1", 0, false), "127.77.0.64", 0);

    @TempDir
    Path folder;

    private final Map<Destination, InetSocketAddress> served = new ConcurrentHashMap<>();
    private final int port = Ports.free();
    private final DatagramSocket peer = new DatagramSocket(0, LOOPBACK);
    private final ServerSocketChannel channel = GatewayServer.atLoopback();
    private final int dnsPort = Ports.free();
    private volatile GatewayPlan applied = GatewayPlan.EMPTY;
    private final Gateway gateway =
            new Gateway(channel.getLocalAddress(), (InetSocketAddress) peer.getLocalSocketAddress(), dnsPort, plan -> {
                applied = plan;
                return new GatewayReport(
                        "",
                        plan.forwards().keySet().stream()
                                .collect(Collectors.toMap(one -> one, one -> new Forward.Count(1, 2))));
            });
    private GatewayServer server;

    GatewayTest() throws IOException {}

    @BeforeEach
    void start() throws IOException {
        server = new GatewayServer(this, channel, SUBNET, folder.resolve("addresses"));
        Wire.start(gateway, () -> {
            while (!peer.isClosed()) {
                gateway.refresh();
                Pause.unlessInterrupted(Duration.ofMillis(20));
            }
        });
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
        gateway.close();
        channel.close();
        peer.close();
    }

    @Override
    public byte[] respond(byte[] query, boolean tcp, String domain, UnaryOperator<String> replacement) {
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

    @Override
    public Map<ShortName, String> names() {
        return Map.of(new ShortName("api.test", SHOP), "11.1.1.1", new ShortName("new.test", SHOP), "11.1.1.2");
    }

    @Override
    public Map<Forward, Integer> forwards() {
        return Map.of(FORWARD, 7);
    }

    private byte[] ask(String domain, String name) throws IOException {
        try (Wire wire = Wire.to(new InetSocketAddress(server.nameServer(domain), dnsPort));
                DatagramSocket client = new DatagramSocket(0, LOOPBACK)) {
            client.setSoTimeout(60_000);
            client.send(new DatagramPacket(
                    query(name), query(name).length, wire.channel().getRemoteAddress()));
            DatagramPacket answer = new DatagramPacket(new byte[999], 999);
            client.receive(answer);
            return Wire.content(answer);
        }
    }

    private static byte[] query(String name) {
        return ("\0".repeat(12) + name + "\0\0\1\0\1").getBytes(StandardCharsets.US_ASCII);
    }

    private InetSocketAddress lookUp(boolean udp, int target) throws IOException {
        served.put(new Destination("11.1.1.1", port, udp), new InetSocketAddress(LOOPBACK, target));
        return new InetSocketAddress(new String(ask(SHOP, "\2db\5MESOS"), StandardCharsets.US_ASCII), port);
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
            gateway.refresh();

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
    void anAliasLeadsOutsideOnlyForOtherGroupsEvenWhileTheClusterIsStopped() throws IOException {
        assertThat(ask(SHOP, "\3api\4test")).asString().isEqualTo("127.77.0.130");
        assertThat(ask("bank.mesos", "\3api\4test")).isEqualTo(query("\3api\4test"));
        server.close();
        gateway.refresh();
        assertThat(ask(SHOP, "\3api\4test")).endsWith(127, 77, 0, 130);
        assertThat(ask(SHOP, "\3api\4test\4shop\5mesos")).endsWith(127, 77, 0, 130);
        assertThat(ask(SHOP, "\3new\4test")).startsWith(0, 0, 0x80, 0x82);
        assertThat(ask(SHOP, "\3www\4test")).isEqualTo(query("\3www\4test"));
        assertThat(ask(SHOP, "\2db\5mesos")).startsWith(0, 0, 0x80, 0x83);
    }

    @Test
    void aForwardIsInEffectWithTheAnswerAndYieldsToRelayedPorts() throws IOException {
        assertThat(server.counts()).isEmpty();
        String standIn = lookUp(true, peer.getLocalPort()).getHostString();
        assertThat(applied.forwards()).isEqualTo(Map.of(FORWARD.at(standIn), 7));
        assertThat(applied.ends(new Destination(standIn, port, false))).containsExactly(FORWARD.container());
        assertThat(applied.ends(new Destination(standIn, port, true))).containsExactly(standIn);
        assertThat(server.counts()).isEqualTo(Map.of(FORWARD, new Forward.Count(1, 2)));
    }

    @Test
    void whenAllAddressesAreTakenAnUnusedOneIsGivenAway() throws IOException {
        StandIns two = new StandIns(new Cidr(SUBNET.range().first(), 30), folder.resolve("two"));

        assertThat(Stream.of("a", "b", "c", "a").map(one -> two.assign(one, () -> Set.of("a"))))
                .containsExactly("127.77.0.1", "127.77.0.2", "127.77.0.2", "127.77.0.1");
    }
}
