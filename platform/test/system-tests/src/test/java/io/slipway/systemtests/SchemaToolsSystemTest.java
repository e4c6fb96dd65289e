package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SystemTest;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The tools of users work with the OpenAPI description and the schemas of a release. */
@SystemTest
@Needs(Need.NODE)
@LongTest(guards = {"http", "marathon-api", "distribution"})
class SchemaToolsSystemTest {
    private static final Path SCHEMAS = Checkout.path("distribution/target/slipway/schemas");

    @TempDir
    static Path folder;

    private static TypedCommands shell;

    @BeforeAll
    static void install() {
        shell = new TypedCommands(folder, Map.of("REDOCLY_TELEMETRY", "off", "REDOCLY_SUPPRESS_UPDATE_NOTICE", "true"));
        shell.run(
                "npm install --silent --prefix . --prefer-offline --ignore-scripts --no-audit --no-fund @redocly/cli@1.34.20 openapi-typescript@7.13.0"
                        + " openapi-fetch@0.17.0 typescript@5.9.3 yaml-language-server@1.25.0 vscode-jsonrpc@8.2.0");
        shell.run("cp '" + Checkout.path("platform/test/system-tests/src/test/resources/generated-client") + "'/* '"
                + SCHEMAS + "'/* .");
    }

    /** All errors have one form, which is the default answer of each operation. */
    @Test
    void theDescriptionPassesTheLinter() {
        assertThat(shell.run(
                        "npx redocly lint --extends recommended-strict --skip-rule operation-4xx-response --skip-rule info-license"
                                + " --skip-rule operation-2xx-response --skip-rule no-ambiguous-paths openapi.json"))
                .contains("is valid");
    }

    @Test
    void aGeneratedClientRunsACanaryRelease() {
        shell.run(
                "npx openapi-typescript openapi.json --output api.d.ts && npx tsc --strict --skipLibCheck --module nodenext release.mts");
        try (Slipway slipway = Slipway.withTeam(folder.resolve("home"))) {
            TypedCommands developer =
                    new TypedCommands(folder, slipway.developer("dora", "/shop").environment());

            assertThat(developer.run("node release.mjs")).contains("held at 10\nrelease is live\nversion 2\n");
            assertThat(SCHEMAS.resolve("openapi.json"))
                    .hasContent(slipway.get("/help/openapi.json").body());
        }
    }

    @Test
    void anEditorMarksOnlyTheMistakes() {
        Map<String, String> files = Map.of(
                "app",
                "{id: a, image: b, mem: 1Gi, health: /, autoscale: {min: 1, max: 2, typo: 1}}",
                "pod",
                "{id: a, containers: [{name: a, image: b, resources: {cpus: 1, mem: 1Gi}, typo: 1}]}",
                "group",
                "{id: a, apps: [{id: b, image: c, typo: 1}]}",
                "job",
                "{id: a, run: {image: b, mem: 1Gi}, typo: 1}",
                "cluster",
                "{masters: [10.0.0.1], agent_list: [a], dns: true, typo: 1}");
        files.forEach((kind, text) ->
                shell.run("printf '# yaml-language-server: $schema=%s.json\\n%s' > %1$s.yaml".formatted(kind, text)));

        assertThat(shell.run("node editor.mjs *.yaml").lines())
                .containsExactlyInAnyOrderElementsOf(files.keySet().stream()
                        .map(kind -> kind + ".yaml: Property typo is not allowed.")
                        .toList());
    }
}
