package io.slipway.universe.kafka.operation;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;

/** The settings by which a topic deletes records, without the prefix {@code log.} of a broker's. Pure. */
record Retention(Map<String, String> settings) {
    static final List<String> NAMES = List.of("retention.ms", "retention.bytes", "cleanup.policy");
    private static final Map<String, Long> UNITS = Map.of("retention.minutes", 60_000L, "retention.hours", 3_600_000L);

    /** Takes settings of brokers or topics. Of several units of time, the smallest counts, as in Kafka. */
    static Retention of(Map<String, String> given) {
        Map<String, String> settings = new HashMap<>();
        given.forEach((name, value) -> settings.put(name.replaceFirst("^log[.]", ""), value.strip()));
        for (String unit : List.of("retention.minutes", "retention.hours")) {
            String time = settings.getOrDefault(unit, "");
            if (!time.isEmpty()) {
                settings.putIfAbsent(
                        "retention.ms", Long.toString(Long.parseLong(time) * UNITS.getOrDefault(unit, 1L)));
            }
        }
        settings.keySet().retainAll(NAMES);
        return new Retention(settings);
    }

    /** The age above which it deletes records, if that is lower than before. */
    OptionalLong shorterThan(Retention before) {
        long age = limit("retention.ms");
        return age < before.limit("retention.ms") ? OptionalLong.of(age) : OptionalLong.empty();
    }

    /** Whether it deletes records of any age that were kept before, from partitions of up to this size. */
    boolean thinsOut(Retention before, long bytes) {
        long size = limit("retention.bytes");
        return (size < before.limit("retention.bytes") && size < bytes) || (has("compact") && !before.has("compact"));
    }

    private long limit(String name) {
        long value = Long.parseLong(settings.getOrDefault(name, "-1"));
        return value < 0 || !has("delete") ? Long.MAX_VALUE : value;
    }

    private boolean has(String policy) {
        return settings.getOrDefault("cleanup.policy", "delete").contains(policy);
    }
}
