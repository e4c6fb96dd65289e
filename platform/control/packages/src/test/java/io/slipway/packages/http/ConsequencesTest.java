package io.slipway.packages.http;

import static io.slipway.packages.http.TestCosmos.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.testing.Checkout;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** With the real packages of the pipeline, in the release that does not describe its data yet. */
class ConsequencesTest {
    private static final String RULES =
            "{\"appId\":\"timeseries\",\"replace\":false,\"options\":{\"retention\":{\"rules\":\"*=7d\"}}%s}";
    private static final String WIPE = "{\"packageName\":\"timeseries\",\"wipe\":true}";

    private final TestCosmos cosmos =
            new TestCosmos(Checkout.root().resolve("universe-packages/packages"), new MemoryDisk(), new FakeMarathon());

    @BeforeEach
    void install() {
        for (String request : List.of("cassandra\"", "kairosdb\"", "timeseries\",\"packageVersion\":\"0.4.0\"")) {
            HttpResponse.Full answer =
                    cosmos.post("/package/install", "install", 2, "{\"packageName\":\"" + request + "}");
            assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        }
    }

    @AfterEach
    void close() {
        cosmos.close();
    }

    private String rules() {
        return cosmos.marathon
                .apps
                .get("/timeseries/schema")
                .at("/env/RETENTION")
                .asText();
    }

    @Test
    void anUpdateThatDeletesDataNeedsConsent() {
        cosmos.report = HttpResponse.json(200, "{\"deletes\":[\"9 points of cpu\"]}");
        assertThat(json(cosmos.service("plan", RULES.formatted(""))).path("deletes"))
                .hasToString("[\"9 points of cpu\"]");
        HttpResponse.Full refused = cosmos.service("update", RULES.formatted(""));
        assertThat(refused.status()).isEqualTo(409);
        assertThat(refused.text()).contains("DeletesData", "9 points of cpu");
        assertThat(cosmos.asked)
                .containsOnly("/services/timeseries/schema/v1/show/deletions"
                        + " {\"retention.also-for\":\"\",\"retention.rules\":\"*=7d\"}");
        assertThat(rules()).isEmpty();

        cosmos.service("update", RULES.formatted(",\"deleteData\":true"));
        assertThat(rules()).isEqualTo("*=7d");
        assertThat(cosmos.service("update", RULES.formatted("")).status())
                .as("the same rules")
                .isEqualTo(200);
    }

    @Test
    void theNewestPipelineIsAskedAtItsOnlyApp() {
        cosmos.post("/package/uninstall", "uninstall", 1, "{\"packageName\":\"timeseries\"}");
        cosmos.post("/package/install", "install", 2, "{\"packageName\":\"timeseries\"}");

        cosmos.service("plan", RULES.formatted(""));

        assertThat(cosmos.asked).singleElement().asString().startsWith("/services/timeseries/query/");
    }

    @Test
    void eachInstallationHasAnIdThatItsUpdatesKeep() {
        Supplier<String> id = () -> cosmos.marathon
                .apps
                .get("/monitoring/prometheus")
                .at("/env/SLIPWAY_INSTALLATION")
                .asText();
        String monitoring = "{\"packageName\":\"monitoring\"}";
        cosmos.post("/package/install", "install", 2, monitoring);
        String first = id.get();
        String update =
                "{\"appId\":\"monitoring\",\"replace\":false,\"options\":{\"prometheus\":{\"retention\":\"1y\"}}}";

        assertThat(json(cosmos.service("update", update)).path("changes").toString())
                .contains("env.RETENTION")
                .doesNotContain("INSTALLATION");
        assertThat(id.get()).isNotEmpty().isEqualTo(first);

        cosmos.post("/package/uninstall", "uninstall", 1, monitoring);
        cosmos.post("/package/install", "install", 2, monitoring);
        assertThat(id.get()).isNotEmpty().isNotEqualTo(first);
    }

    @Test
    void rulesThatAreSwitchedOffNeedNone() {
        cosmos.post("/package/install", "install", 2, "{\"packageName\":\"registry\"}");
        cosmos.report = HttpResponse.json(200, "{\"deletes\":[\"2 manifests of web\"]}");
        String update = "{\"appId\":\"registry\",\"replace\":false,"
                + "\"options\":{\"node\":{\"program\":\"registry\"},\"retention\":{%s}}}";

        assertThat(cosmos.service("update", update.formatted("\"keep-days\":1")).status())
                .isEqualTo(200);
        assertThat(cosmos.service("update", update.formatted("\"enabled\":true"))
                        .text())
                .contains("DeletesData", "2 manifests of web");
    }

    @Test
    void aShorterPeriodNeedsConsent() {
        cosmos.post("/package/install", "install", 2, "{\"packageName\":\"monitoring\",\"packageVersion\":\"0.3.0\"}");
        String update =
                "{\"appId\":\"monitoring\",\"replace\":false,\"options\":{\"prometheus\":{\"retention\":\"%s\"}}}";

        assertThat(cosmos.service("update", update.formatted("2w")).text())
                .contains("DeletesData", "the samples of Prometheus that are between 2w and 15d old");
        assertThat(cosmos.service("update", update.formatted("1y")).status()).isEqualTo(200);
    }

    @Test
    void onlyAnAnswerShowsThatNothingIsDeleted() {
        for (HttpResponse answer : List.of(
                HttpResponse.message(503, "down"), HttpResponse.text(404, "no"), HttpResponse.json(200, "{}"))) {
            cosmos.report = answer;
            assertThat(cosmos.service("update", RULES.formatted("")).text()).contains("an unknown amount of data");
            assertThat(cosmos.post("/package/uninstall", "uninstall", 1, WIPE).text())
                    .contains("CannotWipe");
        }
        assertThat(cosmos.marathon.apps).containsKey("/timeseries/sink");
        assertThat(rules()).isEmpty();

        cosmos.report = HttpResponse.json(200, "{\"deletes\":[]}");
        cosmos.service("update", RULES.formatted(""));
        assertThat(rules()).isEqualTo("*=7d");
    }

    @Test
    void aWipeLeavesOnlyTheAppThatDeletesTheData() {
        cosmos.post("/package/uninstall", "uninstall", 1, WIPE);
        assertThat(cosmos.marathon.apps).containsOnlyKeys("/cassandra", "/kairosdb", "/timeseries/schema");
        assertThat(cosmos.marathon
                        .apps
                        .get("/timeseries/schema")
                        .at("/env/SLIPWAY_WIPE")
                        .asText())
                .isEqualTo("true");

        cosmos.post("/package/uninstall", "uninstall", 1, "{\"packageName\":\"timeseries\"}");
        assertThat(cosmos.marathon.apps).as("a wipe can be given up").containsOnlyKeys("/cassandra", "/kairosdb");
    }

    private void app(String id, String fields) {
        cosmos.marathon.apps.put(id, (ObjectNode) json(("{'id':'" + id + "'," + fields + "}").replace('\'', '"')));
    }

    private List<String> usersOf(String id) {
        return json(cosmos.service("removal", "{\"appId\":\"" + id + "\"}"))
                .path("usedBy")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    @Test
    void namesThoseThatUseAService() {
        app("/shop/db", "'portDefinitions':[{'labels':{'VIP_0':'/orders:5432'}}]");
        app("/shop/short", "'env':{'URL':'postgres://me@db:5432/x'}");
        app("/shop/other", "'cmd':'db2 dump','env':{'HOST':'reorders.marathon.l4lb.thisdcos.directory'}");
        app("/bank/short", "'env':{'HOST':'db'}");
        app("/bank/virtual", "'args':['--host=orders.marathon.l4lb.thisdcos.directory']");
        app("/bank/secret", "'secrets':{'a':{'source':'shop/db/users/ann'}}");
        app("/bank/waits", "'dependencies':['/shop/db']");
        app("/bank/cql", "'cmd':'cqlsh node.cassandra.l4lb.thisdcos.directory'");

        assertThat(usersOf("/shop/db")).containsExactly("/bank/secret", "/bank/virtual", "/bank/waits", "/shop/short");
        assertThat(usersOf("/shop")).containsExactly("/bank/secret", "/bank/virtual", "/bank/waits");
        assertThat(usersOf("/cassandra")).containsExactly("/bank/cql", "/kairosdb", "/timeseries");
        assertThat(cosmos.post("/package/uninstall", "uninstall", 1, "{\"packageName\":\"cassandra\"}")
                        .headers()
                        .all("X-Slipway-Warning"))
                .containsExactly("/cassandra was used by /bank/cql, /kairosdb, /timeseries");
    }
}
