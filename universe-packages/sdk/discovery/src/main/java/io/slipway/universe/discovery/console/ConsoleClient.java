package io.slipway.universe.discovery.console;

import io.slipway.runtime.loop.Daemons;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.net.UnixDomainSocketAddress;
import java.nio.channels.SocketChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;

/** Connects its arguments, input, output and exit code with the {@link ConsoleServer} of the task in which it runs. */
public final class ConsoleClient {
    private ConsoleClient() {}

    /** The program. */
    public static void main(String[] args) {
        System.exit(run(Wire.SOCKET, List.of(args), System.in, System.out, System.err));
    }

    static int run(Path socket, List<String> arguments, InputStream in, PrintStream out, PrintStream err) {
        try (SocketChannel channel = SocketChannel.open(UnixDomainSocketAddress.of(socket))) {
            Wire wire = new Wire(channel);
            for (String argument : arguments) {
                wire.send(Wire.Kind.ARGUMENT, argument.getBytes(StandardCharsets.UTF_8));
            }
            wire.send(Wire.Kind.START);
            Daemons.start("input", () -> feed(in, wire));
            while (!out.checkError()) {
                Wire.Frame frame = wire.receive();
                if (frame.kind() == Wire.Kind.EXIT) {
                    return frame.bytes().get();
                }
                byte[] bytes = new byte[frame.bytes().remaining()];
                frame.bytes().get(bytes);
                (frame.kind() == Wire.Kind.ERROR ? err : out).write(bytes);
            }
        } catch (IOException e) {
            err.println("slipway: the node has stopped or is paused: " + e.getMessage() + ".");
        }
        return 1;
    }

    private static void feed(InputStream in, Wire wire) {
        byte[] buffer = new byte[Wire.FRAME_MAX];
        try {
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer)) {
                wire.send(Wire.Kind.INPUT, buffer, 0, count);
            }
            wire.send(Wire.Kind.END_OF_INPUT);
        } catch (IOException e) {
            return; // the command has ended without reading all
        }
    }
}
