package io.slipway.marathonapi;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.LocalTime;
import org.jspecify.annotations.Nullable;

/** Reads and writes the field {@code autoscale} of apps. */
public final class AutoscaleJson {
    /** The name of the field. */
    public static final String FIELD = "autoscale";

    private AutoscaleJson() {}

    /** Null without the field, and for an empty object: with that, an update of some fields removes it. */
    static @Nullable Autoscale read(JsonFields app) {
        JsonNode value = app.get(FIELD);
        return value == null || (value.isObject() && value.isEmpty()) ? null : app.object(FIELD, AutoscaleJson::policy);
    }

    private static Autoscale policy(JsonFields fields) {
        require(fields, "max");
        return new Autoscale(
                fields.atLeast(0, "min"),
                fields.atLeast(1, "max", 1),
                fields.number("cpu"),
                fields.number("mem"),
                fields.number("requestsPerInstance"),
                fields.object("kafka", AutoscaleJson::lag),
                fields.object("prometheus", AutoscaleJson::query),
                fields.objects("schedule", AutoscaleJson::period),
                fields.atLeast(0, "warmUpSeconds"),
                fields.has("cooldownSeconds") ? Integer.valueOf(fields.atLeast(0, "cooldownSeconds", 0)) : null,
                pace(fields.part("up"), Autoscale.Pace.UP),
                pace(fields.part("down"), Autoscale.Pace.DOWN));
    }

    private static void require(JsonFields fields, String name) {
        if (!fields.has(name)) {
            fields.missing(name);
        }
    }

    private static Autoscale.Lag lag(JsonFields fields) {
        require(fields, "lagPerInstance");
        return new Autoscale.Lag(
                PathId.parse(fields.textOrDefault("service")).resolve(PathId.ROOT),
                fields.required("topic"),
                fields.required("group"),
                fields.number("lagPerInstance", 1));
    }

    private static Autoscale.Query query(JsonFields fields) {
        boolean total = fields.has("perInstance");
        if (total == fields.has("target")) {
            fields.findings()
                    .broken(
                            fields.path(),
                            "has " + (total ? "both" : "neither") + " of perInstance and target; set"
                                    + " perInstance for a total, or target for an average");
        }
        return new Autoscale.Query(fields.required("query"), fields.number(total ? "perInstance" : "target", 1), total);
    }

    private static Autoscale.Period period(JsonFields fields) {
        require(fields, "min");
        return new Autoscale.Period(
                fields.textOrDefault("days"),
                time(fields, "from"),
                time(fields, "to"),
                fields.textOrDefault("timezone"),
                fields.atLeast(1, "min", 1));
    }

    private static LocalTime time(JsonFields fields, String name) {
        String text = fields.required(name);
        if (text.matches("([01]\\d|2[0-3]):[0-5]\\d")) {
            return LocalTime.parse(text);
        }
        if (fields.has(name)) {
            fields.wrong(name, "got '" + text + "', expected a time of day from 00:00 to 23:59");
        }
        return LocalTime.MIDNIGHT;
    }

    /** A limit that is set replaces both default limits. */
    private static Autoscale.Pace pace(JsonFields fields, Autoscale.Pace usual) {
        boolean limited = fields.has("instances") || fields.has("percent");
        Autoscale.Pace pace = new Autoscale.Pace(
                fields.atLeast(0, "windowSeconds", usual.windowSeconds()),
                fields.atLeast(0, "instances", limited ? 0 : usual.instances()),
                fields.atLeast(0, "percent", limited ? 0 : usual.percent()),
                fields.atLeast(1, "periodSeconds", usual.periodSeconds()),
                fields.choice("select", Autoscale.Select.class, usual.select(), Autoscale.Select::text));
        fields.done();
        return pace;
    }

    /** With all defaults but that of the cooldown, which depends on the metrics. */
    public static ObjectNode write(Autoscale policy) {
        ObjectNode json = AppJson.object().put("min", policy.min()).put("max", policy.max());
        put(json, "cpu", policy.cpu());
        put(json, "mem", policy.mem());
        put(json, "requestsPerInstance", policy.requestsPerInstance());
        Autoscale.Lag lag = policy.kafka();
        if (lag != null) {
            ObjectNode kafka = json.putObject("kafka")
                    .put("service", lag.service().toString())
                    .put("topic", lag.topic())
                    .put("group", lag.group());
            put(kafka, "lagPerInstance", lag.lagPerInstance());
        }
        Autoscale.Query query = policy.prometheus();
        if (query != null) {
            put(
                    json.putObject("prometheus").put("query", query.query()),
                    query.total() ? "perInstance" : "target",
                    query.target());
        }
        AppJson.putArray(
                json,
                "schedule",
                policy.schedule().stream().map(AutoscaleJson::write).toList());
        json.put("warmUpSeconds", policy.warmUpSeconds());
        if (policy.cooldownSeconds() != null) {
            json.put("cooldownSeconds", policy.cooldownSeconds());
        }
        json.set("up", write(policy.up()));
        json.set("down", write(policy.down()));
        return json;
    }

    private static ObjectNode write(Autoscale.Period period) {
        return AppJson.object()
                .put("days", period.days())
                .put("from", period.from().toString())
                .put("to", period.to().toString())
                .put("timezone", period.timezone())
                .put("min", period.min());
    }

    private static ObjectNode write(Autoscale.Pace pace) {
        return AppJson.object()
                .put("windowSeconds", pace.windowSeconds())
                .put("instances", pace.instances())
                .put("percent", pace.percent())
                .put("periodSeconds", pace.periodSeconds())
                .put("select", pace.select().text());
    }

    private static void put(ObjectNode json, String name, @Nullable Double value) {
        if (value != null) {
            json.set(name, JsonNumbers.node(value));
        }
    }
}
