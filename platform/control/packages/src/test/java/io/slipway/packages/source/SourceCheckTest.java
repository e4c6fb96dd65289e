package io.slipway.packages.source;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class SourceCheckTest {
    private static final Path OWN = Checkout.path("universe-packages/packages");

    @TempDir
    Path folder;

    private Path release;

    @BeforeEach
    void create() throws IOException {
        release = write("H/hello/0", new NewPackage("hello", "", ""));
    }

    private Path write(String path, NewPackage source) throws IOException {
        Path made = Files.createDirectories(folder.resolve(path));
        for (Map.Entry<String, String> file : source.files().entrySet()) {
            Files.writeString(made.resolve(file.getKey()), file.getValue());
        }
        return made;
    }

    private void replace(String file, String text, String by) throws IOException {
        String before = Files.readString(release.resolve(file));
        assertThat(before).contains(text);
        Files.writeString(release.resolve(file), before.replace(text, by));
    }

    private static ObjectNode none() {
        return JsonNodeFactory.instance.objectNode();
    }

    /** {@code file:line message}, without the folder. */
    private List<String> check() {
        return SourceCheck.run(release, none()).stream()
                .map(finding -> release.relativize(finding.file()) + ":" + finding.line() + " " + finding.message())
                .toList();
    }

    static Stream<Path> ownPackages() throws IOException {
        try (Stream<Path> files = Files.walk(OWN)) {
            return files.filter(file -> file.endsWith("package.json")).map(Path::getParent).toList().stream();
        }
    }

    @ParameterizedTest
    @MethodSource("ownPackages")
    void ownPackagesHaveNoFindings(Path own) {
        assertThat(SourceCheck.run(own, none())).isEmpty();
    }

    @Test
    void newPackagesAreValid() throws IOException {
        assertThat(check()).isEmpty();
        Path archive =
                write("T/tool/0", new NewPackage("tool", "https://x.example/t.tgz?a=1", "exec program/t $PORT0"));
        assertThat(SourceCheck.run(archive, none())).isEmpty();
        assertThat(Files.readString(archive.resolve("marathon.json.mustache")))
                .contains("\"destPath\": \"program/t.tgz\"", "\"instances\": {{service.instances}},", "MESOS_TCP");
        Path maven = write("M/mv/0", new NewPackage("mv", "mvn:a.b:c:1.0", "exec java -cp 'program/*' \"M\""));
        assertThat(SourceCheck.run(maven, none()))
                .extracting(Finding::message, Finding::line, Finding::fix)
                .containsExactly(org.assertj.core.api.Assertions.tuple(
                        "the Maven files of 'program' are not locked, so they can differ between agents",
                        4,
                        "run 'slipway package lock " + maven + "'"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                // the text to replace | by | the finding
                "package.json | \"4.0\" | \"9.0\" | package.json:2 packagingVersion is '9.0', expected one of",
                "package.json | \"description\": | \"descriptoin\": | package.json:0 description is '', expected a"
                        + " text",
                "package.json | \"4.0\", | \"4.0\" | package.json:2 a comma is missing after this value",
                "package.json | \"hello\" | \"hullo\" | package.json:3 name is 'hullo', but the folder is called"
                        + " 'hello'",
                "config.json | \"string\" | \"strin\" | option 'service.name' has the type 'strin', expected string,",
                "config.json | \"default\": 1, | | config.json:13 option 'service.instances' has no default",
                "config.json | \"default\": 1, | \"default\": \"one\", | option 'service.instances' is \"one\""
                        + " (string)",
                "config.json | \"default\": \"hello\" | \"default\": \"Hello!\" | mustache:2 the scheduler refuses the"
                        + " app: /id",
                "marathon.json.mustache | {{node.mem}} | {{node.men}} | mustache:5 'node.men' is neither an option in",
                "marathon.json.mustache | {{node.mem}}, | {{node.mem}} | mustache:5 the rendered app is not valid JSON",
                "marathon.json.mustache | \"cmd\" | \"cdm\" | mustache:6 unknown field /cdm is ignored; did you mean",
                "marathon.json.mustache | {{node.mem}} | {{#node.mem}} | cannot be rendered",
                "resource.json | { } | {\"a\":\"ftp://x/y\"} | resource.json:3 the address 'ftp://x/y' of 'a' cannot"
                        + " be",
                "resource.json | { } | {\"a\":\"mvn:x\"} | resource.json:3 not Maven coordinates: x",
            })
    void findsMistakesWithTheirLine(String file, String text, String by, String finding) throws IOException {
        replace(file, text, by == null ? "" : by);
        assertThat(check()).anySatisfy(found -> assertThat(found).contains(finding));
    }

    @Test
    void triesEachValueOfAChoice() throws IOException {
        replace(
                "config.json",
                "\"name\": {",
                "\"kind\": {\"type\":\"string\",\"enum\":[\"a\",\"b\"],\"default\":\"a\"}, \"tls\":"
                        + "{\"type\":\"boolean\",\"default\":false},\n\"name\": {");
        replace("marathon.json.mustache", "\"id\"", "{{#service.tls}}\"gpus\": -1,\n{{/service.tls}}\"id\"");
        replace("marathon.json.mustache", "\"MESSAGE\"", "\"KIND\": {{service.kind}}1, \"MESSAGE\"");
        assertThat(check()).hasSize(1).first().asString().contains("marathon.json.mustache:9 the rendered app");
        replace("marathon.json.mustache", "{{service.kind}}1", "\"{{service.kind}}\"");
        assertThat(check())
                .containsExactly("marathon.json.mustache:2 with service.tls=true: the scheduler refuses the"
                        + " app: /gpus is less than 0");
    }

    @Test
    void requiredOptionsWithoutADefaultCanBeGiven() throws Exception {
        replace("config.json", "\"default\": \"hello\"", "\"minLength\": 2");
        replace("config.json", "\"service\": {", "\"service\": { \"required\": [\"name\"],");
        assertThat(check()).containsExactly("config.json:5 option 'service.name' is missing, it is required");
        ObjectNode given = (ObjectNode) new ObjectMapper().readTree("{\"service\":{\"name\":\"x1\"}}");
        assertThat(SourceCheck.run(release, given)).isEmpty();
    }

    @Test
    void eachReleaseNeedsAnotherVersion() throws IOException {
        release = write("H/hello/1", new NewPackage("hello", "", ""));
        assertThat(check())
                .containsExactly("package.json:4 version '0.1.0' is also that of release 0, so only the"
                        + " newer of the two can be installed");
        replace("package.json", "0.1.0", "0.2.0");
        assertThat(check()).isEmpty();
    }

    @Test
    void findsFoldersAndFilesThatDoNotBelong() throws IOException {
        Files.writeString(release.resolve("start.sh"), "");
        assertThat(check()).containsExactly("start.sh:0 this file is not part of a package, so nothing reads it");
        Files.delete(release.resolve("start.sh"));
        for (String name : List.of("resource.json", "marathon.json.mustache")) {
            Path file = release.resolve(name);
            String before = Files.readString(file);
            Files.delete(file);
            Files.createSymbolicLink(file, Path.of("/dev/null"));
            assertThat(check()).contains(name + ":0 it is not a regular file");
            Files.delete(file);
            Files.writeString(file, before);
        }
        release = write("K/hello/x1", new NewPackage("hello", "", ""));
        assertThat(check())
                .containsExactly(
                        ":0 the folder is called 'x1', expected the number of the release",
                        ":0 package 'hello' is in the folder 'K'");
        Files.delete(release.resolve("package.json"));
        assertThat(check()).contains(":0 there is no package.json");
    }
}
