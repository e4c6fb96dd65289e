package io.slipway.packages.options;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.Predicate;

/**
 * The flags that close a service, such as its login. One with {@code "onWith"} in its schema is on for a new
 * installation if the cluster has that feature. This becomes a stored option, so no update switches it
 * on or off unless it is told to. Pure.
 */
public final class Safeguards {
    /** The keyword in the schema. */
    static final String KEYWORD = "onWith";

    /** The keyword for what an option gets in place of {@code true}. */
    static final String VALUE = "onValue";

    private final ObjectNode schema;
    private final List<Flag> flags;

    private record Flag(String section, String name, String feature, JsonNode value) {
        JsonNode in(JsonNode options) {
            return options.path(section).path(name);
        }
    }

    /** Those in the schema of a package's options. */
    public Safeguards(ObjectNode schema) {
        this.schema = schema;
        this.flags = schema.path("properties")
                .propertyStream()
                .flatMap(section -> section.getValue()
                        .path("properties")
                        .propertyStream()
                        .filter(option -> option.getValue().has(KEYWORD))
                        .map(option -> new Flag(
                                section.getKey(),
                                option.getKey(),
                                option.getValue().path(KEYWORD).asText(),
                                option.getValue().has(VALUE) ? option.getValue().get(VALUE) : BooleanNode.TRUE)))
                .toList();
    }

    public boolean isEmpty() {
        return flags.isEmpty();
    }

    /** The features that options depend on. */
    public List<String> features() {
        return flags.stream().map(Flag::feature).toList();
    }

    /** @param features those of the cluster, such as {@code auth}, each with a boolean */
    public ObjectNode forNew(ObjectNode given, JsonNode features) {
        return switchOn(given, flag -> features.path(flag.feature()).asBoolean());
    }

    /** The options of an update. One that replaces all options does not open the service by leaving a flag out. */
    public ObjectNode keep(ObjectNode options, JsonNode before) {
        return switchOn(options, flag -> flag.in(before).equals(flag.value()));
    }

    /** A flag stays off if the schema does not allow it beside the other options. */
    private ObjectNode switchOn(ObjectNode given, Predicate<Flag> wanted) {
        ObjectNode options = given;
        for (Flag flag : flags) {
            if (flag.in(options).isMissingNode() && wanted.test(flag)) {
                ObjectNode with = options.deepCopy();
                with.withObjectProperty(flag.section()).set(flag.name(), flag.value());
                ObjectNode all = Merging.deep(Merging.defaults(schema), with);
                WholeNumbers.write(schema, all);
                options = new OptionsSchema(schema).mismatches(all, "").isEmpty() ? with : options;
            }
        }
        return options;
    }
}
