package io.slipway.packages.repository;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.slipway.cosmosapi.MediaTypes;
import io.slipway.cosmosapi.Repository;
import io.slipway.packages.bundle.BundleStore;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.SlowTest;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * A repository with the number and size of the packages of the whole Universe, read with less memory than its text.
 * One more package would need more than the whole memory, and is skipped.
 */
@SlowTest
class LargeRepositoryTest {
    private static final int PACKAGES = 1_235;
    private static final int TEMPLATE_BYTES = 57_000;
    private static final int ASKING = 16;
    private static final int FIELDS_OF_HUGE_PACKAGE = 1_000_000;

    @Test
    void sixteenSearchesAtOnceNeedLittleMemory() throws Exception {
        Process process = new ProcessBuilder(
                        System.getProperty("java.home") + "/bin/java",
                        "-Xmx64m",
                        "-XX:+UseSerialGC",
                        "-XX:+ExitOnOutOfMemoryError",
                        "-cp",
                        System.getProperty("java.class.path"),
                        LargeRepositoryTest.class.getName())
                .redirectErrorStream(true)
                .start();
        String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor(120, TimeUnit.SECONDS)).isTrue();
        assertThat(process.exitValue()).as(said).isZero();
    }

    /** Exits with 0 when all who ask have got all packages. */
    public static void main(String[] arguments) throws IOException {
        ExecutorService threads = Executors.newCachedThreadPool();
        HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.setExecutor(threads);
        server.createContext("/", exchange -> {
            exchange.getResponseHeaders().set("Content-Type", MediaTypes.REPOSITORY_V4);
            exchange.sendResponseHeaders(200, 0);
            try (OutputStream out = new BufferedOutputStream(exchange.getResponseBody(), 1 << 16)) {
                write(out);
            }
        });
        server.start();
        RemoteRepository remote = new RemoteRepository(Duration.ofSeconds(20), "test", threads);
        RepositoryCache reader = new RepositoryCache(
                threads,
                remote,
                new BundleStore(Path.of("none"), Clock.system()),
                Clock.system(),
                Duration.ofMinutes(1));
        Repository repository = new Repository(
                "large", "http://127.0.0.1:" + server.getAddress().getPort() + "/");
        List<CompletableFuture<RepositoryContent>> asked =
                Stream.generate(() -> reader.contents(repository)).limit(ASKING).toList();
        boolean whole = asked.stream()
                .allMatch(one -> Catalog.of(List.of(one.join())).search("").size() == PACKAGES);
        if (!whole) {
            System.out.println(asked.get(0).join().failure());
        }
        Runtime.getRuntime().halt(whole ? 0 : 1);
    }

    private static void write(OutputStream out) throws IOException {
        Random random = new Random(1);
        byte[] words = new byte[TEMPLATE_BYTES];
        out.write("{\"packages\":[".getBytes(StandardCharsets.UTF_8));
        writeHugePackage(out);
        for (int i = 0; i < PACKAGES; i++) {
            for (int at = 0; at < words.length; at++) {
                words[at] = (byte) (at % 24 == 0 ? 'a' + random.nextInt(26) : 'x');
            }
            String head = "," + head("p" + i) + "\"marathon\":{\"v2AppMustacheTemplate\":\"";
            out.write(head.getBytes(StandardCharsets.UTF_8));
            out.write(words);
            out.write("\"}}".getBytes(StandardCharsets.UTF_8));
        }
        out.write("]}".getBytes(StandardCharsets.UTF_8));
    }

    private static String head(String name) {
        return "{\"packagingVersion\":\"4.0\",\"name\":\"" + name
                + "\",\"version\":\"1\",\"releaseVersion\":0,\"maintainer\":\"m\",\"description\":\"d\",\"tags\":[],";
    }

    private static void writeHugePackage(OutputStream out) throws IOException {
        out.write((head("huge") + "\"config\":{\"type\":\"object\"").getBytes(StandardCharsets.UTF_8));
        for (int i = 0; i < FIELDS_OF_HUGE_PACKAGE; i++) {
            out.write((",\"o" + i + "\":{\"type\":\"string\"}").getBytes(StandardCharsets.UTF_8));
        }
        out.write("}}".getBytes(StandardCharsets.UTF_8));
    }
}
