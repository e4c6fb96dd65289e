package io.slipway.definitions.translation;

import io.slipway.client.json.Json;
import io.slipway.marathonapi.catalogue.Field;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.marathonapi.catalogue.Shape;
import io.slipway.runtime.words.Suggestions;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Compares a document with the catalogue, and replaces sizes and times that have units by numbers. Used once. */
final class FieldCheck {
    private static final Pattern QUANTITY = Pattern.compile("([0-9]{1,12}(?:\\.[0-9]{1,6})?)([A-Za-z]+)");
    private static final int SHOWN_MAX = 40;

    /** Names of other systems. */
    private static final Map<String, String> FOREIGN = Map.of(
            "replicas",
            "instances",
            "command",
            "cmd",
            "ssl",
            "tls",
            "https",
            "tls",
            "hostnames",
            "hosts",
            "domains",
            "hosts",
            "healthcheck",
            "health",
            "environment",
            "env",
            "volumes",
            "volumeMounts");

    private static final Set<String> PORTS = Set.of("Port", "PortMapping", "Endpoint");
    private static final Set<String> WORKLOADS = Set.of("App", "Pod", "Job", "ShortJob");

    private final List<Fault> faults;

    /** @param faults gets the mistakes */
    FieldCheck(List<Fault> faults) {
        this.faults = faults;
    }

    /** Returns the document without units, and without the fields that are only for editors and YAML's anchors. */
    Json check(Json document, Shape shape) {
        Map<String, Json> fields = new LinkedHashMap<>(document.fields());
        fields.keySet().removeIf(name -> name.equals("$schema") || name.startsWith("x-"));
        return value(Json.object(fields), shape, FieldPath.ROOT, false);
    }

    /** The alternative of a shape that a value has. */
    static Optional<Shape> formOf(Json value, Shape shape) {
        return shape.forms().stream().filter(form -> fits(value, form)).findFirst();
    }

    private Json value(Json value, Shape shape, FieldPath path, boolean isShort) {
        Shape form = formOf(value, shape).orElse(null);
        if (form == null) {
            faults.add(new Fault(
                    path,
                    isShort ? Fault.Type.UNTRANSLATABLE : Fault.Type.MISTYPED,
                    "got " + shown(value, path) + ", expected " + shape.inWords()
                            + (isQuoted(value, shape) ? "; remove the quotes" : "")));
        } else if (form instanceof Shape.Struct struct) {
            return object(value, struct, path, isShort);
        } else if (form instanceof Shape.ListOf list) {
            List<Json> items = new ArrayList<>();
            value.items().forEach(item -> items.add(value(item, list.item(), path.below(items.size()), isShort)));
            return Json.array(items);
        } else if (form instanceof Shape.MapOf map) {
            Map<String, Json> fields = new LinkedHashMap<>(value.fields());
            fields.replaceAll((name, one) -> value(one, map.value(), path.below(name), isShort));
            return Json.object(fields);
        } else if (form instanceof Shape.Plain plain) {
            return quantity(value, plain).orElse(value);
        }
        return value;
    }

    private Json object(Json object, Shape.Struct struct, FieldPath path, boolean isShort) {
        Map<String, Field> known = new LinkedHashMap<>(struct.fields());
        if (path.steps().contains("releaseJobs")) {
            known.values().removeIf(field -> field.use() == Field.Use.SHORT);
        }
        Map<String, Json> fields = new LinkedHashMap<>(object.fields());
        fields.replaceAll((name, value) -> {
            Field field = known.get(name);
            if (field == null) {
                Optional<String> nearest = nearest(name, known);
                String hint =
                        nearest.map(near -> "; did you mean '" + near + "'?").orElse("");
                faults.add(new Fault(
                        path.below(name),
                        isShort ? Fault.Type.UNTRANSLATABLE : Fault.Type.INEFFECTIVE,
                        "unknown field" + hint,
                        nearest,
                        true));
                return value;
            }
            if (value.equals(Json.NULL)) {
                return value;
            }
            if (name.equals(TranslatedDefinition.RELEASE) && !value.isObject()) {
                faults.add(new Fault(
                        path.below(name),
                        Fault.Type.UNTRANSLATABLE,
                        "got " + shown(value, path) + ", expected an object such as {strategy: canary};"
                                + " to keep a note, call it x-release"));
                return value;
            }
            if (name.equals(TranslatedDefinition.RELEASE) && !path.equals(FieldPath.ROOT)) {
                faults.add(new Fault(
                        path.below(name), Fault.Type.UNTRANSLATABLE, "a file has one release; move it to the top"));
            }
            return value(value, field.shape(), path.below(name), field.use() == Field.Use.SHORT);
        });
        for (Field field : known.values()) {
            if (field.isRequired()
                    && FieldPath.ROOT.below(field.name()).in(object).isMissing()) {
                faults.add(new Fault(
                        path.below(field.name()),
                        Fault.Type.MISSING,
                        "is missing; expected " + field.shape().inWords()));
            }
        }
        if (PORTS.contains(struct.name()) || WORKLOADS.contains(struct.name())) {
            labels(object.get("labels"), PORTS.contains(struct.name()), path.below("labels"));
        }
        return Json.object(fields);
    }

    private void labels(Json labels, boolean ofPort, FieldPath path) {
        Map<String, String> texts = new LinkedHashMap<>();
        labels.fields().forEach((name, value) -> value.text().ifPresent(text -> texts.put(name, text)));
        Labels.check(texts, ofPort).forEach(mistake -> faults.add(Fault.of(path, mistake)));
    }

    /** Also for a name that is written out, such as "memory". */
    private static Optional<String> nearest(String name, Map<String, Field> known) {
        List<String> names = known.values().stream()
                .filter(field -> field.use() != Field.Use.TOLERATED)
                .map(Field::name)
                .toList();
        return Optional.ofNullable(FOREIGN.get(name))
                .filter(names::contains)
                .or(() -> Suggestions.nearest(name, names))
                .or(() -> names.stream()
                        .filter(one -> one.length() > 2 && name.startsWith(one))
                        .max(Comparator.comparingInt(String::length)));
    }

    private static boolean isQuoted(Json value, Shape shape) {
        return value.text()
                .filter(text -> text.matches("true|false|(0|[1-9][0-9]{0,11})(\\.[0-9]{1,6})?"))
                .flatMap(text -> formOf(Json.parse(text), shape))
                .isPresent();
    }

    private static boolean fits(Json value, Shape form) {
        if (form instanceof Shape.Plain plain) {
            boolean hasUnit = quantity(value, plain).isPresent();
            return switch (plain) {
                case ANY -> true;
                case TEXT -> value.text().isPresent();
                case FLAG -> value.flag().isPresent();
                case WHOLE ->
                    value.number()
                            .filter(number -> number.stripTrailingZeros().scale() <= 0)
                            .isPresent();
                case NUMBER, SIZE, SECONDS -> value.number().isPresent() || hasUnit;
            };
        }
        if (form instanceof Shape.Choice choice) {
            return choice.words().stream().anyMatch(value.text("")::equalsIgnoreCase);
        }
        return form instanceof Shape.ListOf ? value.isArray() : value.isObject();
    }

    static Optional<Json> quantity(Json value, Shape.Plain plain) {
        Matcher parts = QUANTITY.matcher(value.text(""));
        return Optional.ofNullable(parts.matches() ? plain.units().get(parts.group(2)) : null)
                .map(factor -> new BigDecimal(parts.group(1))
                        .multiply(BigDecimal.valueOf(factor))
                        .stripTrailingZeros())
                .map(number -> Json.of(new BigDecimal(number.toPlainString())));
    }

    /** Variables may be passwords, and errors end up in build logs. */
    private static String shown(Json value, FieldPath path) {
        if (value.isObject() || value.isArray()) {
            return value.isObject() ? "an object" : "a list";
        }
        if (!Collections.disjoint(path.steps(), List.of("env", "environment", "secrets"))) {
            return "a value of another type";
        }
        String text = value.toString();
        return text.length() <= SHOWN_MAX ? text : text.substring(0, SHOWN_MAX) + "...";
    }
}
