package io.slipway.universe.discovery.console;

import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Pause;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.net.StandardProtocolFamily;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Semaphore;

/**
 * Runs commands for {@link ConsoleClient} in the process of a node, which has the libraries and passwords for them. A
 * second JVM with those libraries would not fit into the task's memory. Only the task's user can open the socket, so
 * users need the permission to run commands in the task.
 */
public final class ConsoleServer implements AutoCloseable {
    private static final int SESSIONS = 8;

    private final ServerSocketChannel server;
    private final ConsoleCommand command;
    private final Semaphore free = new Semaphore(SESSIONS);

    ConsoleServer(Path socket, ConsoleCommand command) throws IOException {
        Path folder = Files.createDirectories(Objects.requireNonNull(socket.getParent()));
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));
        Files.deleteIfExists(socket);
        this.command = command;
        this.server = ServerSocketChannel.open(StandardProtocolFamily.UNIX).bind(UnixDomainSocketAddress.of(socket));
    }

    /** Serves in the sandbox until the process ends. The node runs on if its file system has no sockets. */
    public static void start(ConsoleCommand command) {
        try {
            Daemons.start("console", new ConsoleServer(Wire.SOCKET, command)::accept);
        } catch (IOException e) {
            System.err.println("this node has no console: cannot listen at " + Wire.SOCKET + ": " + e.getMessage());
        }
    }

    void accept() {
        while (server.isOpen()) {
            try {
                SocketChannel client = server.accept();
                Daemons.start("console-session", () -> serve(client));
            } catch (IOException e) {
                Pause.unlessInterrupted(Duration.ofSeconds(1)); // such as too many open files
            }
        }
    }

    private void serve(SocketChannel client) {
        try (client) {
            Wire wire = new Wire(client);
            List<String> arguments = new ArrayList<>();
            for (Wire.Frame frame = wire.receive(); frame.kind() == Wire.Kind.ARGUMENT; frame = wire.receive()) {
                arguments.add(StandardCharsets.UTF_8.decode(frame.bytes()).toString());
            }
            wire.send(Wire.Kind.EXIT, (byte) run(arguments, wire));
        } catch (IOException e) {
            return; // the user has gone
        }
    }

    private int run(List<String> arguments, Wire wire) throws IOException {
        PrintStream err = new PrintStream(wire.output(Wire.Kind.ERROR), true, StandardCharsets.UTF_8);
        if (!free.tryAcquire()) {
            err.println("slipway: this node already runs " + SESSIONS + " such commands; end one of them.");
            return 1;
        }
        try (OutputStream out = wire.output(Wire.Kind.OUTPUT)) {
            return command.run(arguments, wire.input(), out, err);
        } catch (RuntimeException | LinkageError e) {
            err.println("slipway: " + Objects.requireNonNullElse(e.getMessage(), e.toString()));
            return 1;
        } finally {
            free.release();
        }
    }

    @Override
    public void close() throws IOException {
        server.close();
    }
}
