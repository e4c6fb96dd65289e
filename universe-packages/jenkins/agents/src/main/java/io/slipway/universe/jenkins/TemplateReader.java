package io.slipway.universe.jenkins;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.runtime.config.Problems;
import io.slipway.universe.framework.Sharing;
import io.slipway.universe.jenkins.pool.Template;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/** Reads agent templates and collects all problems. */
final class TemplateReader {
    private static final Set<String> FIELDS = Set.of(
            "name",
            "labels",
            "cpus",
            "mem",
            "disk",
            "image",
            "env",
            "cache",
            "build_images",
            "tools",
            "jdk",
            "jvm_options",
            "attributes",
            "minimum",
            "maximum",
            "idle_minutes",
            "one_shot",
            "weight",
            "executors",
            "exclusive",
            "priority",
            "revocable",
            "notice_seconds");
    private static final int NAME_MAX = 40;

    private final Problems problems;
    private final Sharing defaults;
    private String where = "";

    TemplateReader(Problems problems, Sharing defaults) {
        this.defaults = defaults;
        this.problems = problems;
    }

    List<Template> read(JsonNode list) {
        List<Template> templates = new ArrayList<>();
        for (JsonNode json : list) {
            Template template = template(json);
            problems.check(
                    templates.stream().noneMatch(other -> other.name().equals(template.name())),
                    where + "this name is used twice");
            templates.add(template);
        }
        problems.check(!templates.isEmpty(), "JENKINS_TEMPLATES has no template; at least one is required");
        return templates;
    }

    private Template template(JsonNode json) {
        String name = json.path("name").asText("");
        where = "JENKINS_TEMPLATES: template '" + name + "': ";
        problems.check(
                name.matches("[a-z0-9]([a-z0-9-]*[a-z0-9])?") && name.length() <= NAME_MAX,
                where + "expected a name of lower-case letters, digits and dashes, at most " + NAME_MAX
                        + " characters");
        json.fieldNames().forEachRemaining(field -> {
            if (!FIELDS.contains(field)) {
                problems.add(where + "unknown field '" + field + "', expected one of " + new TreeSet<>(FIELDS));
            }
        });
        int minimum = (int) number(json, "minimum", 0, 0, 1000);
        int maximum = (int) number(json, "maximum", 10, 1, 10_000);
        problems.check(minimum <= maximum, where + "minimum " + minimum + " is greater than maximum " + maximum);
        int executors = (int) number(json, "executors", 1, 1, 100);
        boolean oneShot = json.path("one_shot").asBoolean(false);
        problems.check(!oneShot || executors == 1, where + "with one_shot, executors must be 1");
        return new Template(
                name,
                new LinkedHashSet<>(labels(json.path("labels"))),
                new Template.Size(
                        number(json, "cpus", 1, 0.01, 10_000), (long) number(json, "mem", 1024, 64, 1e9), (long)
                                number(json, "disk", 0, 0, 1e9)),
                setup(json),
                minimum,
                maximum,
                Duration.ofMillis((long) (number(json, "idle_minutes", 5, 0, 1e6) * 60_000)),
                oneShot,
                (int) number(json, "weight", 1, 0, 1e6),
                executors,
                json.path("exclusive").asBoolean(false),
                sharing(json));
    }

    private Sharing sharing(JsonNode json) {
        UnaryOperator<String> text =
                field -> json.hasNonNull(field) ? json.get(field).toString() : "";
        try {
            Sharing sharing = defaults.with(
                            Sharing.priority("priority", text.apply("priority")),
                            Sharing.revocable("revocable", text.apply("revocable")))
                    .withNotice("notice_seconds", text.apply("notice_seconds"));
            return json.path("cache").asLong() > 0
                    ? sharing.with(null, false)
                    : sharing; // tasks with volumes cannot borrow
        } catch (IllegalArgumentException e) {
            problems.add(where + e.getMessage());
            return defaults;
        }
    }

    private Template.Setup setup(JsonNode json) {
        String image = json.path("image").asText("");
        problems.check(
                image.isEmpty() || image.matches("[A-Za-z0-9][A-Za-z0-9._:/@-]*"),
                where + "image is '" + image + "', expected an image such as registry.example/maven:3.9");
        String jdk = json.path("jdk").asText("");
        problems.check(
                jdk.matches("([0-9]{1,3}(-[0-9]{0,3})?)?"),
                where + "jdk is '" + jdk
                        + "', expected versions such as 21- or 17-21, or an empty text for what the controller needs");
        JsonNode builds = json.path("build_images");
        problems.check(
                builds.isBoolean() || !json.hasNonNull("build_images"),
                where + "build_images is " + builds + ", expected true or false");
        problems.check(
                !builds.booleanValue() || image.isEmpty(),
                where + "build_images uses the machine's buildah and cannot be combined with image; remove one");
        return new Template.Setup(
                texts(json.path("env")),
                (long) number(json, "cache", 0, 0, 1e9),
                labels(json.path("tools")),
                jdk,
                json.path("jvm_options").asText(""),
                image,
                texts(json.path("attributes")),
                builds.booleanValue());
    }

    private static Map<String, String> texts(JsonNode json) {
        Map<String, String> texts = new LinkedHashMap<>();
        json.properties()
                .forEach(entry -> texts.put(entry.getKey(), entry.getValue().asText()));
        return texts;
    }

    /** Reads a list, or a text separated by spaces or commas. */
    private static List<String> labels(JsonNode json) {
        List<String> labels = new ArrayList<>();
        if (json.isTextual()) {
            labels.addAll(List.of(json.asText().strip().split("[\\s,]+")));
        }
        json.forEach(label -> labels.add(label.asText()));
        labels.removeIf(String::isEmpty);
        return labels;
    }

    private double number(JsonNode json, String field, double fallback, double min, double max) {
        JsonNode value = json.path(field);
        if (value.isMissingNode() || value.isNull()) {
            return fallback;
        }
        if (value.isNumber() && value.asDouble() >= min && value.asDouble() <= max) {
            return value.asDouble();
        }
        problems.add(where + field + " is " + value + ", expected a number from " + min + " to " + max);
        return fallback;
    }
}
