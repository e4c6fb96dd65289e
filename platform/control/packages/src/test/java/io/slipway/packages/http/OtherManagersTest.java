package io.slipway.packages.http;

import static io.slipway.packages.http.TestCosmos.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpServer;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Services that do a part of the package manager's work themselves, and what older package managers left. */
class OtherManagersTest {
    private final TestCosmos cosmos = new TestCosmos();
    private final List<String> asked = Collections.synchronizedList(new ArrayList<>());
    private HttpServer server;
    private volatile String answer = "{}";

    @BeforeEach
    void serve() throws IOException {
        server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
        server.createContext("/", exchange -> {
            asked.add(exchange.getRequestMethod() + " " + exchange.getRequestURI());
            byte[] body = answer.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void close() {
        cosmos.close();
        server.stop(0);
    }

    private HttpResponse.Full install(String body) {
        return cosmos.post("/package/install", "install", 2, body);
    }

    private HttpResponse.Full uninstall(String body) {
        return cosmos.post("/package/uninstall", "uninstall", 1, body);
    }

    private ObjectNode running(String id) {
        ObjectNode app = cosmos.marathon.apps.get(id);
        app.put("tasksRunning", 1);
        ObjectNode task =
                app.putArray("tasks").addObject().put("state", "TASK_RUNNING").put("host", "127.0.0.1");
        task.putArray("ports").add(server.getAddress().getPort());
        return app;
    }

    private static void await(BooleanSupplier condition) {
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(60);
        while (!condition.getAsBoolean()) {
            assertThat(System.nanoTime()).as("waited 60 s").isLessThan(end);
            LockSupport.parkNanos(1_000_000);
        }
    }

    @Test
    @SlowTest
    void aServiceThatCleansUpIsDeletedWhenItHasDoneSo() {
        install("{\"packageName\":\"hello\"}");
        ObjectNode app = running("/hello");
        app.withObject("/labels").put("DCOS_COMMONS_UNINSTALL", "true");
        app.withObject("/env").put("KEPT", "x");
        answer = "{\"status\":\"IN_PROGRESS\"}";

        assertThat(uninstall("{\"packageName\":\"hello\"}").status()).isEqualTo(200);
        assertThat(app.path("env").toString()).isEqualTo("{\"KEPT\":\"x\",\"SDK_UNINSTALL\":\"true\"}");
        await(() -> asked.contains("GET /v1/plans/deploy"));
        assertThat(cosmos.marathon.apps).containsKey("/hello");
        answer = "{\"status\":\"COMPLETE\"}";
        await(() -> cosmos.marathon.apps.isEmpty());
        assertThat(cosmos.marathon.wiped).isEmpty();
    }

    @Test
    @SlowTest
    void oneThatCleansUpLosesItsDataWhenThatIsAskedFor() {
        install("{\"packageName\":\"hello\"}");
        running("/hello").withObject("/labels").put("DCOS_COMMONS_UNINSTALL", "true");
        answer = "{\"status\":\"COMPLETE\"}";

        uninstall("{\"packageName\":\"hello\",\"wipe\":true}");
        await(() -> cosmos.marathon.apps.isEmpty());
        assertThat(cosmos.marathon.wiped).containsExactly("/hello");
    }

    @Test
    void oneThatDoesNotRunHasNothingToCleanUp() {
        install("{\"packageName\":\"hello\"}");
        cosmos.marathon.apps.get("/hello").withObject("/labels").put("DCOS_COMMONS_UNINSTALL", "true");
        uninstall("{\"packageName\":\"hello\"}");
        assertThat(cosmos.marathon.apps).isEmpty();
    }

    @Test
    void aPackageWithAManagerIsInstalledByIt() {
        HttpResponse.Full missing = install("{\"packageName\":\"managed\"}");
        assertThat(missing.status()).isEqualTo(400);
        assertThat(json(missing).path("type").asText()).isEqualTo("CustomPackageManagerNotFound");

        install("{\"packageName\":\"hello\"}");
        running("/hello");
        answer = "{\"packageName\":\"managed\",\"packageVersion\":\"1\",\"appId\":\"/there\"}";
        JsonNode installed = json(install("{\"packageName\":\"managed\"}"));
        assertThat(installed.path("appId").asText()).isEqualTo("/there");
        assertThat(asked).containsExactly("POST /package/install");
        assertThat(cosmos.marathon.apps.keySet()).containsExactly("/hello");
    }

    @Test
    void aServiceWithoutADefinitionIsLookedUpByNameAndVersion() {
        install("{\"packageName\":\"hello\"}");
        ObjectNode labels = cosmos.marathon.apps.get("/hello").withObject("/labels");
        labels.remove(List.of("DCOS_PACKAGE_DEFINITION", "DCOS_PACKAGE_OPTIONS"));

        HttpResponse.Full described = cosmos.service("describe", "{\"appId\":\"/hello\"}");
        assertThat(described.status()).isEqualTo(200);
        assertThat(json(described).at("/package/name").asText()).isEqualTo("hello");
        HttpResponse.Full update = cosmos.service("update", "{\"appId\":\"/hello\",\"replace\":false}");
        assertThat(json(update).path("type").asText()).isEqualTo("OptionsNotStored");
        assertThat(json(uninstall("{\"packageName\":\"hello\"}"))
                        .at("/results/0/postUninstallNotes")
                        .asText())
                .isEqualTo("It greeted.");
    }

    @Test
    void whyTheSchedulerForbidsItIsTold() {
        cosmos.marathon.next = HttpResponse.json(403, "{\"message\":\"ann may not change /hello\"}");
        assertThat(json(install("{\"packageName\":\"hello\"}")).path("message").asText())
                .endsWith("from service [Marathon]: ann may not change /hello");
    }

    @Test
    void theBodyNullSaysNothing() {
        HttpResponse.Full list = cosmos.post("/package/repository/list", "repository.list", 1, "null");
        assertThat(list.status()).isEqualTo(200);
        assertThat(json(list).path("repositories")).hasSize(1);
    }

    @Test
    void thePluginOfTheDcosCliIsServedWithItsChecksum() throws Exception {
        answer = "zip";
        String plugin = "http://127.0.0.1:" + server.getAddress().getPort() + "/%s/core.zip";
        try (TestCosmos other = new TestCosmos(TestCosmos.universe(), new MemoryDisk(), new FakeMarathon(), plugin)) {
            HttpResponse.Full described =
                    other.post("/package/describe", "describe", 3, "{\"packageName\":\"dcos-core-cli\"}");
            JsonNode binary = json(described).at("/package/resource/cli/binaries/linux/x86-64");
            assertThat(binary.at("/contentHash/0/value").asText()).isEqualTo(sha256("zip"));
            String address = binary.path("url").asText();
            HttpResponse.Full zip = other.send(HttpRequest.get(address.substring(address.indexOf("/package/"))));
            assertThat(zip.text()).isEqualTo("zip");
        }
    }

    private static String sha256(String text) throws Exception {
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        return HexFormat.of().formatHex(digest);
    }

    @Test
    void aPluginThatCannotBeFetchedIsExplained() {
        HttpResponse.Full missing =
                cosmos.post("/package/describe", "describe", 3, "{\"packageName\":\"dcos-core-cli\"}");
        assertThat(missing.status()).isEqualTo(400);
        assertThat(json(missing).path("message").asText()).contains("http://127.0.0.1:1/linux", "Add a repository");
    }

    @Test
    void callersSayWhichAnswerTheyPrefer() {
        String first = "application/vnd.dcos.package.install-response+json;charset=utf-8;version=v1";
        String second = "application/vnd.dcos.package.install-response+json;charset=utf-8;version=v2";
        assertThat(installedAs(second + ";q=0.2, " + first)).contains("version=v1");
        assertThat(installedAs(first + ";q=0," + second)).contains("version=v2");
        assertThat(installedAs(first + ";q=0")).contains("error");
    }

    private String installedAs(String accept) {
        Headers headers = Headers.of(
                "Content-Type",
                "application/vnd.dcos.package.install-request+json;charset=utf-8;version=v1",
                "Accept",
                accept);
        byte[] body = "{\"packageName\":\"hello\"}".getBytes(StandardCharsets.UTF_8);
        return cosmos.send(HttpRequest.of("POST", "/package/install", headers, body))
                .headers()
                .first("Content-Type")
                .orElse("");
    }

    @Test
    void aRepositoryWhoseNameAndAddressAreTakenIsToldBoth() {
        JsonNode own = json(cosmos.post("/package/repository/list", "repository.list", 1, "{}"))
                .at("/repositories/0");
        JsonNode data = json(cosmos.post("/package/repository/add", "repository.add", 1, own.toString()))
                .path("data");
        assertThat(data.path("name")).isEqualTo(own.path("name"));
        assertThat(data.path("uri")).isEqualTo(own.path("uri"));
    }
}
