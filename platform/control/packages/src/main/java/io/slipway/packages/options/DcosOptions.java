package io.slipway.packages.options;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.PackageDefinition;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads the common options of DC/OS' packages as those of their successors, or names the replacement. Pure. */
public final class DcosOptions {
    /** What a package does with an option of DC/OS: the first that matches its dotted name applies. */
    private record Rule(String packages, String option, String renamed, String advice) {}

    private static final String DATA = "kafka|cassandra";
    private static final String NODES = "(?:brokers|nodes)\\.";
    private static final String ALL = DATA + "|jenkins|spark|edge";
    private static final List<Rule> RULES = List.of(
            renamed(DATA, NODES + "(count|cpus|mem|disk)", "node.$1"),
            renamed(DATA, NODES + "heap\\.size", "node.heap"),
            renamed("kafka", "kafka\\.num_partitions", "kafka.num-partitions"),
            renamed("kafka", "kafka\\.log_retention_hours", "kafka.retention-hours"),
            renamed("cassandra", "cassandra\\.num_tokens", "cassandra.num-tokens"),
            renamed("cassandra", "service\\.data_center", "cassandra.datacenter"),
            renamed("cassandra", "service\\.rack", "cassandra.rack"),
            renamed("jenkins|spark", "service\\.(cpus|mem)", "node.$1"),
            renamed("jenkins", "storage\\.local-persistent-volume-size", "node.disk"),
            renamed("edge", "marathon-lb\\.(cpus|mem)", "node.$1"),
            renamed("edge", "marathon-lb\\.instances", "node.count"),
            renamed("edge", "marathon-lb\\.(?:haproxy-)?(name|group)", "service.$1"),
            advised(DATA, ".*\\.placement_constraint", "node.unique-hosts puts each node on a host of its own"),
            advised(DATA, NODES + ".*", "the options of the nodes are below 'node'"),
            advised("kafka", "kafka\\..*zookeeper.*", "this Kafka needs no ZooKeeper"),
            advised("kafka", "kafka\\..*_.*", "put the setting into kafka.server-properties, with dots in its name"),
            advised("kafka", "service\\.security\\..*", "use security.tls and security.admin-password"),
            advised(
                    "cassandra",
                    "cassandra\\.(start_rpc|rpc_.*)",
                    "Cassandra 4 has removed Thrift; use CQL at port 9042"),
            advised(
                    "jenkins",
                    "storage\\..*",
                    "Jenkins' home is a persistent volume of node.disk MiB; for copies in a shared folder, set"
                            + " backup.folder"),
            advised("edge", "marathon-lb\\..*", "edge has its options below 'service', 'listen' and 'tls'"),
            advised(
                    ALL,
                    "service\\.(service_account.*|principal|secret_name)",
                    "tasks get their login from the cluster, or from service.account-token where that exists"));

    private final String name;
    private final ObjectNode schema;
    private final ObjectNode options;
    private final List<ObjectNode> errors = new ArrayList<>();

    private DcosOptions(String name, ObjectNode schema, ObjectNode options) {
        this.name = name;
        this.schema = schema;
        this.options = options;
    }

    private static Rule renamed(String packages, String option, String to) {
        return new Rule(packages, option, to, "");
    }

    private static Rule advised(String packages, String option, String advice) {
        return new Rule(packages, option, "", advice);
    }

    /**
     * The options with the names of this package. Those for DC/OS' own package, from another repository, stay.
     *
     * @throws CosmosException for options without an equivalent
     */
    public static @Nullable ObjectNode translate(PackageDefinition definition, @Nullable ObjectNode given) {
        ObjectNode schema = definition.config().orElse(null);
        if (given == null
                || schema == null
                || !declares(schema, "node.cpus")
                || !definition.name().matches(ALL)) {
            return given;
        }
        DcosOptions reader = new DcosOptions(definition.name(), schema, given.deepCopy());
        reader.read("", reader.options);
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
                RULES.stream()
                        .filter(rule -> name.matches(rule.packages) && option.matches(rule.option))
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
