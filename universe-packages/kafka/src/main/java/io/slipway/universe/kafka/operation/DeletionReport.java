package io.slipway.universe.kafka.operation;

import static io.slipway.universe.kafka.operation.KafkaAdmin.get;

import io.slipway.universe.discovery.operation.Deletions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ConfigEntry.ConfigSource;
import org.apache.kafka.clients.admin.DescribeConfigsOptions;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;

/** Counts the records that other settings would delete. Changes nothing. */
record DeletionReport(Admin admin, long nowMs) {
    /** @param values the parameters of the plan {@code configure}, or the options of the package */
    String of(Map<String, String> values) throws InterruptedException {
        Map<String, String> given = TopicOperations.settings(values.getOrDefault("config", "")
                + values.getOrDefault("kafka.server-properties", "")
                        .replaceAll("\\s*\\n\\s*", ",")
                        .replaceAll("[ \\t]*[=:][ \\t]*", "=")
                        .strip());
        boolean options = values.containsKey("kafka.retention-hours");
        if (options) {
            given.putIfAbsent("log.retention.hours", values.get("kafka.retention-hours"));
            given.putIfAbsent("log.cleanup.policy", "delete");
        }
        String named = values.getOrDefault("topic", "");
        ConfigSource level = !named.isEmpty()
                ? ConfigSource.DYNAMIC_TOPIC_CONFIG
                : options ? ConfigSource.STATIC_BROKER_CONFIG : ConfigSource.DYNAMIC_DEFAULT_BROKER_CONFIG;
        Retention wanted = Retention.of(given);
        List<String> lines = new ArrayList<>();
        for (String topic : new TreeSet<>(get(admin.listTopics().names()))) {
            if (!wanted.settings().isEmpty() && (named.isEmpty() || named.equals(topic))) {
                loss(topic, wanted, level).ifPresent(lines::add);
            }
        }
        return Deletions.report(lines, List.of());
    }

    private Optional<String> loss(String topic, Retention wanted, ConfigSource level) throws InterruptedException {
        Config config = config(ConfigResource.Type.TOPIC, topic);
        Map<String, String> present = new HashMap<>();
        Map<String, String> next = new HashMap<>();
        for (String name : Retention.NAMES) {
            ConfigEntry entry = config.get(name);
            present.put(name, entry.value());
            // The sources are in the order in which they override each other.
            boolean overridden = entry.source().compareTo(level) < 0;
            String value = overridden ? entry.value() : wanted.settings().getOrDefault(name, entry.value());
            next.put(name, value.isEmpty() ? inherited(name, level) : value);
        }
        Retention before = new Retention(present);
        Retention after = new Retention(next);
        long bytes = next.equals(present) ? 0 : TopicReports.bytes(admin).getOrDefault(topic, 0L);
        if (bytes > 0 && after.thinsOut(before, bytes)) {
            return line("up to %,d records of the topic %s", topic, OffsetSpec.latest());
        }
        OptionalLong age = after.shorterThan(before);
        return age.isEmpty()
                ? Optional.empty()
                : line(
                        "%,d records of the topic %s",
                        topic, OffsetSpec.forTimestamp(Math.max(0, nowMs - age.getAsLong())));
    }

    /** The value that applies when that of a level is removed. */
    private String inherited(String name, ConfigSource level) throws InterruptedException {
        String broker = get(admin.describeCluster().nodes()).iterator().next().idString();
        Map<String, String> below = new HashMap<>();
        for (ConfigEntry entry : config(ConfigResource.Type.BROKER, broker).entries()) {
            entry.synonyms().stream()
                    .filter(one ->
                            one.source().compareTo(level) > 0 && one.name().startsWith("log."))
                    .filter(one -> one.value() != null)
                    .forEach(one -> below.putIfAbsent(one.name(), one.value()));
        }
        return Objects.requireNonNull(Retention.of(below).settings().get(name), name);
    }

    private Config config(ConfigResource.Type type, String name) throws InterruptedException {
        ConfigResource resource = new ConfigResource(type, name);
        var options = new DescribeConfigsOptions().includeSynonyms(true);
        return Objects.requireNonNull(
                get(admin.describeConfigs(List.of(resource), options).all()).get(resource));
    }

    /** Counts the records before a position. Empty if there are none. */
    private Optional<String> line(String format, String topic, OffsetSpec until) throws InterruptedException {
        long count = 0;
        List<TopicPartition> partitions = Objects.requireNonNull(
                        get(admin.describeTopics(List.of(topic)).allTopicNames())
                                .get(topic))
                .partitions()
                .stream()
                .map(one -> new TopicPartition(topic, one.partition()))
                .toList();
        long[] first = offsets(partitions, OffsetSpec.earliest());
        long[] kept = offsets(partitions, until);
        long[] end = offsets(partitions, OffsetSpec.latest());
        for (int i = 0; i < first.length; i++) {
            count += Math.max(0, (kept[i] < 0 ? end[i] : kept[i]) - first[i]);
        }
        return count == 0 ? Optional.empty() : Optional.of(String.format(Locale.ROOT, format, count, topic));
    }

    private long[] offsets(List<TopicPartition> partitions, OffsetSpec which) throws InterruptedException {
        var found = get(admin.listOffsets(partitions.stream().collect(Collectors.toMap(one -> one, one -> which)))
                .all());
        return partitions.stream()
                .mapToLong(one -> Objects.requireNonNull(found.get(one)).offset())
                .toArray();
    }
}
