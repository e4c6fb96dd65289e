package io.slipway.installerchecks;

import com.sun.net.httpserver.HttpServer;
import io.slipway.testing.Commands;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;

/** A copy of the release, signed with a new key, on a web server. */
final class Downloads implements AutoCloseable {
    private final Path folder;
    private final String key;
    private final HttpServer server;

    /** @param address of this machine, at which the server listens */
    Downloads(Path scratch, String address) throws IOException {
        folder = scratch.resolve("downloads");
        Commands.run("cp", "-r", Release.toInstall().sums().getParent().toString(), folder.toString());
        key = newKey(scratch.resolve("publisher"));
        Commands.run(
                "minisign",
                "-S",
                "-s",
                scratch + "/publisher",
                "-m",
                file("SHA256SUMS").toString());
        server = HttpServer.create(new InetSocketAddress(address, 0), 0);
        server.createContext("/", exchange -> {
            try (exchange) {
                Path file = file(exchange.getRequestURI().getPath().replace("/", ""));
                boolean found = Files.isRegularFile(file);
                exchange.sendResponseHeaders(found ? 200 : 404, found ? Files.size(file) : -1);
                if (found) {
                    Files.copy(file, exchange.getResponseBody());
                }
            }
        });
        server.start();
    }

    /** Writes a secret key without a password, and returns its public key. */
    static String newKey(Path secret) throws IOException {
        Commands.run("minisign", "-G", "-W", "-s", secret.toString(), "-p", secret + ".pub");
        return Files.readAllLines(Path.of(secret + ".pub")).get(1);
    }

    String key() {
        return key;
    }

    String url() {
        return "http://" + server.getAddress().getHostString() + ":"
                + server.getAddress().getPort();
    }

    Path file(String name) {
        return folder.resolve(name);
    }

    /** Changes one byte of a file while something runs. */
    void withChangedByte(String name, long position, Runnable action) throws IOException {
        try (RandomAccessFile file = new RandomAccessFile(file(name).toFile(), "rw")) {
            file.seek(position);
            int before = file.read();
            file.seek(position);
            file.write(before == 'a' ? 'b' : 'a');
            try {
                action.run();
            } finally {
                file.seek(position);
                file.write(before);
            }
        }
    }

    @Override
    public void close() {
        server.stop(0);
    }
}
