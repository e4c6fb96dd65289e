package io.slipway.node.definitions;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.client.json.Json;
import io.slipway.definitions.file.Definition;
import io.slipway.definitions.translation.Kind;
import io.slipway.marathonapi.ApiError;
import io.slipway.marathonapi.AppJson;
import io.slipway.marathonapi.AppRequests;
import io.slipway.marathonapi.AppSpecs;
import io.slipway.marathonapi.PodJson;
import io.slipway.marathonapi.PodSpecs;
import io.slipway.runtime.text.SourceText;
import io.slipway.testing.SourceTree;
import io.slipway.validation.MasterRules;
import io.slipway.yaml.YamlReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Definitions for the tests of this package. */
final class Samples {
    private static final Pattern BLOCK = Pattern.compile("(?ms)^```(json|yaml)\n(.*?)^```");

    private Samples() {}

    static Json yaml(String text) {
        return Definition.ofYaml(YamlReader.read(new SourceText("a.yaml", text)))
                .json();
    }

    /** The whole definitions in the manual. */
    static List<Json> documented() throws IOException {
        List<Json> all = new ArrayList<>();
        for (Path page : SourceTree.files(".md")) {
            BLOCK.matcher(Files.readString(page))
                    .results()
                    .filter(block -> block.group(2).matches("(?s)(\\{\\s*\"id\"|id):.*(cmd|image|shell).*")
                            && !block.group(2).matches("(?s).*(\\.\\.\\.|\\{\\{service).*"))
                    .forEach(block ->
                            all.add(block.group(1).equals("json") ? Json.parse(block.group(2)) : yaml(block.group(2))));
        }
        assertThat(all).hasSizeGreaterThan(10);
        return all;
    }

    /** What the masters store and return for an app, pod or job; missing if they refuse it. */
    static Json stored(Kind kind, Json definition) {
        JsonNode tree = AppRequests.parse(definition.toString().getBytes(StandardCharsets.UTF_8));
        try {
            if (kind == Kind.JOB) {
                return MasterRules.storedJob(definition);
            }
            JsonNode written = kind == Kind.POD
                    ? PodJson.write(PodSpecs.read(tree, null).pod())
                    : AppJson.write(
                            AppSpecs.apply(new AppRequests().app(tree, null, AppRequests.Kind.WHOLE), null, false));
            return Json.parse(written.toString());
        } catch (ApiError e) {
            return Json.MISSING;
        }
    }
}
