package io.slipway.universe.discovery.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.slipway.runtime.loop.Daemons;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ConsoleServerTest {
    @TempDir
    Path folder;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final ByteArrayOutputStream errors = new ByteArrayOutputStream();
    private ConsoleServer server;

    private Path serve(ConsoleCommand command) throws IOException {
        server = new ConsoleServer(folder.resolve("c/s"), command);
        Daemons.start("console", server::accept);
        return folder.resolve("c/s");
    }

    @AfterEach
    void close() throws IOException {
        server.close();
    }

    private int run(Path socket, byte[] input) {
        return ConsoleClient.run(
                socket,
                List.of("a b", ""),
                new ByteArrayInputStream(input),
                new PrintStream(output),
                new PrintStream(errors));
    }

    @Test
    void passesEverythingUnchanged() throws IOException {
        byte[] input = new byte[3_000_000];
        new Random(1).nextBytes(input);
        Path socket = serve((arguments, in, out, err) -> {
            in.transferTo(out);
            err.println(arguments);
            return 7;
        });

        assertThat(run(socket, input)).isEqualTo(7);
        assertThat(Arrays.mismatch(output.toByteArray(), input)).isEqualTo(-1);
        assertThat(errors).hasToString("[a b, ]\n");
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(socket.getParent())))
                .isEqualTo("rwx------");
    }

    @Test
    void failuresAreShownDespiteUnreadInputAndFreeTheirPlace() throws IOException {
        Path socket = serve((arguments, in, out, err) -> {
            throw new IllegalStateException("broken.");
        });
        for (int i = 0; i < 10; i++) {
            assertThat(run(socket, new byte[1_000_000])).isEqualTo(1);
        }
        assertThat(errors).hasToString("slipway: broken.\n".repeat(10));
    }

    @Test
    void aCommandNoticesThatItsUserHasGone() throws Exception {
        CompletableFuture<List<Throwable>> noticed = new CompletableFuture<>();
        Path socket = serve((arguments, in, out, err) -> {
            noticed.complete(Arrays.asList(catchThrowable(in::readAllBytes), catchThrowable(out::flush)));
            return 0;
        });
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            new Wire(channel).send(Wire.Kind.START);
            new Wire(channel).send(Wire.Kind.INPUT, (byte) 'x');
        }
        assertThat(noticed.get()).allMatch(IOException.class::isInstance);
    }
}
