package io.slipway.deploy.apply.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.json.Json;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class FolderReaderTest {
    private static final String HEAD = "folder: {name: store, path: /shop}\n";

    @TempDir
    Path folder;

    private void write(String name, String text) throws IOException {
        Files.createDirectories(folder.resolve(name).getParent());
        Files.writeString(folder.resolve(name), text);
    }

    private Source read(Map<String, String> variables) {
        return new FolderReader(folder, variables).read(List.of(folder.resolve("prod.json")));
    }

    @Test
    void readsEachKindOfFileAndPassesOverOnlyThoseThatAreNamed() throws IOException {
        write(
                "folder.yaml",
                "\uFEFFfolder: {name: store, path: /shop, ignore: [docs]}\r\n"
                        + "secrets:\r\n  /shop/key: {generate: true}\r\n");
        write(
                "data/parts.yml",
                "packages:\n  shop/db: {package: x, version: 1.10}\nvolumes:\n  /shop/files:\n"
                        + "compose:\n  /shop/wiki: {files: [../wiki]}\n");
        write(
                "web.json",
                "{\"id\": \"/shop/web\", \"cmd\": \"x\", \"mem\": ${mem},"
                        + " \"files\": [{\"path\": \"b\", \"from\": \"board.json\"}]}");
        write("group.yaml", "id: /shop/g\napps: [{id: a, cmd: x}]\npods: [{id: p, containers: [{name: c}]}]\n");
        write("job.yaml", "id: shop.j\nrun: {cmd: x}\n");
        for (String other : List.of("board.json", "prod.json", "docs/a.json", "wiki/package.json", ".github/ci.yaml")) {
            write(other, "{\"id\": 1}");
        }
        write("values.yaml", "id: ENC[...]\nsops: {}\n");

        Map<String, Json> objects =
                read(Map.of("mem", "64")).objects().stream().collect(Collectors.toMap(Declared::key, Declared::json));

        assertThat(objects)
                .containsOnlyKeys(
                        "secret shop/key",
                        "package /shop/db",
                        "volume /shop/files",
                        "compose /shop/wiki",
                        "app /shop/web",
                        "app /shop/g/a",
                        "pod /shop/g/p",
                        "job shop.j");
        assertThat(objects.get("package /shop/db").get("version").text("")).isEqualTo("1.10");
        assertThat(objects.get("app /shop/web").get("mem").number(0)).isEqualTo(64);
    }

    @Test
    void reportsTheMistakesOfAllFilesWithTheirLines() throws IOException {
        write("folder.yaml", HEAD + "topics:\n  /shop/kafka/a: {}\n  /shop/kafka/b:\n    partitons: 3\n");
        write("a.yaml", "id: /shop/a\ncmd: x\nmemory: 1\n");
        write("b.yaml", "id: /shop/b\ncmd: ${what}\n");
        write("c.yaml", "id: /shop/c\ncmd: x\n");
        write("c2.yaml", "packages: {/shop/c: {package: kafka}}\n");
        write("emptied.yaml", "");
        write("typo.yaml", "secrts: {}\n");
        write("compose.yaml", "services: {web: {image: nginx}}\nvolumes: {data: {}}\n");

        assertThatThrownBy(() -> read(Map.of()))
                .hasMessageContainingAll(
                        "has 7 errors",
                        "folder.yaml:5: /topics//shop/kafka/b/partitons: unknown field; did you mean 'partitions'?",
                        "a.yaml:3: /memory",
                        "b.yaml: variables without a value: what",
                        "c.yaml has app /shop/c too",
                        "emptied.yaml",
                        "typo.yaml: expected a definition",
                        "compose.yaml: this Compose file");
    }

    @Test
    void eachValueOfAVariableInAnIdNeedsItsOwnFolder() throws IOException {
        write("folder.yaml", HEAD);
        write("group.json", "{\"id\": \"/shop/g\", \"apps\": [{\"id\": \"${env}\", \"cmd\": \"${version}\"}]}");
        Map<String, String> values = Map.of("env", "qa", "version", "1");

        assertThatThrownBy(() -> read(values)).hasMessageContainingAll("has 1 error", "an id has ${env}");
        write("folder.yaml", "folder: {name: 'store-${env}', path: /shop}\n");
        assertThat(read(values).name()).isEqualTo("store-qa");
    }

    @Test
    void anEmptyVariableDoesNotWidenThePath() throws IOException {
        write("folder.yaml", "folder: {name: store, path: '/shop/${env}'}\n");
        write("web.yaml", "id: /shop/${env}/web\ncmd: x\n");

        assertThatThrownBy(() -> read(Map.of("env", "")))
                .hasMessageContainingAll("'/shop/' has an empty part", "'/shop//web' has an empty part");
    }
}
