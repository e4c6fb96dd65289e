package io.slipway.packages.repository;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import com.sun.net.httpserver.HttpServer;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.MediaTypes;
import io.slipway.cosmosapi.Repository;
import io.slipway.packages.bundle.BundleStore;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.runtime.time.Retry;
import io.slipway.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import java.util.zip.GZIPOutputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RemoteRepositoryTest {
    private static final String PACKAGES = """
        {"packages":[{"packagingVersion":"4.0","name":"far","version":"1","releaseVersion":0,"maintainer":"m",
          "description":"d","tags":[]}]}
        """;

    @TempDir
    private Path temp;

    private final List<String> accepts = Collections.synchronizedList(new ArrayList<>());
    private final List<String> agents = new ArrayList<>();
    private final SimulatedTime time = new SimulatedTime();
    private final ExecutorService readers = Executors.newCachedThreadPool();
    private final RemoteRepository remote = new RemoteRepository(Duration.ofMinutes(5), "cosmos/1 dcos/1.13", readers);
    private final RepositoryCache reader = new RepositoryCache(
            Runnable::run, remote, new BundleStore(Path.of("none"), time), time, Duration.ofMinutes(1));
    private HttpServer server;
    private int status = 200;
    private String type = MediaTypes.REPOSITORY_V4;
    private String body = PACKAGES;
    private boolean gzip = true;
    private String tag = "";

    /** Answers that wait for it do so in the middle of their bodies. */
    private final CountDownLatch release = new CountDownLatch(1);

    private volatile boolean hangs;

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.setExecutor(readers);
        server.createContext("/repo", exchange -> {
            if (!tag.isEmpty() && tag.equals(exchange.getRequestHeaders().getFirst("If-None-Match"))) {
                accepts.add("known");
                exchange.sendResponseHeaders(304, -1);
                exchange.close();
                return;
            }
            accepts.add(exchange.getRequestHeaders().getFirst("Accept"));
            agents.add(exchange.getRequestHeaders().getFirst("User-Agent"));
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            if (gzip) {
                exchange.getResponseHeaders().set("Content-Encoding", "gzip");
                ByteArrayOutputStream packed = new ByteArrayOutputStream();
                try (OutputStream out = new GZIPOutputStream(packed)) {
                    out.write(bytes);
                }
                bytes = packed.toByteArray();
            }
            exchange.getResponseHeaders().set("Content-Type", type);
            if (!tag.isEmpty()) {
                exchange.getResponseHeaders().set("ETag", tag);
            }
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes, 0, 5);
            if (hangs) {
                exchange.getResponseBody().flush();
                await(release);
            }
            exchange.getResponseBody().write(bytes, 5, bytes.length - 5);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        release.countDown();
        server.stop(0);
        readers.shutdownNow();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await(Await.seconds(), TimeUnit.SECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private Repository repository() {
        return new Repository("far", "http://127.0.0.1:" + server.getAddress().getPort() + "/repo");
    }

    private CosmosException failure() {
        CompletionException failure = catchThrowableOfType(
                CompletionException.class,
                () -> remote.fetch(repository(), "", size -> {})
                        .join()
                        .content()
                        .packages());
        return (CosmosException) failure.getCause();
    }

    @Test
    void asksAsCosmosDoesAndReadsGzip() {
        assertThat(remote.fetch(repository(), "", size -> {}).join().content().packages())
                .hasSize(1);
        assertThat(accepts)
                .containsExactly("application/vnd.dcos.universe.repo+json;charset=utf-8;version=v5,"
                        + " application/vnd.dcos.universe.repo+json;charset=utf-8;version=v4,"
                        + " application/vnd.dcos.universe.repo+json;charset=utf-8;version=v3");
        assertThat(agents).containsExactly("cosmos/1 dcos/1.13");
    }

    @Test
    void refusesAnotherContentType() {
        type = "application/json";
        gzip = false;
        assertThat(failure().error().type()).isEqualTo("UnsupportedContentType");
        assertThat(failure()).hasMessageContaining("[application/json]");
    }

    @Test
    void tellsStatusAndBrokenJson() {
        status = 404;
        assertThat(failure().error().type()).isEqualTo("UniverseClientHttpError");
        assertThat(failure().error().status()).isEqualTo(500);
        status = 200;
        body = "{\"packages\":[{\"name\":\"x\"}]}";
        assertThat(failure()).hasMessageContaining("packages[0] (x)").hasMessageContaining("packagingVersion");
    }

    @Test
    void leavesOutOnlyThePackageThatIsBroken() {
        body = PACKAGES.replace("[{", "[{\"name\":\"x\"}, 5, {");
        assertThat(remote.fetch(repository(), "", size -> {}).join().content().packages())
                .hasSize(1);
    }

    @Test
    void keepsAnAnswerForAWhileAndTheLastOneWhenItIsDown() {
        assertThat(reader.contents(repository()).join().packages()).hasSize(1);
        assertThat(reader.contents(repository()).join().packages()).hasSize(1);
        assertThat(accepts).hasSize(1);
        time.advance(Duration.ofSeconds(61));
        status = 503;
        RepositoryContent down = Retry.every(Duration.ZERO)
                .attempts(30)
                .poll(() -> reader.contents(repository()).join(), content -> content.failure() != null);
        assertThat(down.packages()).hasSize(1);
        assertThat(down.failure()).isNotNull();
        int asked = accepts.size();
        assertThat(asked).as("one read, with retries while there is time").isBetween(2, 4);

        RepositoryContent stillDown = reader.contents(repository()).join();
        assertThat(stillDown.failure()).isNotNull();
        assertThat(accepts).as("one that is down is not asked on every request").hasSize(asked);
        time.advance(Duration.ofSeconds(61));
        status = 200;
        assertThat(reader.contents(repository()).join().failure()).isNull();
    }

    @Test
    void allWhoAskAtOnceShareOneAnswer() throws Exception {
        hangs = true;
        List<CompletableFuture<RepositoryContent>> asked =
                Stream.generate(() -> reader.contents(repository())).limit(16).toList();
        release.countDown();
        for (CompletableFuture<RepositoryContent> one : asked) {
            assertThat(one.get(Await.seconds(), TimeUnit.SECONDS).packages()).hasSize(1);
        }
        assertThat(accepts).hasSize(1);
    }

    @Test
    void oneThatHangsAnswersWithWhatIsKnown() throws Exception {
        reader.contents(repository()).join();
        time.advance(Duration.ofSeconds(61));
        hangs = true;
        RepositoryContent known = reader.contents(repository()).get(Await.seconds(), TimeUnit.SECONDS);
        assertThat(known.packages()).hasSize(1);
    }

    @Test
    void oneThatStopsInTheMiddleOfItsAnswerIsGivenUp() throws Exception {
        RemoteRepository impatient = new RemoteRepository(Duration.ofSeconds(1), "test", readers);
        RepositoryCache cache = new RepositoryCache(
                Runnable::run, impatient, new BundleStore(Path.of("none"), time), time, Duration.ofMinutes(1));
        hangs = true;
        RepositoryContent contents = cache.contents(repository()).get(Await.seconds(), TimeUnit.SECONDS);
        assertThat(contents.failure()).isNotNull();
        assertThat(contents.failure().message()).contains("received nothing for 1000 ms");
    }

    @Test
    void oneThatWasDownAndHangsNowDelaysRequestsByTwoSeconds() throws Exception {
        status = 503;
        reader.contents(repository()).join();
        time.advance(Duration.ofSeconds(61));
        status = 200;
        hangs = true;
        RepositoryContent contents = reader.contents(repository()).get(Await.seconds(), TimeUnit.SECONDS);
        assertThat(contents.packages()).isEmpty();
        assertThat(contents.failure()).isNotNull();
        assertThat(contents.failure().message()).contains("status 503");
    }

    @Test
    void aRepositoryThatHasNotChangedIsNotSentAgain() {
        tag = "\"v1\"";
        reader.contents(repository()).join();
        time.advance(Duration.ofSeconds(61));
        assertThat(reader.contents(repository()).join().packages()).hasSize(1);
        assertThat(accepts).hasSize(2).contains("known");
    }

    @Test
    void aRepositoryThatIsNotInUseAnyMoreIsForgotten() {
        reader.contents(repository()).join();
        reader.retain(List.of());
        reader.contents(repository()).join();
        assertThat(accepts).hasSize(2);
    }

    @Test
    void oneThatNobodyHasTimeToReadIsReadWhenSomebodyHas() throws Exception {
        boolean[] busy = {true};
        Executor worker = task -> {
            if (busy[0]) {
                throw new RejectedExecutionException("the queue is full");
            }
            task.run();
        };
        RepositoryCache folders = new RepositoryCache(
                worker, remote, new BundleStore(Path.of("none"), time), time, Duration.ofMinutes(1));
        Repository empty = new Repository("near", temp.toUri().toString());

        assertThat(folders.contents(empty)
                        .get(Await.seconds(), TimeUnit.SECONDS)
                        .failure())
                .isNotNull();
        busy[0] = false;
        assertThat(folders.contents(empty)
                        .get(Await.seconds(), TimeUnit.SECONDS)
                        .failure())
                .isNull();
    }

    @Test
    void textAfterThePackagesIsRefused() {
        body = PACKAGES + "{}";
        assertThat(failure().error().type()).isEqualTo("JsonDecodingError");
        assertThat(failure()).hasMessageContaining("there is more text after the object with the packages");
    }

    @Test
    void oneThatIsDeeperThanParsersGoIsRefused() {
        body = PACKAGES.replace("\"tags\":[]", "\"tags\":[" + "[".repeat(1100) + "]".repeat(1100) + "]");
        assertThat(failure().error().type()).isEqualTo("JsonParsingError");
        assertThat(failure()).hasMessageContaining("nesting depth");
    }

    @Test
    void ofAFieldThatOccursTwiceTheLastOneCounts() {
        body = PACKAGES.replace("\"description\"", "\"description\":\"old\",\"description\"");
        assertThat(remote.fetch(repository(), "", size -> {}).join().content().packages())
                .extracting(StoredPackage::description)
                .containsExactly("d");
    }

    @Test
    void anAnswerThatEndsTooEarlyIsNoJson() {
        body = PACKAGES.substring(0, PACKAGES.length() / 2);
        assertThat(failure().error().type()).isEqualTo("JsonParsingError");
        assertThat(failure()).hasMessageNotContaining("REDACTED").hasMessageNotContaining("StreamRead");
    }
}
