package io.slipway.packages.options;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.PackageDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads the common options of DC/OS' packages as those of their successors, or names the replacement. Pure. */
public final class DcosOptions {
    /** What a package does with an option of DC/OS: the first that matches its dotted name applies. */
    private record Rule(String option, String renamed, String advice) {}

    /** The keyword in the schema of a package that lists its rules. */
    static final String KEYWORD = "dcosOptions";

    private final List<Rule> rules;
    private final ObjectNode schema;
    private final ObjectNode options;
    private final List<ObjectNode> errors = new ArrayList<>();

    private DcosOptions(List<Rule> rules, ObjectNode schema, ObjectNode options) {
        this.rules = rules;
        this.schema = schema;
        this.options = options;
    }

    private static List<Rule> rules(Stream<PackageDefinition> releases) {
        return releases.flatMap(release -> release.config().stream())
                .filter(config -> config.has(KEYWORD))
                .limit(1)
                .flatMap(config -> config.path(KEYWORD).valueStream())
                .map(rule -> new Rule(
                        rule.path("option").asText(),
                        rule.path("renamed").asText(),
                        rule.path("advice").asText()))
                .toList();
    }

    /**
     * The options with the names of this package. Those for DC/OS' own package, from another repository, stay.
     *
     * @param releases those of the package, newest first; a definition without rules takes theirs
     * @throws CosmosException for options without an equivalent
     */
    public static @Nullable ObjectNode translate(
            PackageDefinition definition, Stream<PackageDefinition> releases, @Nullable ObjectNode given) {
        ObjectNode schema = definition.config().orElse(null);
        if (given == null || schema == null || !declares(schema, "node.cpus")) {
            return given;
        }
        DcosOptions reader =
                new DcosOptions(rules(Stream.concat(Stream.of(definition), releases)), schema, given.deepCopy());
        try {
            reader.read("", reader.options);
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            reader.refuse(KEYWORD, "of this package has a wrong pattern or name: " + e.getMessage());
        }
        if (!reader.errors.isEmpty()) {
            throw new CosmosException(CosmosError.schemaMismatch(reader.errors));
        }
        return reader.options;
    }

    private static boolean declares(ObjectNode schema, String option) {
        return schema.at(("." + option).replace(".", "/properties/")).isObject();
    }

    private void read(String prefix, ObjectNode object) {
        for (String field : object.propertyStream().map(Map.Entry::getKey).toList()) {
            String option = prefix + field;
            if (object.get(field) instanceof ObjectNode inner && !inner.isEmpty()) {
                read(option + ".", inner);
                if (inner.isEmpty()) {
                    object.remove(field);
                }
            } else if (!declares(schema, option)) {
                rules.stream()
                        .filter(rule -> option.matches(rule.option))
                        .findFirst()
                        .ifPresent(rule -> apply(rule, option, object.remove(field)));
            }
        }
    }

    private void apply(Rule rule, String option, JsonNode value) {
        if (rule.renamed.isEmpty()) {
            refuse(option, "of DC/OS does not exist here, so leave it out: " + rule.advice);
            return;
        }
        String renamed = option.replaceFirst(rule.option, rule.renamed);
        String[] parts = renamed.split("\\.", 2);
        options.putIfAbsent(parts[0], options.objectNode());
        if (options.get(parts[0]) instanceof ObjectNode section) { // otherwise the schema refuses it
            JsonNode other = section.putIfAbsent(parts[1], value);
            if (other != null && !other.equals(value)) {
                refuse(option, "is another name for '" + renamed + "', which has another value; keep one of them");
            }
        }
    }

    private void refuse(String option, String problem) {
        errors.add(OptionError.of("additionalProperties", "/" + option.replace('.', '/'), problem));
    }
}
