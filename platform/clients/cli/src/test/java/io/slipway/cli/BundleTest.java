package io.slipway.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.runtime.files.Sha256;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class BundleTest {
    @TempDir
    Path folder;

    private final FakeDoor door = new FakeDoor();
    private final Map<String, ByteArrayOutputStream> received = new TreeMap<>();
    private Path packages;
    private Path bundle;

    @BeforeEach
    void create() {
        packages = folder.resolve("packages");
        bundle = folder.resolve("data.bundle");
        assertThat(run("package", "new", "hello", "--folder", packages.toString())
                        .exitCode())
                .isZero();
    }

    @AfterEach
    void close() {
        door.close();
    }

    private CommandRun run(String... args) {
        return CommandRun.of(door, args);
    }

    private CommandRun create(String names) {
        return run(
                "bundle",
                "create",
                "--packages",
                names,
                "--repository",
                packages.toString(),
                "--cache",
                folder.resolve("cache").toString(),
                "-o",
                bundle.toString());
    }

    private void edit(String file, String text, String by) throws IOException {
        Path path = packages.resolve("H/hello/0").resolve(file);
        Files.writeString(path, Files.readString(path).replace(text, by));
    }

    /** A cluster that has no file, and asks to continue at another position once. */
    private void serveCluster(String repositories) {
        door.on("GET /system/v1/masters", 200, "{\"masters\":[{\"id\":\"m1\",\"role\":\"leader\"},{\"id\":\"m2\"}]}");
        door.on("POST /package/repository/list", 200, "{\"repositories\":" + repositories + "}");
        door.on("POST /package/repository/add", 200, "{\"repositories\":[]}");
        door.on("POST /package/bundles", http -> {
            List<Json> missing = new ArrayList<>();
            Json.parse(http.body()).get("files").items().forEach(file -> {
                String sha256 = file.get("sha256").text("");
                if (!received.containsKey(sha256)) {
                    missing.add(Json.object().with("sha256", sha256).with("received", 0));
                }
                door.on("PUT /package/files/" + sha256, this::receive);
            });
            String id = Sha256.of(http.body());
            if (!received.containsKey(id)) {
                missing.add(Json.object().with("sha256", id).with("received", 0));
            }
            door.on("PUT /package/files/" + id, this::receive);
            door.on(
                    "GET /package/bundles",
                    200,
                    "{\"bundles\":[{\"name\":\"data\",\"id\":\"" + id
                            + "\",\"masters\":{\"m1\":\"complete\",\"m2\":\"complete\"}}]}");
            return HttpResponse.json(
                    200, Json.object().with("missing", Json.array(missing)).toString());
        });
    }

    private HttpResponse receive(HttpRequest http) {
        String sha256 = http.path().substring("/package/files/".length());
        ByteArrayOutputStream file = received.computeIfAbsent(sha256, any -> new ByteArrayOutputStream());
        if (file.size() == 0 && http.body().length > 10) {
            file.write(http.body(), 0, 10); // the rest was lost
        } else {
            file.writeBytes(http.body());
        }
        return HttpResponse.json(200, "{\"received\":" + file.size() + "}");
    }

    @Test
    void createsListsAndImports() throws IOException {
        CommandRun created = create("hello");
        assertThat(created.exitCode()).as(created.err()).isZero();
        assertThat(created.out()).contains("hello    0.1.0").contains("1 file");
        assertThat(run("bundle", "list", bundle.toString()).out()).startsWith("PACKAGE  VERSION\nhello    0.1.0\n");

        serveCluster("[]");
        CommandRun imported = run("bundle", "import", bundle.toString());
        assertThat(imported.exitCode()).as(imported.err()).isZero();
        assertThat(imported.out()).startsWith("Imported bundle data: 1 package");
        Map<String, byte[]> files = new LinkedHashMap<>();
        received.forEach((sha256, content) -> files.put(sha256, content.toByteArray()));
        assertThat(files)
                .hasSize(2)
                .allSatisfy((sha256, content) -> assertThat(Sha256.of(content)).isEqualTo(sha256));
        assertThat(door.bodies("POST /package/repository/add"))
                .singleElement()
                .satisfies(body -> assertThat(body).contains("\"name\":\"data\"", "bundle:"));
    }

    @Test
    void aDamagedBundleOrATakenNameChangesNothing() throws IOException {
        create("hello");
        serveCluster("[{\"name\":\"data\",\"uri\":\"https://other.example/\"}]");
        CommandRun taken = run("bundle", "import", bundle.toString());
        assertThat(taken.exitCode()).isEqualTo(1);
        assertThat(taken.err()).contains("there is another repository 'data'").contains("--name");

        byte[] content = Files.readAllBytes(bundle);
        Files.write(bundle, Arrays.copyOf(content, content.length - 5));
        CommandRun damaged = run("bundle", "import", bundle.toString(), "--name", "x");
        assertThat(damaged.exitCode()).isEqualTo(1);
        assertThat(damaged.err()).contains("Nothing was changed");
        assertThat(received).isEmpty();
        assertThat(door.bodies("POST /package/repository/add")).isEmpty();
    }

    @Test
    void refusesPackagesThatCannotBeInABundle() throws IOException {
        assertThat(create("hallo").err()).contains("Package [hallo] not found").contains("Packages: hello");
        edit("resource.json", "{ }", "{ \"a\": \"mvn:a:b:1\" }");
        assertThat(create("hello").err()).contains("are not locked (mvn:a:b:1)");
        edit("resource.json", "{ \"a\": \"mvn:a:b:1\" }", "{ }");
        edit("marathon.json.mustache", "\"cmd\"", "\"container\": {\"docker\": {\"image\": \"Nginx:1\"}}, \"cmd\"");
        assertThat(create("hello").err()).contains("'Nginx:1' is not the name of an image");
        assertThat(bundle).doesNotExist();
    }
}
