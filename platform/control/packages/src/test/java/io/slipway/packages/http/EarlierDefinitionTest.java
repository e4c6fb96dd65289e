package io.slipway.packages.http;

import static io.slipway.packages.http.TestCosmos.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.http.HttpResponse;
import io.slipway.replication.memory.MemoryDisk;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Kafka was installed by an earlier release of Slipway, from another definition with the same version. */
class EarlierDefinitionTest {
    private static final Path OWN = Checkout.path("universe-packages/packages");

    private final FakeMarathon marathon = new FakeMarathon();
    private TestCosmos cosmos;
    private String version;

    @BeforeEach
    void installAndUpgrade(@TempDir Path earlier) throws IOException {
        Path kafka = Files.createDirectories(earlier.resolve("K/kafka/0"));
        Files.copy(OWN.resolve("K/kafka/3/package.json"), kafka.resolve("package.json"));
        Files.writeString(kafka.resolve("config.json"), """
            {"type":"object","properties":{"node":{"type":"object","properties":{"count":{"type":"integer"}}}}}
            """);
        Files.writeString(kafka.resolve("marathon.json.mustache"), """
            {"id":"/kafka","instances":{{node.count}},"cmd":"earlier"}
            """);
        try (TestCosmos before = new TestCosmos(earlier, new MemoryDisk(), marathon)) {
            String order = "{\"packageName\":\"kafka\",\"options\":{\"node\":{\"count\":3}}}";
            version = json(before.post("/package/install", "install", 2, order))
                    .path("packageVersion")
                    .asText();
        }
        cosmos = new TestCosmos(OWN, new MemoryDisk(), marathon);
    }

    @AfterEach
    void close() {
        cosmos.close();
    }

    private HttpResponse.Full update(String fields) {
        return cosmos.service("update", ("{'appId':'/kafka','replace':false," + fields + "}").replace('\'', '"'));
    }

    private ObjectNode app() {
        return marathon.apps.get("/kafka");
    }

    @Test
    void aChangeOfOptionsKeepsTheDefinition() {
        assertThat(update("'options':{'node':{'count':5}}").status()).isEqualTo(200);
        assertThat(app().path("cmd").asText()).isEqualTo("earlier");
        assertThat(app().path("instances").asInt()).isEqualTo(5);
    }

    @Test
    void anUpdateToTheSameVersionTakesThePresentDefinitionAndKeepsTheOptions() {
        assertThat(update("'packageVersion':'" + version + "'").status()).isEqualTo(200);
        assertThat(app().at("/labels/SLIPWAY_SERVICE_PLANS").asText()).contains("migrate-quorum");
        assertThat(app().path("instances").asInt()).isEqualTo(3);
    }

    @Test
    void brokersThatWereAddedByScalingStayUntilFewerNodesAreAskedFor() {
        app().put("instances", 7);
        assertThat(update("'packageVersion':'" + version + "'").status()).isEqualTo(200);
        assertThat(update("'options':{'node':{'count':5}}").status()).isEqualTo(200);
        assertThat(app().path("instances").asInt()).isEqualTo(7);

        update("'options':{'node':{'count':3}}");
        assertThat(app().path("instances").asInt()).isEqualTo(3);

        app().put("instances", 7);
        cosmos.service("update", "{\"appId\":\"/kafka\",\"replace\":true}");
        assertThat(app().path("instances").asInt()).isEqualTo(1);
    }

    @Test
    void aNewOptionThatIsFixedByTheInstallationKeepsItsDefault() {
        JsonNode refusal =
                json(update("'packageVersion':'" + version + "','options':{'security':{'tls':'kafka/tls'}}"));
        assertThat(refusal.at("/data/errors/0/message").asText()).contains("'security.tls'", "cannot be changed");
        assertThat(app().path("cmd").asText()).isEqualTo("earlier");
    }

    @Test
    void anUpdateReplacesADeploymentThatOnlyChangesThisPackage() {
        marathon.deploying = List.of("/kafka", "/kafka2");
        assertThat(update("'options':{'node':{'count':5}}").text()).contains("also changes [/kafka2]", "--keep d-0");
        assertThat(app().path("instances").asInt()).isEqualTo(3);

        marathon.deploying = List.of("/kafka");
        assertThat(update("'options':{'node':{'count':5}}").status()).isEqualTo(200);
        assertThat(app().path("instances").asInt()).isEqualTo(5);
    }

    @Test
    void aReleaseWhoseLocksAreGoneTakesOptionsOnlyWithANewVersion(@TempDir Path later) throws IOException {
        update("'packageVersion':'" + version + "'");
        Path kafka = Files.createDirectories(later.resolve("K/kafka/1000"));
        Files.writeString(
                kafka.resolve("package.json"),
                Files.readString(OWN.resolve("K/kafka/3/package.json")).replace(version, "next"));
        Files.copy(OWN.resolve("K/kafka/3/config.json"), kafka.resolve("config.json"));
        Files.writeString(kafka.resolve("marathon.json.mustache"), "{\"id\":\"/kafka\",\"instances\":{{node.count}}}");
        cosmos.close();
        cosmos = new TestCosmos(later, new MemoryDisk(), marathon);

        assertThat(update("'options':{'node':{'count':5}}").text()).contains("--package-version next");
        assertThat(app().path("instances").asInt()).isEqualTo(3);

        update("'packageVersion':'next','options':{'node':{'count':5}}");
        assertThat(app().path("instances").asInt()).isEqualTo(5);
    }

    private String offeredUpdate() {
        return json(cosmos.post("/package/list", "list", 1, "{\"includeUpdates\":true}"))
                .at("/packages/0/updateVersion")
                .asText();
    }

    @Test
    void listShowsAnUpdateUntilItIsTaken() {
        assertThat(offeredUpdate()).isNotEmpty();
        assertThat(cosmos.post("/package/list", "list", 1, "{}").text()).doesNotContain("updateVersion");

        update("'packageVersion':'" + offeredUpdate() + "'");

        assertThat(offeredUpdate()).isEmpty();
    }

    @Test
    void aLaterReleaseIsAnUpdateAndAnEarlierOneIsNot(@TempDir Path later) throws IOException {
        Path kafka = Files.createDirectories(later.resolve("K/kafka/1000"));
        Files.writeString(
                kafka.resolve("package.json"),
                Files.readString(OWN.resolve("K/kafka/3/package.json")).replace(version, "next"));
        Files.copy(OWN.resolve("K/kafka/3/config.json"), kafka.resolve("config.json"));
        Files.writeString(kafka.resolve("marathon.json.mustache"), "{\"id\":\"/kafka\",\"cmd\":\"later\"}");
        cosmos.close();
        cosmos = new TestCosmos(later, new MemoryDisk(), marathon);
        assertThat(offeredUpdate()).isEqualTo("next");
        assertThat(update("'packageVersion':'next'").status()).isEqualTo(200);

        cosmos.close();
        cosmos = new TestCosmos(OWN, new MemoryDisk(), marathon);
        assertThat(offeredUpdate()).isEmpty();
    }
}
