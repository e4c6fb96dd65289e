package io.slipway.vips.proxy;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.runtime.loop.Blocking;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Ports;
import io.slipway.vips.TestTables;
import io.slipway.vips.table.VipTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.DatagramPacket;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class ProxyPathTest {
    private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

    private final ProxyPath proxy = new ProxyPath(Clock.system(), LocalAddresses.SHARED);
    private final ServerSocket one = new ServerSocket(0, 50, LOOPBACK);
    private final ServerSocket two = new ServerSocket(0, 50, LOOPBACK);
    private final int port = Ports.free();

    ProxyPathTest() throws IOException {}

    @AfterEach
    void close() throws IOException {
        proxy.close();
        one.close();
        two.close();
    }

    private void route(int... backends) {
        proxy.apply(TestTables.of("tcp", port, backends));
    }

    private static void assertJoined(Socket from, Socket to) throws IOException {
        from.getOutputStream().write(7);
        assertThat(to.getInputStream().read()).isEqualTo(7);
    }

    @Test
    void passesOnMoreThanBuffersHoldAndEndsEachDirectionByItself() throws IOException {
        byte[] data = new byte[20_000_000];
        new Random(1).nextBytes(data);
        route(one.getLocalPort());
        try (Socket client = new Socket(LOOPBACK, port);
                Socket server = one.accept()) {
            assertThat(Arrays.equals(transfer(data, client, server), data)).isTrue();
            assertThat(Arrays.equals(transfer(data, server, client), data)).isTrue();
        }
    }

    private static byte[] transfer(byte[] data, Socket from, Socket to) throws IOException {
        CompletableFuture<Void> sent = CompletableFuture.runAsync(
                () -> {
                    try {
                        from.getOutputStream().write(data);
                        from.shutdownOutput();
                    } catch (IOException e) {
                        throw new UncheckedIOException(e);
                    }
                },
                Blocking.THREADS);
        byte[] received = to.getInputStream().readAllBytes();
        sent.join();
        return received;
    }

    @Test
    void takesTurnsAndLeavesOpenConnectionsAlone() throws IOException {
        route(one.getLocalPort(), two.getLocalPort());
        try (Socket first = new Socket(LOOPBACK, port);
                Socket atOne = one.accept();
                Socket second = new Socket(LOOPBACK, port);
                Socket atTwo = two.accept()) {
            assertJoined(first, atOne);
            assertJoined(atTwo, second);
            assertThat(proxy.usage()).hasSize(2).allMatch(usage -> usage.open() == 1 && usage.total() == 1);

            route();

            assertThatThrownBy(() -> new Socket(LOOPBACK, port).close()).isInstanceOf(ConnectException.class);
            assertJoined(atOne, first);
            assertJoined(second, atTwo);
        }
    }

    @Test
    void triesAnotherBackendIfOneRefusesAndPassesOnAReset() throws IOException {
        route(one.getLocalPort(), two.getLocalPort());
        one.close();
        try (Socket client = new Socket(LOOPBACK, port)) {
            try (Socket server = two.accept()) {
                assertJoined(client, server);
                server.setSoLinger(true, 0);
            }
            assertThatThrownBy(() -> client.getInputStream().read()).isInstanceOf(SocketException.class);
        }
    }

    @Test
    void reportsAPortThatItCannotOrMustNotTake() throws IOException {
        VipTable taken = TestTables.of("tcp", one.getLocalPort(), two.getLocalPort());
        proxy.apply(taken);
        assertThat(proxy.problems())
                .singleElement()
                .asString()
                .contains("cannot listen at 127.0.0.1:" + one.getLocalPort());
        one.close();
        proxy.apply(taken);
        assertThat(proxy.problems()).isEmpty();

        route(port);
        assertThat(proxy.problems()).singleElement().asString().contains("the port that its tasks need");
        new ServerSocket(port, 1, LOOPBACK).close();
    }

    @Test
    void aUdpClientStaysWithItsBackendUntilThatGoes() throws IOException {
        try (DatagramSocket client = new DatagramSocket(0, LOOPBACK);
                DatagramSocket first = new DatagramSocket(0, LOOPBACK);
                DatagramSocket second = new DatagramSocket(0, LOOPBACK)) {
            client.connect(LOOPBACK, port);
            proxy.apply(TestTables.of("udp", port, first.getLocalPort(), second.getLocalPort()));
            assertEchoed(client, first);
            assertEchoed(client, first);
            proxy.apply(TestTables.of("udp", port, second.getLocalPort()));
            assertEchoed(client, second);
        }
    }

    private static void assertEchoed(DatagramSocket client, DatagramSocket backend) throws IOException {
        client.setSoTimeout(60_000);
        backend.setSoTimeout(60_000);
        client.send(new DatagramPacket(new byte[] {1, 2, 3}, 3));
        DatagramPacket there = new DatagramPacket(new byte[9], 9);
        backend.receive(there);
        backend.send(there);
        DatagramPacket back = new DatagramPacket(new byte[9], 9);
        client.receive(back);
        assertThat(Arrays.copyOf(back.getData(), back.getLength())).containsExactly(1, 2, 3);
    }

    @Test
    void resetsOnlyTheConnectionsOfABackendThatHasVanished() throws IOException {
        VipTable table = TestTables.of("tcp", port, one.getLocalPort(), two.getLocalPort());
        proxy.apply(table);
        try (Socket first = new Socket(LOOPBACK, port);
                Socket atOne = one.accept();
                Socket second = new Socket(LOOPBACK, port);
                Socket atTwo = two.accept()) {
            assertJoined(first, atOne);
            first.setSoTimeout(60_000);

            table.vips()
                    .values()
                    .forEach(vip -> proxy.disconnect(vip, vip.backends().get(0)));

            assertThatThrownBy(() -> first.getInputStream().read()).isInstanceOf(SocketException.class);
            assertJoined(second, atTwo);
        }
    }
}
