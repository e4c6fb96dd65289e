package io.slipway.access.secrets;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.Secret;
import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.paths.Sight;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.replication.memory.MemoryLog;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The secret store behind its API, on a log in memory. */
class SecretsTest {
    private static final String STORE = "/secrets/v1/secret/default";

    private final SimulatedTime time = new SimulatedTime();
    private final MemoryDisk disk = new MemoryDisk();
    private MemoryLog log = MemoryLog.single(disk);
    private Secrets secrets = start();
    private Map<String, List<Secret.User>> users = Map.of();

    private Secrets start() {
        Secrets started =
                Secrets.start(new ComponentContext(time.newLoop("secrets"), Ids.secure(), new Metrics()), log);
        log.start();
        time.settle();
        return started;
    }

    private HttpResponse.Full ask(HttpRequest request) {
        HttpHandler api = secrets.api(paths -> CompletableFuture.completedFuture(users));
        CompletableFuture<? extends HttpResponse> answer = api.handle(request).toCompletableFuture();
        time.settle();
        return (HttpResponse.Full) answer.join();
    }

    private HttpResponse.Full ask(String method, String path, String value) {
        return ask(HttpRequest.json(method, STORE + "/" + path, "{\"value\":\"" + value + "\"}"));
    }

    private HttpResponse.Full get(String pathAndQuery) {
        return ask(HttpRequest.get(STORE + pathAndQuery));
    }

    @Test
    void aSecretIsMadeReadChangedAndForgotten() {
        assertThat(ask("PUT", "shop/db", "one").status()).isEqualTo(201);
        assertThat(get("/shop/db").text()).isEqualTo("{\"value\":\"one\"}");
        assertThat(get("/shop/db").headers().first("Cache-Control")).contains("no-store");
        assertThat(ask("PUT", "shop/db", "two").status()).isEqualTo(409);
        assertThat(ask("PATCH", "shop/db", "two").status()).isEqualTo(204);
        assertThat(secrets.find("/shop/db")).contains("two");
        assertThat(ask("DELETE", "shop/db", "").status()).isEqualTo(204);
        assertThat(get("/shop/db").status()).isEqualTo(404);
        assertThat(ask("PATCH", "shop/db", "two").status()).isEqualTo(404);
        assertThat(ask("DELETE", "shop/db", "").status()).isEqualTo(404);
    }

    @Test
    void aListHoldsTheNamesBelowAFolderAndNoValue() {
        ask("PUT", "shop/db", "one");
        ask("PUT", "shop/web/key", "two");
        ask("PUT", "shopping", "three");

        assertThat(get("/?list=true").text()).isEqualTo("{\"array\":[\"shop/db\",\"shop/web/key\",\"shopping\"]}");
        assertThat(get("/shop?list=true").text()).isEqualTo("{\"array\":[\"db\",\"web/key\"]}");
        assertThat(get("/none?list=true").text()).isEqualTo("{\"array\":[]}");
    }

    @Test
    void aValueComesAsBytesToo() {
        byte[] text = "-----BEGIN\nü\n".getBytes(StandardCharsets.UTF_8);
        Headers bytes = Headers.of("Content-Type", "application/octet-stream");
        assertThat(ask(HttpRequest.of("PUT", STORE + "/key", bytes, text)).status())
                .isEqualTo(201);
        assertThat(secrets.find("key")).contains("-----BEGIN\nü\n");
        assertThat(ask(HttpRequest.of("PUT", STORE + "/other", bytes, new byte[] {(byte) 0xff})))
                .satisfies(refused -> assertThat(refused.status()).isEqualTo(400))
                .satisfies(refused -> assertThat(refused.text()).contains("base64"));
    }

    @ParameterizedTest
    @CsvSource({"a/../b, x", "a b, x", "-a, x", ".a, x", "a, x\\u0000y"})
    void whatCannotBeASecretIsRefused(String path, String value) {
        assertThat(ask("PUT", path, value).status()).isEqualTo(400);
        assertThat(secrets.below("")).isEmpty();
    }

    @Test
    void aRefusalShowsNothingOfTheBody() {
        HttpResponse.Full refused = ask(HttpRequest.json("PUT", STORE + "/a", "{\"value\":hunter2}"));
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.text()).doesNotContain("hunter2");
        assertThat(new SecretRecord.Put("a", "hunter2").toString()).doesNotContain("hunter2");
    }

    @Test
    void secretsOutliveTheProcess() {
        ask("PUT", "a", "one");
        ask("PUT", "b", "two");
        ask("DELETE", "b", "");
        log.crash();
        log = MemoryLog.single(disk);
        secrets = start();
        assertThat(secrets.below("")).containsExactly("a");
        assertThat(secrets.find("a")).contains("one");
    }

    @Test
    void aSnapshotHoldsEverything() {
        SecretsCore core = new SecretsCore();
        core.create("a", "\"ü\"\n").records().forEach(core::apply);
        SecretsCore other = new SecretsCore();
        other.restore(core.snapshot());
        assertThat(other.find("a")).contains("\"ü\"\n");
        other.restore(new byte[0]);
        assertThat(other.below("")).isEmpty();
    }

    @Test
    void allTogetherHaveALimitThatDeletingMakesRoomIn() {
        SecretsCore core = new SecretsCore();
        String large = "x".repeat(SecretsCore.VALUE_MAX);
        int most = (int) (SecretsCore.TOTAL_LENGTH_MAX / SecretsCore.VALUE_MAX);
        for (int i = 0; i < most; i++) {
            core.create("s" + i, large).records().forEach(core::apply);
        }
        assertThatThrownBy(() -> core.create("more", "x")).hasMessageContaining("delete some");
        assertThat(core.change("s0", "x").records()).hasSize(1);
        core.remove("s0").records().forEach(core::apply);
        assertThat(core.create("more", large).records()).hasSize(1);
        assertThatThrownBy(() -> core.create("long", large + "x")).hasMessageContaining("at most");
    }

    @Test
    void rollbacksGoFurtherBackAlsoAfterARestart() {
        ask("PUT", "a", "one");
        List.of("two", "two", "three").forEach(value -> ask("PATCH", "a", value));
        assertThat(ask("PATCH", "a?rollback=previous", "").status()).isEqualTo(204);
        assertThat(secrets.find("a")).contains("two");
        log.crash();
        log = MemoryLog.single(disk);
        secrets = start();
        ask("PATCH", "a?rollback=previous", "");
        assertThat(secrets.find("a")).contains("one");
        assertThat(ask("PATCH", "a?rollback=previous", "").text()).contains("has no earlier version");
        assertThat(get("/a?version=3").text()).contains("three");
        assertThat(get("/a?version=x").status()).isEqualTo(400);
        assertThat(get("/a?list=true&details=true&version=3").text())
                .contains("\"number\":5", "\"restores\":1")
                .doesNotContain("one", "two", "three");
        ask("DELETE", "a", "");
        ask("PUT", "a", "new");
        assertThat(get("/a?version=3").status()).isEqualTo(404);
    }

    @Test
    void aSecretThatIsNeededIsOnlyDeletedByForce() {
        ask("PUT", "db", "one");
        ask("PUT", "edge/certificate", "two");
        users = Map.of(
                "db",
                List.of(new Secret.User("app", "/db", true, 1, 0), new Secret.User("job", "bank.sum", true, 0, 0)),
                "edge/certificate",
                List.of(new Secret.User("app", "/edge", false, 1, 0)));
        Sight withoutBank = new Sight() {
            @Override
            public boolean sees(String path) {
                return !path.contains("bank");
            }

            @Override
            public boolean seesTask(String id) {
                return false;
            }
        };
        HttpResponse.Full refused =
                ask(HttpRequest.json("DELETE", STORE + "/db?force=false", "").with(Sight.class, withoutBank));
        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.text()).contains("needed by app /db, a hidden job;");
        assertThat(ask("DELETE", "db?force=true", "").status()).isEqualTo(204);
        assertThat(ask("DELETE", "edge/certificate", "").status()).isEqualTo(204);
    }

    @Test
    void everyClientIsRefusedWithoutForce() {
        ask("PUT", "db", "one");
        users = Map.of("db", List.of(new Secret.User("app", "/db", true, 1, 0)));
        HttpRequest delete = HttpRequest.json("DELETE", STORE + "/db", "");
        assertThat(ask(delete).status()).isEqualTo(409);
        assertThat(ask(delete.withHeaders(Headers.of("X-Slipway-Fields", "all")))
                        .status())
                .isEqualTo(409);
        assertThat(ask("GET", "db", "").status()).isEqualTo(200);
    }
}
