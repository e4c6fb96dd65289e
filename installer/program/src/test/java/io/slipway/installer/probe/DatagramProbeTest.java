package io.slipway.installer.probe;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.net.DatagramSocket;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class DatagramProbeTest {
    @Test
    void reportsTheLargestPacketOfASender() throws Exception {
        ByteArrayOutputStream said = new ByteArrayOutputStream();
        try (DatagramSocket socket = new DatagramSocket(0, InetAddress.getLoopbackAddress())) {
            socket.setSoTimeout(100);
            DatagramProbe.send("a-1.example", (InetSocketAddress) socket.getLocalSocketAddress(), 1211);
            DatagramProbe.listen(socket, new PrintStream(said, true, StandardCharsets.UTF_8));
        }
        assertThat(said.toString(StandardCharsets.UTF_8).lines()).containsExactly("a-1.example=1211");
    }
}
