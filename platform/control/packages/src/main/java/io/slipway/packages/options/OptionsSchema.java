package io.slipway.packages.options;

import com.fasterxml.jackson.core.JsonPointer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.networknt.schema.Error;
import com.networknt.schema.InputFormat;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.dialect.Dialect;
import com.networknt.schema.dialect.Dialects;
import com.networknt.schema.keyword.NonValidationKeyword;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.PackageDefinition;
import java.util.Comparator;
import java.util.List;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The schema of a package's options. */
public final class OptionsSchema {
    /** The keyword with the template of the notes for one installation. */
    public static final String NOTES = "installedNotes";

    /** The keyword of an option {@code service.account-token} whose account can be generated. */
    public static final String OWN_ACCOUNT = "ownAccount";

    /** JSON schema draft 4, with the keywords that {@link FixedOptions} and {@link OptionRules} check. */
    private static final Dialect DIALECT = Dialect.builder(Dialects.getDraft4())
            .keyword(new NonValidationKeyword(FixedOptions.KEYWORD))
            .keyword(new NonValidationKeyword(FixedOptions.ADDED_WITH))
            .keyword(new NonValidationKeyword(KeptDefaults.KEYWORD))
            .keyword(new NonValidationKeyword(DcosOptions.KEYWORD))
            .keyword(new NonValidationKeyword(Dependency.KEYWORD))
            .keyword(new NonValidationKeyword(Dependency.OPTIONAL))
            .keyword(new NonValidationKeyword(OWN_ACCOUNT))
            .keyword(new NonValidationKeyword(NOTES))
            .keyword(new NonValidationKeyword(Safeguards.KEYWORD))
            .keyword(new NonValidationKeyword(Safeguards.VALUE))
            .keyword(new NonValidationKeyword(RemovedOptions.KEYWORD))
            .keyword(new NonValidationKeyword(MergedOptions.KEYWORD))
            .keyword(new NonValidationKeyword(StoredData.KEYWORD))
            .keywords(
                    OptionRules.KEYWORDS.stream().map(NonValidationKeyword::new).toList())
            .build();

    private final ObjectNode config;
    private final Schema schema;

    OptionsSchema(ObjectNode config) {
        this.config = config.deepCopy();
        this.config.remove("$schema"); // always draft 4, even if the schema specifies another one
        this.schema = SchemaRegistry.withDefaultDialect(DIALECT).getSchema(this.config.toString(), InputFormat.JSON);
    }

    /**
     * Merges the user's options into the package's defaults, and validates the result.
     *
     * @param user the user's options; null for none
     * @throws CosmosException with all options that are not valid
     */
    public static ObjectNode resolve(PackageDefinition definition, @Nullable ObjectNode user) {
        ObjectNode given = user == null ? JsonNodeFactory.instance.objectNode() : user;
        ObjectNode config = definition.config().orElse(null);
        if (config == null) {
            if (!given.isEmpty()) {
                throw new CosmosException(CosmosError.optionsNotAllowed());
            }
            return given.deepCopy();
        }
        ObjectNode merged = Merging.deep(Merging.defaults(config), given);
        WholeNumbers.write(config, merged);
        if (!merged.isEmpty()) {
            List<ObjectNode> mismatches = mismatches(definition, config, merged);
            if (!mismatches.isEmpty()) {
                throw new CosmosException(CosmosError.schemaMismatch(mismatches));
            }
        }
        return merged;
    }

    private static List<ObjectNode> mismatches(PackageDefinition definition, ObjectNode config, ObjectNode merged) {
        List<SchemaTypes.Unknown> types = SchemaTypes.unknown(config);
        if (!types.isEmpty()) {
            throw new CosmosException(notValid(definition, String.valueOf(types.get(0))));
        }
        try {
            return new OptionsSchema(config).mismatches(merged, "");
        } catch (SchemaException e) {
            throw new CosmosException(notValid(definition, reason(e)), e);
        }
    }

    /** Those by draft 4 and by Slipway's keywords, possibly twice. A broken schema is a mismatch too. */
    static List<ObjectNode> allMismatches(ObjectNode schema, ObjectNode options) {
        try {
            return Stream.concat(
                            new OptionsSchema(schema).mismatches(options, "").stream(),
                            OptionRules.mismatches(schema, options, "").stream())
                    .toList();
        } catch (SchemaException e) {
            return List.of(JsonNodeFactory.instance
                    .objectNode()
                    .put("message", "a schema of the package is not valid: " + reason(e)));
        }
    }

    private static @Nullable String reason(SchemaException refusal) {
        return refusal.getCause() instanceof PatternSyntaxException broken
                ? "'" + broken.getPattern() + "' is not a regular expression: " + broken.getDescription()
                : refusal.getMessage();
    }

    /** The package is at fault, not the options of the user. */
    private static CosmosError notValid(PackageDefinition definition, @Nullable String why) {
        return CosmosError.of(
                "JsonSchemaMismatch",
                "The options schema of package [" + definition.name() + "] version [" + definition.version()
                        + "] is not valid: " + why);
    }

    /** @param base the pointer of the option whose text has this JSON; empty for all options */
    List<ObjectNode> mismatches(JsonNode options, String base) {
        List<ObjectNode> found = schema.validate(options.toString(), InputFormat.JSON).stream()
                .map(error -> mismatch(error, options, base))
                .sorted(Comparator.comparing((ObjectNode mismatch) ->
                                mismatch.at("/instance/pointer").asText())
                        .thenComparing(mismatch -> mismatch.path("message").asText()))
                .toList();
        return found.isEmpty() ? OptionRules.mismatches(config, options, base) : found;
    }

    private ObjectNode mismatch(Error error, JsonNode options, String base) {
        String pointer = error.getInstanceLocation().toString();
        String schemaPointer = error.getSchemaLocation().getFragment().toString();
        JsonNode value = pointer.isEmpty() ? options : options.at(JsonPointer.compile(pointer));
        JsonNode expectation = at(schemaPointer);
        JsonNode parent =
                at(schemaPointer.contains("/") ? schemaPointer.substring(0, schemaPointer.lastIndexOf('/')) : "");
        return OptionError.describe(error, base + pointer, value, schemaPointer, expectation, parent);
    }

    private JsonNode at(String schemaPointer) {
        return schemaPointer.isEmpty() ? config : config.at(JsonPointer.compile(schemaPointer));
    }
}
