package io.slipway.packages.source;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.packages.render.Rendering;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * What a package needs from elsewhere: the files in its resources, command-line tools, the files that its apps fetch,
 * and container images. Pure.
 *
 * @param uris the addresses with their SHA-256 in lower case; empty where the package has none
 * @param images the names of container images
 * @param java the versions of Java that its apps run on, such as {@code 11-17}
 */
public record AppFiles(Map<String, String> uris, Set<String> images, Set<String> java) {
    /**
     * Collects them.
     *
     * @param options the user's options
     * @throws CosmosException if the package cannot be rendered with these options
     */
    public static AppFiles of(PackageDefinition definition, ObjectNode options) {
        AppFiles files = new AppFiles(new LinkedHashMap<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
        definition
                .resource()
                .ifPresent(resource -> resource.at("/assets/uris").forEach(uri -> files.uris.put(uri.asText(), "")));
        definition
                .resource()
                .ifPresent(resource -> resource.at("/cli/binaries")
                        .forEach(system -> system.forEach(binary -> files.add(
                                binary.path("url").asText(),
                                binary.at("/contentHash/0/value").asText("")))));
        definition
                .resource()
                .ifPresent(resource ->
                        resource.at("/assets/container/docker").forEach(image -> files.images.add(image.asText())));
        if (Rendering.hasApp(definition)) {
            files.collect(Rendering.render(new Rendering.Order(definition, "file:///", options, null)));
        }
        return files;
    }

    private void collect(JsonNode json) {
        json.path("fetch")
                .forEach(item ->
                        add(item.path("uri").asText(), item.path("sha256").asText("")));
        json.path("uris").forEach(uri -> add(uri.asText(), ""));
        JsonNode image = json.path("docker").path("image");
        if (image.isTextual()) {
            images.add(image.asText());
        }
        if (json.path("image").path("id").isTextual()) {
            images.add(json.path("image").path("id").asText());
        }
        JsonNode versions = json.at("/labels/SLIPWAY_JDK");
        if (versions.isTextual()) {
            java.add(versions.asText());
        }
        json.forEach(this::collect);
    }

    private void add(String uri, String sha256) {
        uris.merge(uri, sha256.toLowerCase(Locale.ROOT), (known, other) -> known.isEmpty() ? other : known);
    }
}
