package io.slipway.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;

/** An S3 server on loopback with the empty bucket {@code backups}. It needs {@link Need#MINIO}. */
public final class Minio implements AutoCloseable {
    /** Its only key. */
    public static final String CREDENTIALS = "tester:the:secret";

    private final String address = "127.0.0.1:" + Ports.free();
    private final Process process;

    /** Starts it, and does not wait until it serves. */
    public Minio(Path folder) throws IOException {
        this(folder, Map.of());
    }

    /** The same with further variables. */
    public Minio(Path folder, Map<String, String> settings) throws IOException {
        Files.createDirectories(folder.resolve("data/backups"));
        ProcessBuilder server = new ProcessBuilder(
                UserCache.installed("minio/bin/minio").toString(), "server", "--quiet", "--address", address, "data");
        server.environment().clear();
        server.environment()
                .putAll(Map.of(
                        "HOME",
                        folder.toString(),
                        "MINIO_UPDATE",
                        "off",
                        "MINIO_BROWSER",
                        "off",
                        "MINIO_ROOT_USER",
                        "tester",
                        "MINIO_ROOT_PASSWORD",
                        "the:secret"));
        server.environment().putAll(settings);
        process = server.directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("log").toFile())
                .start();
    }

    public String endpoint() {
        return "http://" + address;
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
