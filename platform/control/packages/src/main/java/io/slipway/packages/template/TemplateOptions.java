package io.slipway.packages.template;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.compose.template.Address;
import io.slipway.compose.template.Choices;
import io.slipway.compose.template.Template;
import io.slipway.compose.template.TemplateTranslation;
import io.slipway.compose.template.Variable;
import io.slipway.json.Json;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The options of a Compose template. Pure. */
final class TemplateOptions {
    private TemplateOptions() {}

    /** @param name that of the package */
    static ObjectNode schema(String name, Template template) {
        ObjectNode schema = withName(name);
        option(
                schema,
                "service",
                "allow",
                "string",
                "What it may have beyond the baseline policy, with commas. In a team the policy decides.");
        if (!Address.of(template).isEmpty()) {
            option(
                    schema,
                    "service",
                    "login",
                    "string",
                    "Path of a secret with lines USER:PASSWORD, for which edge asks.");
        }
        for (String port : template.published()) {
            option(schema, "ports", port, "integer", "The port to publish in its place; 0 for none.")
                    .put("minimum", 0)
                    .put("maximum", 65_535);
        }

        for (Address address : Address.of(template)) {
            option(
                            schema,
                            "hosts",
                            address.name(),
                            "string",
                            "Host name at edge. By default a name in the team's domain.")
                    .put("pattern", "^([a-z0-9]([a-z0-9.-]*[a-z0-9])?|localhost:[0-9]{1,5})$")
                    .put("expected", "a name such as " + name + ".example.com, without https://");
        }
        addVariables(schema, Variable.of(template));
        for (String service : template.images().keySet()) {
            option(
                            schema,
                            "memory",
                            service,
                            "integer",
                            "Limit in MiB. Under a policy by default " + TemplateTranslation.CONFINED_MIB + ".")
                    .put("minimum", 32);
        }
        for (String volume : template.volumes()) {
            option(
                            schema,
                            "volumes",
                            volume,
                            "integer",
                            "Size in MiB, by default " + TemplateTranslation.VOLUME_MIB + ".")
                    .put("minimum", 1);
        }
        return schema;
    }

    private static void addVariables(ObjectNode schema, List<Variable> variables) {
        for (Variable variable : variables.stream()
                .filter(one -> one.isOption() && !one.isPassword())
                .toList()) {
            boolean literal = !variable.usual().contains("$");
            ObjectNode option = option(
                    schema,
                    "env",
                    variable.name(),
                    "string",
                    variable.mustBeSet() ? "Required." : literal ? "" : "By default " + variable.usual());
            option.set("type", Json.texts(List.of("string", "integer", "boolean")));
            option.put("expected", "a text; put a decimal number or JSON in quotes");
            if (literal && !variable.usual().isEmpty()) {
                option.put("default", variable.usual());
            }
        }
        for (Variable variable : variables.stream()
                .filter(one -> one.isOption() ? one.isPassword() : one.isGenerated())
                .toList()) {
            option(
                    schema,
                    "secrets",
                    variable.name(),
                    "string",
                    "Path of a secret."
                            + (variable.isGenerated()
                                    ? " By default one is generated."
                                    : variable.mustBeSet() ? " Required." : ""));
        }
        String others = variables.stream()
                .filter(Variable::isOption)
                .map(Variable::name)
                .collect(Collectors.joining("|", "^(", ")$"));
        if (variables.stream().anyMatch(Variable::isOption)) {
            ObjectNode section = section(schema, "secrets")
                    .put("description", "Paths of secrets. Each variable of the section env can have one too.");
            section.putObject("patternProperties").putObject(others).put("type", "string");
        }
    }

    /** The one option that each template has. */
    static ObjectNode withName(String name) {
        ObjectNode schema = Json.object().put("type", "object").put("additionalProperties", false);
        option(schema, "service", "name", "string", "Id of the group.")
                .put("default", name)
                .put("pattern", "^/?[a-z0-9]([a-z0-9./-]*[a-z0-9])?$")
                .put("expected", "a path such as shop/" + name);
        return schema;
    }

    /** The options in a schema, as {@code section/name}. Each variable can also come from a secret. */
    static Set<String> names(JsonNode schema) {
        Set<String> names = new HashSet<>();
        schema.path("properties")
                .forEachEntry((section, one) -> one.path("properties").forEachEntry((name, _) -> {
                    names.add(section + "/" + name);
                    names.add((section.equals("env") ? "secrets" : section) + "/" + name);
                }));
        return names;
    }

    private static ObjectNode section(ObjectNode schema, String name) {
        return schema.withObjectProperty("properties")
                .withObjectProperty(name)
                .put("type", "object")
                .put("additionalProperties", false);
    }

    private static ObjectNode option(ObjectNode schema, String section, String name, String type, String description) {
        return section(schema, section)
                .withObjectProperty("properties")
                .putObject(name)
                .put("type", type)
                .put("description", description);
    }

    /** @param options those that the user has set: a variable can have another default in each place */
    static Choices choices(JsonNode options) {
        return new Choices(
                values(options, "env", JsonNode::asText),
                values(options, "secrets", JsonNode::asText),
                values(options, "hosts", JsonNode::asText),
                values(options, "memory", JsonNode::asInt),
                values(options, "volumes", JsonNode::asInt),
                values(options, "ports", JsonNode::asInt),
                Optional.of(options.at("/service/login").asText()).filter(path -> !path.isEmpty()));
    }

    private static <T> Map<String, T> values(JsonNode options, String section, Function<JsonNode, T> read) {
        return options.path(section)
                .propertyStream()
                .filter(one -> !one.getValue().isNull())
                .collect(Collectors.toMap(Map.Entry::getKey, one -> read.apply(one.getValue())));
    }
}
