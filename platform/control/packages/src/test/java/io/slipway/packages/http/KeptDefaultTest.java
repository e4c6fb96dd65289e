package io.slipway.packages.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.http.HttpResponse;
import io.slipway.replication.memory.MemoryDisk;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The second release of a package changes two defaults, and one of them is the place of its data. */
class KeptDefaultTest {
    private TestCosmos cosmos;

    @BeforeEach
    void publish(@TempDir Path folder) throws IOException {
        for (int number : List.of(0, 1)) {
            Path release = Files.createDirectories(folder.resolve("D/db/" + number));
            Files.writeString(release.resolve("package.json"), """
                    {"packagingVersion": "4.0", "name": "db", "version": "%d", "upgradesFrom": ["*"],
                     "maintainer": "us", "tags": [], "description": "A database."}""".formatted(number));
            Files.writeString(release.resolve("config.json"), """
                    {"type": "object", "properties": {"node": {"type": "object", "properties": {
                      "place": {"type": "string", "default": "place-%1$d", "keepsDefault": true},
                      "level": {"type": "integer", "default": %1$d},
                      "cpus": {"type": "number", "default": 0.5}}}}}""".formatted(number));
            Files.writeString(release.resolve("marathon.json.mustache"), "{\"id\": \"db\", \"cmd\": \"run\"}");
        }
        cosmos = new TestCosmos(folder, new MemoryDisk(), new FakeMarathon());
    }

    @AfterEach
    void close() {
        cosmos.close();
    }

    @ParameterizedTest
    @CsvSource({
        "0, {}, false, place-0",
        "0, {}, true, place-0",
        "0, {'place':'own'}, false, own",
        "1, {}, false, place-1"
    })
    void updatesKeepThePlace(String version, String node, boolean replace, String place) {
        String options = install(version, node);

        String expected = "\"place\":\"" + place + "\"";
        assertThat(update("'packageVersion':'1','replace':" + replace + "," + options)
                        .text())
                .contains(expected, "\"level\":1");
        assertThat(update("'replace':false,'options':{'node':{'cpus':2}}").text())
                .contains(expected);
    }

    @ParameterizedTest
    @CsvSource({"{}, 1", "{'level':0}, 0"})
    void anUpdateNamesTheDefaultsThatItChanges(String node, int warnings) {
        install("0", node);

        assertThat(update("'packageVersion':'1','replace':false").headers().all("X-Slipway-Warning"))
                .hasSize(warnings)
                .allMatch(warning -> warning.endsWith("set node.level=0"));
    }

    private String install(String version, String node) {
        String options = "'options':{'node':" + node + "}";
        String order = "{'packageName':'db','packageVersion':'" + version + "'," + options + "}";
        HttpResponse.Full answer = cosmos.post("/package/install", "install", 2, order.replace('\'', '"'));
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return options;
    }

    private HttpResponse.Full update(String fields) {
        return cosmos.service("update", ("{'appId':'/db'," + fields + "}").replace('\'', '"'));
    }
}
