package io.slipway.compose.file;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.text.TextReader;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.UserCache;
import io.slipway.yaml.Yaml;
import io.slipway.yaml.YamlReader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the reading of a project with that of Docker Compose. */
@Needs(Need.COMPOSE)
class ComposeConfigTest {
    /** Defaults that only one of the two writes out. */
    private static final Pattern DEFAULTS = Pattern.compile(
            ".*/(mode=ingress|create_host_path=true|required=true|dockerfile=Dockerfile|x-own-path=.*)");

    @Test
    void readsEveryNotationAsComposeDoes(@TempDir Path home) {
        Path folder = Checkout.path("platform/api/compose/src/test/resources/notations");
        Map<String, String> environment =
                Map.of("HOME", home.toString(), "OUTER", "wins", "DOCKER_HOST", "unix://" + home.resolve("no-engine"));
        List<String> command = new ArrayList<>(List.of("env", "-i"));
        environment.forEach((name, value) -> command.add(name + "=" + value));
        command.addAll(List.of(
                UserCache.installed("docker-compose/bin/docker-compose").toString(),
                "--project-directory=" + folder,
                "config",
                "--output=" + home.resolve("config")));
        Commands.attempt(command, "", Map.of()).orFail();
        Yaml theirs = YamlReader.read(new TextReader().read(home.resolve("config")))
                .mapScalars(value -> value.withText(value.text().replace("$$", "$")));

        Project ours = Project.read(
                new Project.Sources(
                        Project.filesIn(folder).stream()
                                .map(new TextReader()::read)
                                .toList(),
                        folder,
                        List.of(),
                        environment,
                        List.of()),
                new Notes());

        assertThat(ours.name()).isEqualTo(theirs.get("name").text());
        assertThat(values("", ours.model().get("services")))
                .hasSizeGreaterThan(100)
                .containsExactlyInAnyOrderElementsOf(values("", theirs.get("services")));
    }

    private static List<String> values(String path, Yaml value) {
        List<String> values = new ArrayList<>();
        if (value.isScalar()) {
            values.add(path + "=" + value.text());
        } else if (value.isList()) {
            for (int i = 0; i < value.items().size(); i++) {
                values.addAll(values(path + "/" + i, value.items().get(i)));
            }
        } else {
            value.fields().forEach((name, field) -> values.addAll(values(path + "/" + name, field)));
        }
        values.removeIf(DEFAULTS.asMatchPredicate());
        return values;
    }
}
