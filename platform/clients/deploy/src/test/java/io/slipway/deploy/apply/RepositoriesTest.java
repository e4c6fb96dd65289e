package io.slipway.deploy.apply;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.client.json.Json;
import io.slipway.deploy.apply.source.Declared;
import io.slipway.deploy.apply.source.FolderReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RepositoriesTest {

    private static final String STORE = "{url: 'https://git.test/shop/store.git', forge: gitea, secret: shop/forge%s}";

    @TempDir
    Path folder;

    private Map<String, Json> expanded(String text) throws IOException {
        Files.writeString(folder.resolve("folder.yaml"), "folder: {name: a}\n" + text);
        return Repositories.expand(new FolderReader(folder, Map.of()).read(List.of())).objects().stream()
                .collect(Collectors.toMap(Declared::key, Declared::json));
    }

    @Test
    void aRepositoryBringsAllThatItNeedsAndTheFolderHasTheLastWord() throws IOException {
        Map<String, Json> all = expanded("repositories: {/shop/store: " + STORE.formatted("") + "}\n" + """
                policies: {/shop/agents: {rules: [allow priority=200]}}
                packages: {/shop/jenkins: {package: jenkins, options: {service: {url: "https://ci.test/"}}}}
                """);

        assertThat(all)
                .containsOnlyKeys(
                        "secret shop/forge",
                        "secret shop/jenkins-token",
                        "policy /shop/agents",
                        "trust shop-jenkins",
                        "package /shop/jenkins",
                        "package /shop/agents");
        assertThat(all.get("policy /shop/agents").get("rules").texts())
                .containsExactly("allow build-images", "allow priority=200");
        Json options = all.get("package /shop/jenkins").get("options");
        assertThat(options.get("service").fields()).containsKeys("url", "trust");
        assertThat(options.get("repositories").items().get(0).toString())
                .contains("shop/store\",", "\"forks\":false", "\"previews\":\"/shop/pr-\"");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            /shop/other |                               | set 'previews'
            /shop/other | , previews: other, account: x | the same 'account'
            /other      |                               | expected a team and a name
            """)
    void repositoriesThatWouldCollideAreRefused(String id, String more, String why) {
        assertThatThrownBy(() -> expanded("repositories: {/shop/store: " + STORE.formatted("") + ", " + id + ": "
                        + STORE.formatted(Objects.toString(more, "")) + "}"))
                .hasMessageContaining(why);
    }
}
