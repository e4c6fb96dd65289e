package io.slipway.packages.render;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.packages.options.Merging;
import io.slipway.packages.options.OptionsSchema;
import io.slipway.packages.template.Site;
import io.slipway.packages.template.TemplatePackage;
import io.slipway.runtime.text.DnsLabels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Renders the template of a package to an app or group for the scheduler. Pure. */
public final class Rendering {
    private static final ObjectMapper MAPPER = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
            .build();

    private Rendering() {}

    /**
     * The input.
     *
     * @param sourceUri the URL of the package's repository
     * @param options the user's options; null for none
     * @param appId the id for the app or group; null for the one in the template
     */
    public record Order(
            PackageDefinition definition,
            String sourceUri,
            @Nullable ObjectNode options,
            @Nullable String appId,
            Site site) {
        /** For no particular cluster. */
        public Order(
                PackageDefinition definition, String sourceUri, @Nullable ObjectNode options, @Nullable String appId) {
            this(definition, sourceUri, options, appId, Site.ASSUMED);
        }

        /** Returns a copy with other options. */
        public Order with(ObjectNode others) {
            return new Order(definition, sourceUri, others, appId, site);
        }
    }

    /** Whether a package has an app or a group, and not only command-line tools. */
    public static boolean hasApp(PackageDefinition definition) {
        return definition.template().isPresent() || definition.json().has(TemplatePackage.FIELD);
    }

    /** Whether the result is a group of apps. */
    public static boolean isGroup(JsonNode rendered) {
        return rendered.has("apps") || rendered.has("groups");
    }

    /**
     * @throws CosmosException if the package has no template, the options are not valid, or the result is not an app
     */
    public static ObjectNode render(Order order) {
        PackageDefinition definition = order.definition;
        ObjectNode rendered = TemplatePackage.of(definition)
                .map(compose -> compose.render(compose.id(order.options, order.appId), order.options, order.site))
                .orElseGet(() ->
                        parsed(definition, Template.render(template(definition), context(order), definition.name())));
        if (order.appId != null) {
            rename(rendered, order.appId);
        }
        Map<String, String> labels = PackageLabels.of(definition, order.sourceUri, order.options);
        if (isGroup(rendered)) {
            labels.put(PackageLabels.GROUP, absolute(rendered.path("id").asText()));
        }
        decorate(rendered, labels);
        return rendered;
    }

    /**
     * Only renders the text, with the lines of the template that it comes from.
     *
     * @throws CosmosException if the package has no template, the options are not valid, or the template cannot be
     *     rendered
     */
    public static TracedText trace(Order order) {
        return TracedText.render(template(order.definition), context(order), order.definition.name());
    }

    private static String template(PackageDefinition definition) {
        return definition
                .template()
                .orElseThrow(() -> new CosmosException(CosmosError.of(
                                "ServiceMarathonTemplateNotFound",
                                "Package: [" + definition.name() + "] version: [" + definition.version()
                                        + "] does not have a Marathon template defined and can not be rendered")
                        .with("packageName", definition.name())
                        .with("packageVersion", definition.version())));
    }

    /** The options with their defaults, the resources, and the names of the installation. */
    private static ObjectNode context(Order order) {
        ObjectNode options = OptionsSchema.resolve(order.definition, order.options);
        ObjectNode resource = order.definition.resource().orElseGet(JsonNodeFactory.instance::objectNode);
        String name = absolute(
                order.appId != null ? order.appId : options.at("/service/name").asText(order.definition.name()));
        ObjectNode own = JsonNodeFactory.instance.objectNode();
        own.putObject("slipway")
                .put("name", name.substring(1))
                .put("domain", DnsLabels.label(name, DnsLabels.MAX))
                .put(
                        "service-domain",
                        DnsLabels.label(options.at("/service/name").asText(name), DnsLabels.MAX));
        return Merging.deep(
                Merging.deep(own, options),
                JsonNodeFactory.instance.objectNode().set("resource", resource));
    }

    /**
     * What the user reads after the installation, with its own names and addresses if the package says them.
     *
     * @param url by which the user has reached the cluster
     */
    public static Optional<String> notes(Order order, String url) {
        ObjectNode context = context(order);
        context.withObjectProperty("slipway").put("url", url);
        return order.definition
                .config()
                .map(config -> config.path(OptionsSchema.NOTES).textValue())
                .map(notes -> Template.render(notes, context, order.definition.name()))
                .or(() -> TemplatePackage.of(order.definition)
                        .map(compose ->
                                compose.notes(compose.id(order.options, order.appId), order.options, order.site)))
                .or(order.definition::postInstallNotes);
    }

    /** The absolute id of a rendered app or group. */
    public static String id(JsonNode rendered) {
        return absolute(rendered.path("id").asText());
    }

    /** Sets the id of the app or group. Updates the absolute ids and dependencies inside a group. */
    private static void rename(ObjectNode rendered, String appId) {
        String before = absolute(rendered.path("id").asText());
        rendered.put("id", appId);
        if (isGroup(rendered)) {
            move(rendered, before + "/", absolute(appId) + "/");
        }
    }

    private static void move(ObjectNode group, String before, String after) {
        for (String members : List.of("apps", "groups")) {
            for (JsonNode member : group.path(members)) {
                if (member instanceof ObjectNode object) {
                    object.put("id", moved(object.path("id").asText(), before, after));
                    moveDependencies(object, before, after);
                    move(object, before, after);
                }
            }
        }
        moveDependencies(group, before, after);
    }

    private static void moveDependencies(ObjectNode holder, String before, String after) {
        if (holder.path("dependencies") instanceof ArrayNode dependencies) {
            for (int i = 0; i < dependencies.size(); i++) {
                dependencies.set(i, TextNode.valueOf(moved(dependencies.get(i).asText(), before, after)));
            }
        }
    }

    private static String moved(String id, String before, String after) {
        return id.startsWith(before) ? after + id.substring(before.length()) : id;
    }

    private static void decorate(ObjectNode rendered, Map<String, String> labels) {
        if (!isGroup(rendered)) {
            label(rendered, labels);
            return;
        }
        for (JsonNode app : rendered.path("apps")) {
            if (app instanceof ObjectNode object) {
                label(object, labels);
            }
        }
        for (JsonNode group : rendered.path("groups")) {
            if (group instanceof ObjectNode object) {
                decorate(object, labels);
            }
        }
    }

    private static void label(ObjectNode app, Map<String, String> labels) {
        ObjectNode all = JsonNodeFactory.instance.objectNode();
        JsonNode own = app.path("labels");
        if (!own.isMissingNode() && !own.isObject()) {
            throw new CosmosException(CosmosError.of(
                    "JsonDecodingError",
                    "labels of app [" + app.path("id").asText() + "] are " + own + ", expected an object of texts"));
        }
        own.properties().forEach(label -> {
            if (!label.getValue().isTextual()) {
                throw new CosmosException(CosmosError.of(
                        "JsonDecodingError",
                        "label [" + label.getKey() + "] of app ["
                                + app.path("id").asText() + "] is " + label.getValue() + ", expected a text"));
            }
            all.set(label.getKey(), label.getValue());
        });
        labels.forEach(all::put);
        app.set("labels", all);
    }

    private static ObjectNode parsed(PackageDefinition definition, String text) {
        String which = "The rendered template of package [" + definition.name() + "] version [" + definition.version()
                + "] must be a JSON object: ";
        try {
            JsonNode json = MAPPER.readTree(text);
            if (json instanceof ObjectNode object) {
                return object;
            }
            throw new CosmosException(
                    CosmosError.of("MarathonTemplateMustBeJsonObject", which + "it is " + json.getNodeType()));
        } catch (JsonProcessingException e) {
            throw new CosmosException(CosmosError.of("JsonParsingError", which + CosmosError.words(e)), e);
        }
    }

    private static String absolute(String id) {
        return id.startsWith("/") ? id : "/" + id;
    }
}
