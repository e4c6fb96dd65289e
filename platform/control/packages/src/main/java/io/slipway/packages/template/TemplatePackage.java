package io.slipway.packages.template;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.compose.template.Address;
import io.slipway.compose.template.Choices;
import io.slipway.compose.template.Template;
import io.slipway.compose.template.TemplateTranslation;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.packages.options.OptionsSchema;
import io.slipway.runtime.text.TextException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A package that has a Compose template in its field {@code compose}, in the place of a Mustache template. Pure.
 */
public record TemplatePackage(PackageDefinition definition, Template template) {
    /** The field of the definition. */
    public static final String FIELD = "compose";

    /** Empty for any other package. */
    public static Optional<TemplatePackage> of(PackageDefinition definition) {
        return Optional.ofNullable(definition.json().get(FIELD))
                .map(json -> new TemplatePackage(
                        definition, new Template(JsonCodec.PLAIN.read(json, Template.Source.class))));
    }

    /** A template that cannot be read becomes a package too, so that its installation says why. */
    public static PackageDefinition definition(String name, Template template) {
        ObjectNode json = Json.object()
                .put("packagingVersion", "4.0")
                .put("name", name)
                .put("version", "latest")
                .put("releaseVersion", 0)
                .put("maintainer", template.header("maintainer").orElse(""))
                .put(
                        "description",
                        template.header("slogan")
                                .orElse("The Compose file " + template.source().file()));
        json.set(
                "tags",
                Json.texts(Stream.of("category", "tags")
                        .flatMap(key -> template.header(key).stream())
                        .flatMap(text -> Stream.of(text.toLowerCase(Locale.ROOT).split(" *, *")))
                        .distinct()
                        .toList()));
        json.set("upgradesFrom", Json.texts(List.of("*")));
        template.header("documentation")
                .filter(url -> url.matches("https?://\\S+"))
                .ifPresent(url -> json.put("website", url));
        json.put(
                "postUninstallNotes",
                "Its secrets stay, so a new installation with the same id has the same passwords.");
        json.set(FIELD, JsonCodec.PLAIN.tree(template.source()));
        try {
            json.set("config", TemplateOptions.schema(name, template));
            json.put("version", version(name, template));
        } catch (TextException _) {
            json.set("config", TemplateOptions.withName(name));
        }
        return new PackageDefinition(json);
    }

    /** The tag of the image of the service that has the package's name, or else of the first. */
    private static String version(String name, Template template) {
        return template.images().entrySet().stream()
                .min(Comparator.comparing(service -> !(name + "-").startsWith(service.getKey() + "-")))
                .map(service -> service.getValue()
                        .replaceAll("\\$\\{\\w+:?-([^}]*)}", "$1")
                        .replaceFirst("@.*", ""))
                .filter(image -> image.matches(".*:\\w[\\w.-]*"))
                .map(image -> image.replaceFirst(".*:", "")
                        .replace('_', '-')
                        .replaceFirst("([0-9a-f]{12})[0-9a-f]{20,}", "$1"))
                .orElse("latest");
    }

    /**
     * The id of the group.
     *
     * @param appId null for the one in the options
     */
    public String id(@Nullable ObjectNode options, @Nullable String appId) {
        String usual =
                OptionsSchema.resolve(definition, options).at("/service/name").asText(definition.name());
        return "/" + Objects.requireNonNullElse(appId, usual).replaceAll("^/|/$", "");
    }

    /** Removes the stored options that an earlier template had and this one has not. */
    public void dropUnknown(ObjectNode options, PackageDefinition earlier) {
        Set<String> known = TemplateOptions.names(definition.json().path("config"));
        for (String name : TemplateOptions.names(earlier.json().path("config"))) {
            String[] parts = name.split("/", 2);
            if (!known.contains(name) && options.path(parts[0]) instanceof ObjectNode section) {
                section.remove(parts[1]);
                if (section.isEmpty()) {
                    options.remove(parts[0]);
                }
            }
        }
    }

    /**
     * Its addresses.
     *
     * @throws CosmosException if it cannot be read
     */
    public List<Address> addresses() {
        return refusing(() -> Address.of(template));
    }

    /** @throws CosmosException with the line of what cannot run */
    public TemplateTranslation.Result translate(String id, @Nullable ObjectNode options, Site site) {
        return refusing(() -> TemplateTranslation.of(
                template, options == null ? Choices.NONE : TemplateOptions.choices(options), site.factsOf(id)));
    }

    /** The group, without the labels of packages. */
    public ObjectNode render(String id, @Nullable ObjectNode options, Site site) {
        return (ObjectNode) Json.parse(translate(id, options, site).group().toString());
    }

    /** What the user reads after the installation. */
    public String notes(String id, @Nullable ObjectNode options, Site site) {
        TemplateTranslation.Result result = translate(id, options, site);
        List<String> lines = new ArrayList<>();
        result.urls().forEach(url -> lines.add("Address: " + url));
        if (result.urls().stream().anyMatch(url -> url.startsWith("https:"))) {
            lines.add("HTTPS works when edge has a certificate for the host; see 'slipway help certificates'.");
        }
        if (!result.generated().isEmpty()) {
            lines.add("Users and passwords are in these secrets; 'slipway secret get PATH' shows one:");
            result.generated().forEach(path -> lines.add("  " + path));
        }
        return String.join("\n", lines);
    }

    private <T> T refusing(Supplier<T> reading) {
        try {
            return reading.get();
        } catch (TextException e) {
            throw new CosmosException(
                    CosmosError.of(
                                    "TemplateRefused",
                                    "Package [" + definition.name() + "] cannot be installed: " + e.getMessage())
                            .with("cause", String.valueOf(e.getMessage())),
                    e);
        }
    }
}
