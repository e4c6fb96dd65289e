package io.slipway.agent.exec;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.api.Test;

@Needs(Need.LINUX)
class ListenersTest {
    @Test
    void aListenerBelongsOnlyToItsProcess() throws IOException {
        Process other = new ProcessBuilder("cat").start();
        try (ServerSocket own = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            assertThat(Listeners.of(List.of(ProcessHandle.current().pid())).orElseThrow())
                    .contains((InetSocketAddress) own.getLocalSocketAddress());
            assertThat(Listeners.of(List.of(other.pid()))).hasValue(List.of());
            assertThat(Listeners.of(List.of())).isEmpty();
        } finally {
            other.destroy();
        }
    }
}
