package io.slipway.packages.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.testing.Checkout;
import io.slipway.testing.SlowTest;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Slipway's own packages find each other, and pass on their passwords. The teams are bank and shop. */
class ConnectedPackagesTest {
    private static final String LOGIN = "'security':{'login':true}";

    private final FakeMarathon marathon = new FakeMarathon();
    private final TestCosmos cosmos =
            new TestCosmos(Checkout.path("universe-packages/packages"), new MemoryDisk(), marathon);

    @AfterEach
    void close() {
        cosmos.close();
    }

    @ParameterizedTest
    @CsvSource({
        "bank/ts, cassandra bank/cassandra, /bank/cassandra",
        "bank/ts, shop/cassandra bank/db, /bank/db",
        "bank/a/ts, bank/cassandra bank/a/db, /bank/a/db",
        "bank/a/ts, bank/cassandra bank/db, /bank/cassandra",
        "bank/ts, cassandra, /cassandra",
        "bank/ts, shop/cassandra, /bank/cassandra",
        "data/ts, cassandra data/cassandra, /cassandra",
        "data/ts, data/cassandra, /data/cassandra",
        "data/ts, shop/cassandra, /cassandra",
        "ts, bank/cassandra, /cassandra"
    })
    @SlowTest
    void aNewInstallationUsesTheNearestOfItsTeam(String id, String installed, String expected) {
        Stream.of(installed.split(" ")).forEach(one -> install("cassandra", one, ""));
        install("timeseries", id, "");
        assertThat(sink(id)).contains("Endpoints " + expected + " cql");
    }

    @Test
    void reportsMissingAndAmbiguousDependencies() {
        assertThat(install("kafka-connect", "bank/connect", ""))
                .contains("waits for /bank/kafka", "--set service.name=bank/kafka");
        assertThat(install("kafka-connect", "bank/far", "'kafka':{'servers':'a:1'}"))
                .doesNotContain("waits for");
        install("kafka", "bank/a", "");
        install("kafka", "bank/b", "");
        assertThat(install("timeseries", "bank/ts", "")).contains("/bank/a or /bank/b", "kafka.app");
        install("jenkins-agents", "bank/agents", "");
        assertThat(marathon.apps.get("/bank/agents").path("secrets").toString()).contains("bank/jenkins/pool-token");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anUpdateKeepsTheStoreAndItsPassword(boolean replace) {
        install("cassandra", "cassandra", "");
        install("timeseries", "bank/old", "");
        install("cassandra", "bank/cassandra", LOGIN);
        install("timeseries", "bank/new", "");
        update("bank/old", "", replace);
        update("bank/new", "", replace);
        assertThat(sink("bank/old")).contains("Endpoints /cassandra cql");
        assertThat(sink("bank/new")).contains("Endpoints /bank/cassandra cql", "bank/cassandra/password");
        update("bank/new", "'cassandra':{'app':'/cassandra'}", replace);
        assertThat(sink("bank/new")).doesNotContain("bank/cassandra");
    }

    @Test
    void passesSecretsOnlyWithinATeamAndNamesRealAddresses() {
        assertThat(install("kafka", "bank/kafka", "'security':{'login':true,'tls':'bank/kafka/tls'}"))
                .contains("broker.bankkafka.l4lb", "{fromSecret: bank/kafka/password}");
        install("cassandra", "bank/cassandra", LOGIN);
        install("timeseries", "bank/ts", LOGIN);
        assertThat(sink("bank/ts"))
                .contains(cosmos.secrets.keySet())
                .contains("bank/kafka/tls/ca")
                .doesNotContain(cosmos.secrets.values());
        assertThat(cosmos.secrets.values()).hasSize(3).doesNotHaveDuplicates();
        assertThat(install("timeseries", "shop/ts", "'cassandra':{'app':'/bank/cassandra'}"))
                .contains("cannot log in");
        assertThat(sink("shop/ts")).doesNotContain("bank/cassandra/password");
    }

    @Test
    void aLoginWaitsForThePackagesOfItsOwnTeamOnly() {
        assertThat(install("cassandra", "bank/cassandra", "")).contains("It has no login");
        install("timeseries", "bank/ts", "");
        install("kairosdb", "shop/k", "'cassandra':{'app':'/bank/cassandra'}");
        assertThat(cosmos.secrets).isEmpty();
        assertThat(update("bank/cassandra", LOGIN, false))
                .startsWith("400")
                .contains("--set cassandra.password=bank/cassandra/password");
        Map<String, String> created = Map.copyOf(cosmos.secrets);
        update("bank/ts", "'cassandra':{'password':'bank/cassandra/password'}", false);
        assertThat(update("bank/cassandra", LOGIN, false)).startsWith("200").contains("/shop/k cannot log in");
        assertThat(cosmos.secrets).hasSize(1).isEqualTo(created);
    }

    @Test
    void anOptionalAppMayBeMissingAndElsePassesItsSecret() {
        assertThat(install("spark-connect", "bank/early", ""))
                .contains("waits for /bank/spark")
                .doesNotContain("waits for /bank/cassandra");
        install("cassandra", "bank/cassandra", LOGIN);
        install("spark-connect", "bank/late", "");
        assertThat(marathon.apps.get("/bank/late").path("secrets").findValuesAsText("source"))
                .containsExactly("bank/cassandra/password", "bank/late/password");
        assertThat(update("bank/late", "'spark':{'properties':'spark.authenticate=false'}", false))
                .contains("without addresses and logins");
    }

    @Test
    void aLocationForBackupsBringsAKeyThatNeverChanges() {
        String location = "'backup':{'location':'/mnt/backups'}";
        install("cassandra", "bank/cassandra", "");
        assertThat(cosmos.secrets).isEmpty();
        assertThat(update("bank/cassandra", location, false)).startsWith("200");
        String key = cosmos.secrets.get("bank/cassandra/backup-key");
        assertThat(key).hasSize(40);
        assertThat(update("bank/cassandra", location + "," + LOGIN, false)).startsWith("200");
        assertThat(cosmos.secrets)
                .containsEntry("bank/cassandra/backup-key", key)
                .containsKey("bank/cassandra/password");

        install("postgresql", "bank/db", location);
        assertThat(marathon.apps.get("/bank/db").path("secrets").findValuesAsText("source"))
                .containsExactly("bank/db/backup-key");
        assertThat(cosmos.secrets.get("bank/db/backup-key")).hasSize(40).isNotEqualTo(key);
    }

    @Test
    void theHashFollowsThePassword() {
        install("monitoring", "bank/m", LOGIN);
        cosmos.secrets.put("bank/m/password", "another-one\n");
        update("bank/m", "", false);
        assertThat(cosmos.secrets).containsEntry("bank/m/password-hash", "hashed another-one");
        cosmos.secrets.put("bank/m/password", "short");
        assertThat(update("bank/m", "", false)).contains("8 to 72 characters");
    }

    @ParameterizedTest
    @ValueSource(strings = {"kafka", "cassandra", "timeseries", "kairosdb", "monitoring", "spark"})
    void withLoginsANewServiceHasOneUnlessItIsSwitchedOff(String name) {
        install(name, "bank/old", "");
        cosmos.features = "{\"auth\":true}";
        install(name, "shop/open", "'security':{'login':false}");
        assertThat(update("bank/old", "", false)).startsWith("200");
        assertThat(update("shop/open", "", true)).startsWith("200");
        assertThat(cosmos.secrets).doesNotContainKey("shop/open/password");

        assertThat(install(name, "new", "")).startsWith("200");
        assertThat(update("new", "", true)).startsWith("200");
        assertThat(cosmos.secrets).containsKey("new/password");
        assertThat(marathon.apps)
                .allSatisfy((id, app) -> assertThat(app.path("labels").has("SLIPWAY_SERVICE_PASSWORD"))
                        .as(id)
                        .isEqualTo(id.startsWith("/new")));
    }

    @Test
    void packagesGetTheGeneratedPasswordsOfThoseThatTheyUse() {
        cosmos.features = "{\"auth\":true,\"tls\":true}";
        Stream.of("kafka", "cassandra", "spark", "kafka-connect", "kairosdb", "spark-connect")
                .forEach(name -> assertThat(install(name, name, "")).startsWith("200 []"));
        assertThat(install("timeseries", "timeseries", ""))
                .contains("https://door.example:7070/service/timeseries", "{fromSecret: timeseries/password}");
        assertThat(sink("timeseries")).contains("kafka/password", "cassandra/password");
        Map.of(
                        "/kafka-connect",
                        "kafka/password",
                        "/kairosdb",
                        "cassandra/password",
                        "/spark-connect",
                        "spark/password")
                .forEach((app, secret) -> assertThat(marathon.apps.get(app).findValuesAsText("source"))
                        .contains(secret));
    }

    @ParameterizedTest
    @CsvSource(
            value = {
                "\"\", true, true, true",
                "\"\", false, true, false",
                "'teams':false, true, false, false",
                "'own-certificate':false, true, true, false",
                "'certificate':'ci/tls', true, true, false"
            },
            quoteCharacter = '"')
    void aRegistryGetsWhatItsOtherOptionsAllow(String security, boolean tls, String teams, String certificate) {
        cosmos.features = "{\"auth\":true,\"tls\":" + tls + "}";
        install("registry", "registry", "'node':{'program':'r'},'security':{" + security + "}");
        assertThat(marathon.apps.get("/registry").at("/env/GATE_TEAMS").asText())
                .isEqualTo(teams);
        assertThat(marathon.apps
                        .get("/registry")
                        .at("/env/GATE_OWN_CERTIFICATE")
                        .asText())
                .isEqualTo(certificate);
    }

    @ParameterizedTest
    @CsvSource({"10.0.0.1:7070, :31500", "127.0.0.1:7070, 127.0.0.1:31500"})
    void aRegistryListensOnLoopbackIfTheClusterDoes(String leader, String address) {
        cosmos.leader = leader;
        install("registry", "registry", "");
        assertThat(marathon.apps.get("/registry").at("/env/REGISTRY_HTTP_ADDR").asText())
                .isEqualTo(address);
    }

    @Test
    void anUpdateThatLeavesOutTheBuiltImageKeepsIt() {
        String image = "localhost/slipway/postgresql:debian-13";
        install("postgresql", "built", "'node':{'image':'" + image + "'}");
        install("postgresql", "plain", "");
        assertThat(update("built", "", true)).startsWith("200");
        assertThat(update("plain", "", true)).startsWith("200");
        assertThat(marathon.apps.get("/built").findValuesAsText("image")).containsExactly(image);
        assertThat(marathon.apps.get("/plain").findValuesAsText("image")).isEmpty();
    }

    @Test
    void aPlainRegistryGetsAFileWithItsUser() {
        cosmos.features = "{\"auth\":true}";
        install("registry", "registry", "");
        assertThat(marathon.apps.get("/registry").at("/secrets/users/source").asText())
                .isEqualTo("registry/password-users");
        assertThat(cosmos.secrets.get("registry/password-users"))
                .isEqualTo("slipway:hashed\n# " + cosmos.secrets.get("registry/password"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"spark", "jenkins-agents"})
    void onlyAnAdminGivesAFrameworkAnAccountAndAnyUpdateKeepsIt(String name) {
        install(name, "bank/theirs", "");
        assertThat(marathon.apps.get("/bank/theirs").at("/secrets/account")).isEmpty();

        cosmos.admin = true;
        install(name, "own", "");
        cosmos.admin = false;
        update("own", "", true);

        assertThat(marathon.apps.get("/own").at("/secrets/account/source").asText())
                .isEqualTo("own/own-account");
        assertThat(cosmos.secrets)
                .containsEntry("own/own-account", "the token of /own")
                .hasSize(1);
    }

    @Test
    void onlyANewMonitoringOutsideTeamsViewsAllTeams() {
        install("monitoring", "old", "");
        cosmos.admin = true;
        update("old", "", false);
        install("monitoring", "bank/monitoring", "");
        install("monitoring", "monitoring", "");

        assertThat(cosmos.secrets).containsOnlyKeys("monitoring/own-viewer");
        assertThat(marathon.apps
                        .get("/monitoring/prometheus")
                        .at("/secrets/account/source")
                        .asText())
                .isEqualTo("monitoring/own-viewer");
    }

    @Test
    void kafkaOnlyClosesWhenItsPackagesHaveThePassword() {
        install("kafka", "kafka", "");
        install("timeseries", "ts", "");
        assertThat(update("kafka", LOGIN, false)).startsWith("400").contains("security.keep-open=true");
        assertThat(update("kafka", "'security':{'login':true,'keep-open':true}", false))
                .startsWith("200");

        String close = "'security':{'keep-open':false}";
        assertThat(update("kafka", close, false)).startsWith("400").contains("/ts cannot log in");
        update("ts", "", false);
        assertThat(update("kafka", close, false)).startsWith("200");
        assertThat(sink("ts")).contains("kafka/password");
    }

    private String install(String name, String id, String options) {
        return said(cosmos.post(
                "/package/install",
                "install",
                2,
                ("{'packageName':'" + name + "','appId':'" + id + "','options':{" + options + "}}")
                        .replace('\'', '"')));
    }

    private String update(String id, String options, boolean replace) {
        return said(cosmos.service(
                "update",
                ("{'appId':'" + id + "','replace':" + replace + ",'options':{" + options + "}}").replace('\'', '"')));
    }

    private static String said(HttpResponse.Full answer) {
        return answer.status() + " " + answer.headers().all("X-Slipway-Warning") + answer.text();
    }

    private String sink(String id) {
        return marathon.apps
                .get("/" + id + "/query")
                .deepCopy()
                .without("labels")
                .toString();
    }
}
