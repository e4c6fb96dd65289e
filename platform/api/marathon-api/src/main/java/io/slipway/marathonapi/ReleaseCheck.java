package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A check of a blue-green or canary release. The new version is bad if its value is above any of the limits.
 *
 * @param text the query or the command; otherwise empty
 * @param max the highest value
 * @param maxIncrease the highest difference to the old version's value
 * @param maxRatio the highest multiple of the old version's value
 * @param minRequests with fewer requests to the new version there is no data
 */
public record ReleaseCheck(
        Type type,
        String text,
        @Nullable Double max,
        @Nullable Double maxIncrease,
        @Nullable Double maxRatio,
        int minRequests) {
    private static final int MIN_REQUESTS = 20;
    private static final double ERROR_INCREASE = 2;
    private static final double LATENCY_RATIO = 1.5;
    private static final int TEXT_MAX = 4096;

    /** Those of a release that names none. */
    public static final List<ReleaseCheck> USUAL =
            List.of(new ReleaseCheck(Type.ERROR_RATE, "", null, ERROR_INCREASE, null, MIN_REQUESTS));

    /** What is measured. */
    public enum Type {
        /** The percentage of requests with a status of 500 or more, or without a response. */
        ERROR_RATE("error-rate", ""),
        /** The mean time to a response, in milliseconds. */
        LATENCY("latency", ""),
        /** The value of a query. */
        PROMETHEUS("prometheus", "query"),
        /** The exit code of a command in a new task. */
        COMMAND("command", "command");

        private final String text;
        private final String field;

        Type(String text, String field) {
            this.text = text;
            this.field = field;
        }

        /** As JSON has it. */
        public String text() {
            return text;
        }

        /** Whether the proxies' statistics have it. */
        public boolean isOfProxies() {
            return field.isEmpty();
        }
    }

    /** Whether a limit depends on the old version. */
    public boolean compares() {
        return maxIncrease != null || maxRatio != null;
    }

    static ReleaseCheck read(JsonFields fields) {
        if (fields.get("type") == null) {
            fields.missing("type");
        }
        Type type = fields.choice("type", Type.class, Type.ERROR_RATE, Type::text);
        String text = type.isOfProxies() ? "" : fields.required(type.field);
        if (!type.isOfProxies() && fields.has(type.field) && (text.isBlank() || text.length() > TEXT_MAX)) {
            fields.wrong(type.field, "must have 1 to " + TEXT_MAX + " characters");
        }
        if (type == Type.COMMAND) {
            return new ReleaseCheck(type, text, null, null, null, 0);
        }
        Double max = fields.number("max");
        Double increase = limit(fields, "maxIncrease");
        Double ratio = limit(fields, "maxRatio");
        if (max == null && increase == null && ratio == null) {
            switch (type) {
                case ERROR_RATE -> increase = ERROR_INCREASE;
                case LATENCY -> ratio = LATENCY_RATIO;
                default -> fields.wrong("max", "is missing; a query needs max, maxIncrease or maxRatio");
            }
        }
        int least = type.isOfProxies() ? fields.atLeast(1, "minRequests", MIN_REQUESTS) : 0;
        return new ReleaseCheck(type, text, max, increase, ratio, least);
    }

    private static @Nullable Double limit(JsonFields fields, String name) {
        return fields.get(name) == null ? null : fields.atLeast(0.0, name, 0.0);
    }

    ObjectNode write() {
        ObjectNode json = AppJson.object().put("type", type.text());
        put(json, "max", max);
        put(json, "maxIncrease", maxIncrease);
        put(json, "maxRatio", maxRatio);
        return type.isOfProxies() ? json.put("minRequests", minRequests) : json.put(type.field, text);
    }

    private static void put(ObjectNode json, String name, @Nullable Double limit) {
        if (limit != null) {
            json.set(name, JsonNumbers.node(limit));
        }
    }
}
