package io.slipway.packages.http;

import static io.slipway.packages.http.TestCosmos.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.artifacts.bundle.Manifest;
import io.slipway.artifacts.bundle.Manifest.Item;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.packages.source.RepositoryFile;
import io.slipway.runtime.files.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class BundlesTest {
    private static final String URL = "https://x.example/tool.war";
    private static final int PART = 1 << 20;

    private final TestCosmos cosmos = new TestCosmos();
    private final byte[] war = new byte[PART + 5];
    private byte[] repository;
    private byte[] manifest;

    @BeforeEach
    void create() throws IOException {
        Arrays.fill(war, (byte) 'w');
        String template = "{\"id\":\"widget\",\"cmd\":\"exec ./tool\",\"fetch\":[{\"uri\":\"" + URL + "\"}]}";
        JsonNode json = json("""
            {"packagingVersion":"4.0","name":"widget","version":"1","maintainer":"m","description":"d","tags":[],
             "releaseVersion":0,"resource":{"assets":{"uris":{"war":"%s"}}}}
            """.formatted(URL));
        ((ObjectNode) json).set("marathon", PackageDefinition.marathonField(template.getBytes(StandardCharsets.UTF_8)));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        RepositoryFile.writeJson(List.of(new PackageDefinition((ObjectNode) json)), Map.of(), out);
        repository = out.toByteArray();
        manifest = Manifest.of(
                        List.of(new Manifest.Packaged("widget", "1")),
                        Sha256.of(repository),
                        List.of(
                                new Item(Sha256.of(repository), repository.length, "repository"),
                                new Item(Sha256.of(war), war.length, URL)))
                .toBytes();
    }

    @AfterEach
    void close() {
        cosmos.close();
    }

    private JsonNode missing() {
        HttpResponse.Full answer = cosmos.send(HttpRequest.of("POST", "/package/bundles", Headers.NONE, manifest));
        assertThat(answer.status()).as(answer.text()).isEqualTo(200);
        return json(answer).path("missing");
    }

    private HttpResponse.Full put(byte[] whole, int offset, int length) {
        String path = "/package/files/" + Sha256.of(whole) + "?offset=" + offset + "&size=" + whole.length;
        return cosmos.send(
                HttpRequest.of("PUT", path, Headers.NONE, Arrays.copyOfRange(whole, offset, offset + length)));
    }

    private HttpResponse.Full add() {
        String uri = "bundle:" + Sha256.of(manifest);
        return cosmos.post(
                "/package/repository/add", "repository.add", 1, "{\"name\":\"tools\",\"uri\":\"" + uri + "\"}");
    }

    private HttpResponse.Full get(String sha256, String range) {
        return cosmos.send(HttpRequest.of("GET", "/package/files/" + sha256, Headers.of("Range", range), new byte[0]));
    }

    @Test
    void anImportedBundleServesItsPackagesAndFiles() {
        assertThat(missing()).as("two files and the manifest").hasSize(3);
        put(manifest, 0, manifest.length);
        put(repository, 0, repository.length);
        put(war, 0, 100);
        assertThat(missing()).hasSize(1);
        assertThat(missing().get(0).path("received").asLong()).isEqualTo(100);
        assertThat(json(add()).path("message").asText()).contains("1 files of the bundle are missing on this master");

        assertThat(json(put(war, 50, 100)).path("received").asLong())
                .as("a repeated part changes nothing")
                .isEqualTo(100);
        put(war, 100, war.length - 100);
        assertThat(missing()).isEmpty();
        assertThat(add().status()).isEqualTo(200);

        HttpResponse.Full first = get(Sha256.of(war), "bytes=0-99999999");
        assertThat(first.status()).isEqualTo(206);
        assertThat(first.body()).hasSize(PART);
        assertThat(first.headers().first("Content-Range")).contains("bytes 0-" + (PART - 1) + "/" + war.length);
        assertThat(get(Sha256.of(war), "bytes=" + PART + "-").body()).hasSize(5);
        assertThat(get(Sha256.of(war), "bytes=" + war.length + "-").status()).isEqualTo(416);

        JsonNode app = json(cosmos.post("/package/render", "render", 1, "{\"packageName\":\"widget\"}"));
        assertThat(app.at("/marathonJson/fetch/0/sha256").asText()).isEqualTo(Sha256.of(war));
        assertThat(cosmos.send(HttpRequest.get("/package/resource?url=" + URL)).body())
                .isEqualTo(war);
        JsonNode bundle = json(cosmos.send(HttpRequest.get("/package/bundles"))).at("/bundles/0");
        assertThat(bundle.path("name").asText()).isEqualTo("tools");
        assertThat(bundle.at("/packages/0/name").asText()).isEqualTo("widget");
        assertThat(bundle.path("bytes").asLong()).isEqualTo(repository.length + war.length);
    }

    @Test
    void aFileWithAnotherContentIsRefusedAndCanBeSentAgain() {
        byte[] damaged = war.clone();
        damaged[7]++;
        String path = "/package/files/" + Sha256.of(war) + "?offset=0&size=" + war.length;
        HttpResponse.Full answer = cosmos.send(HttpRequest.of("PUT", path, Headers.NONE, damaged));
        assertThat(answer.status()).isEqualTo(400);
        assertThat(json(answer).path("message").asText()).contains("expected " + Sha256.of(war));
        assertThat(get(Sha256.of(war), "bytes=0-").status()).isEqualTo(404);
        assertThat(put(war, 0, war.length).status()).isEqualTo(200);
        assertThat(get(Sha256.of(war), "bytes=0-9").body()).hasSize(10);
    }

    @Test
    void refusesWhatIsNotValidOrTooLarge() {
        assertThat(cosmos.send(HttpRequest.json("POST", "/package/bundles", "{}"))
                        .status())
                .isEqualTo(400);
        assertThat(add().status()).as("unknown bundle").isEqualTo(400);
        assertThat(get("..%2Fx", "bytes=0-").status()).isEqualTo(404);
        assertThat(get(Sha256.of(war), "0-1").status()).isEqualTo(404);
        manifest = Manifest.of(
                        List.of(),
                        Sha256.of(repository),
                        List.of(new Item(Sha256.of(repository), Long.MAX_VALUE / 4, "repository")))
                .toBytes();
        HttpResponse.Full full = cosmos.send(HttpRequest.of("POST", "/package/bundles", Headers.NONE, manifest));
        assertThat(full.status()).isEqualTo(507);
        assertThat(json(full).path("message").asText()).contains("stay reserved for the log");
    }
}
