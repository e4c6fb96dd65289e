package io.slipway.artifacts.image;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.slipway.artifacts.Fetcher;
import io.slipway.artifacts.cache.StoredFile;
import io.slipway.artifacts.testing.Fetchers;
import io.slipway.artifacts.testing.PlainFront;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Downloads are from a registry that works as Docker Hub does: with tokens, an index, and blobs elsewhere. */
class ImageTest {
    private static final RegistryLogin ALICE = new RegistryLogin("alice", "a:b", "");

    @TempDir
    Path folder;

    private final Map<String, String> files = new ConcurrentHashMap<>();
    private HttpServer server;
    private PlainFront front;
    private String registry;
    private final AtomicInteger tokens = new AtomicInteger();
    private final AtomicInteger overloads = new AtomicInteger();

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        front = new PlainFront(server.getAddress().getPort());
        registry = "127.0.0.1:" + front.port();
        server.createContext("/", this::answer);
        server.start();
        String arm = add("{'config':{'digest':'%s'},'layers':[{'digest':'%s'}]}"
                .formatted(add("{'os':'linux','architecture':'arm64'}"), add("a layer")));
        files.put(
                "1",
                ("{'manifests':[{'digest':'sha256:0','platform':{'os':'linux','architecture':'s390x'}},{'digest':'"
                                + arm + "','platform':{'os':'linux','architecture':'arm64','variant':'v8'}}]}")
                        .replace('\'', '"'));
    }

    @AfterEach
    void stop() throws IOException {
        front.close();
        server.stop(0);
    }

    private String add(String content) {
        String text = content.replace('\'', '"');
        files.put("sha256:" + Sha256.of(text), text);
        return "sha256:" + Sha256.of(text);
    }

    private void answer(HttpExchange exchange) throws IOException {
        String path = exchange.getRequestURI().getPath();
        String name = path.substring(path.lastIndexOf('/') + 1);
        String authorization = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"));
        if (overloads.getAndDecrement() > 0) {
            send(exchange, 503, "busy");
        } else if (name.equals("moved")) {
            exchange.getResponseHeaders().add("Location", "1");
            send(exchange, 307, "elsewhere");
        } else if (exchange.getRequestMethod().equals("POST")) {
            String form = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
            send(exchange, form.endsWith("&refresh_token=a%2Bb") ? 200 : 401, "{\"access_token\":\"good\"}");
        } else if (path.equals("/token")) {
            tokens.incrementAndGet();
            boolean known = authorization.equals(ALICE.basic())
                    && exchange.getRequestURI().getQuery().equals("service=hub&scope=repository:team/web:pull");
            send(exchange, 200, known ? "{\"token\":\"good\"}" : "{\"token\":\"anonymous\"}");
        } else if (path.startsWith("/storage/")) {
            send(exchange, authorization.equals("null") ? 200 : 400, files.get(name));
        } else if (!authorization.equals("Bearer good")) {
            exchange.getResponseHeaders()
                    .add("WWW-Authenticate", "Bearer realm=\"http://" + registry + "/token\",service=\"hub\"");
            send(exchange, 401, "{\"errors\":[{\"message\":\"authentication required\"}]}");
        } else if (path.contains("/blobs/")) {
            exchange.getResponseHeaders().add("Location", "/storage/" + name);
            send(exchange, 307, "elsewhere");
        } else {
            String unknown = "{\"errors\":[{\"message\":\"manifest unknown\"}]}";
            send(exchange, files.containsKey(name) ? 200 : 404, files.getOrDefault(name, unknown));
        }
    }

    private static void send(HttpExchange exchange, int status, String text) throws IOException {
        byte[] body = text.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(status, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private StoredFile download(String cache, String version, String platform, RegistryLogin login) {
        try (Fetcher fetcher = Fetchers.at(folder.resolve(cache), null, null)) {
            var order = new ImageDownload.Order(ImageName.parse(registry + "/team/web" + version), platform, login);
            return fetcher.store(order, progress -> {}, new Cancellation());
        }
    }

    @Test
    void theSameImageGivesTheSameArchive() throws IOException {
        StoredFile archive = download("one", ":1", "linux/arm64", ALICE);
        assertThat(download("two", ":1", "linux/arm64", ALICE).sha256()).isEqualTo(archive.sha256());
        byte[] manifest = ImageArchive.firstFile(Files.newInputStream(archive.path()), 1000);
        assertThat(new String(manifest, StandardCharsets.UTF_8))
                .contains("\"RepoTags\":[\"" + registry + "/team/web:1\"]", Sha256.of("a layer") + ".tar");
    }

    @Test
    void anArchiveOnlyStandsForItsOwnImage() throws IOException {
        Path archive = download("c", ":1", "linux/arm64", ALICE).path();
        Path other = Files.write(folder.resolve("other.tar"), ImageArchive.ofProgram("run", new byte[] {'x'}));
        ImageName web = ImageName.parse(registry + "/team/web:1");

        assertThat(ImageArchive.isOf(web, archive)).isTrue();
        assertThat(ImageArchive.isOf(ImageName.parse(registry + "/bank/web:1"), archive))
                .isFalse();
        assertThat(ImageArchive.isOf(web, other)).isFalse();
    }

    @Test
    void followsRedirectsAndRetriesForManifestsWithOneToken() {
        overloads.set(1);
        assertThat(download("c", ":moved", "linux/arm64", ALICE).path()).isNotEmptyFile();
        assertThat(tokens).hasValue(1);
    }

    @Test
    void logsInWithAnIdentityToken() {
        assertThat(download("c", ":1", "linux/arm64", new RegistryLogin("", "", "a+b"))
                        .path())
                .isNotEmptyFile();
    }

    @Test
    void namesWhatIsWrong() {
        assertThatThrownBy(() -> download("c", ":1", "linux/arm64", null))
                .hasMessageContaining("401 authentication required; check the name, and give a login for");
        assertThatThrownBy(() -> download("c", ":2", "linux/arm64", ALICE)).hasMessageContaining("manifest unknown");
        assertThatThrownBy(() -> download("c", ":1", "linux/amd64", ALICE))
                .hasMessageContaining("it is for linux/s390x, linux/arm64/v8, not for linux/amd64");
        files.put("sha256:" + Sha256.of("a layer"), "another one");
        assertThatThrownBy(() -> download("c", ":1", "linux/arm64", ALICE)).hasMessageContaining("SHA-256");
        files.put("sha256:" + "0".repeat(64), files.get("1"));
        assertThatThrownBy(() -> download("c", "@sha256:" + "0".repeat(64), "linux/arm64", ALICE))
                .hasMessageContaining("does not have the digest");
    }

    @ParameterizedTest
    @CsvSource({
        "nginx, docker.io/library/nginx:latest",
        "index.docker.io/nginx:1.9.14, docker.io/library/nginx:1.9.14",
        "mesosphere/marathon-lb:v1.14.0, docker.io/mesosphere/marathon-lb:v1.14.0",
        "localhost/a, localhost/a:latest",
        "registry:5000/a/b__c/d--e:X_1, registry:5000/a/b__c/d--e:X_1"
    })
    void completesNames(String text, String complete) {
        assertThat(ImageName.parse(text)).hasToString(complete);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "Nginx", "nginx:", "a b", "../containers", "https://a.example/b", "a@sha256:1", "a?b"})
    void refusesOtherTexts(String text) {
        assertThat(ImageName.find(text)).isEmpty();
    }

    private static Optional<RegistryLogin> login(String config, Charset charset) {
        return RegistryLogin.find(config.replace('\'', '"').getBytes(charset), "docker.io", "the file");
    }

    @Test
    void readsLoginsAsToolsAndPeopleWriteThem() {
        String hub = "'https://index.docker.io/v1/'";
        assertThat(login("{'auths':{" + hub + ":{'auth':'YWxpY2U6YTpi'}}}", StandardCharsets.UTF_16))
                .contains(ALICE);
        assertThat(login("\uFEFF{" + hub + ":{'auth':'YWxpY2U6YTpiCg=='}}", StandardCharsets.UTF_8))
                .contains(ALICE);
        assertThat(login("{'auths':{'docker.io':{'username':'alice','password':'a:b'}}}", StandardCharsets.UTF_8))
                .contains(ALICE);
        assertThat(login("{'auths':{" + hub + ":{},'other.io':{'auth':'YTpi'}}}", StandardCharsets.UTF_8))
                .isEmpty();
        assertThatThrownBy(() -> login("alice:hunter2", StandardCharsets.UTF_8))
                .hasMessageContaining("the file is not a Docker configuration")
                .hasMessageNotContaining("hunter2");
    }
}
