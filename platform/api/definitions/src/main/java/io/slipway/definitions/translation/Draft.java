package io.slipway.definitions.translation;

import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** A document whose short fields are being replaced. Not thread-safe. */
final class Draft {
    private final List<Fault> faults;
    private final Map<FieldPath, FieldPath> origins = new LinkedHashMap<>();
    private Json document;

    /** @param faults those that are known, to which it adds its own */
    Draft(Json document, List<Fault> faults) {
        this.document = document;
        this.faults = faults;
    }

    Json get(FieldPath path) {
        return path.in(document);
    }

    boolean has(FieldPath path) {
        return !get(path).isMissing();
    }

    /** For each value that was added, the short field that it comes from. */
    Map<FieldPath, FieldPath> origins() {
        return origins;
    }

    /** Removes a short field. Returns its value, unless that has a known fault. */
    Json take(FieldPath path) {
        Json value = get(path);
        if (path.parent().in(document).fields().containsKey(path.name())) {
            document = path.set(document, Json.MISSING);
        }
        return isFaulty(path) ? Json.MISSING : value;
    }

    boolean isFaulty(FieldPath path) {
        return faults.stream().anyMatch(fault -> fault.path().equals(path));
    }

    /** Adds what a short field stands for. The long form may say the same or more, but nothing else. */
    void put(FieldPath path, Json value, FieldPath origin) {
        Json present = get(path);
        if (value.isMissing() || isBelowFault(path)) {
            return;
        }
        if (present.isMissing()) {
            document = path.set(document, value);
            origins.put(path, origin);
        } else if (present.isObject() && value.isObject()) {
            value.fields().forEach((name, inner) -> put(path.below(name), inner, origin));
        } else if (present.isArray()
                && value.isArray()
                && present.items().size() == value.items().size()) {
            for (int i = 0; i < value.items().size(); i++) {
                put(path.below(i), value.items().get(i), origin);
            }
        } else if (!present.equals(value)
                && faults.stream().noneMatch(fault -> fault.path().isWithin(origin))) {
            faults.add(new Fault(origin, Fault.Type.CONTRADICTORY, "contradicts " + path + "; remove one of them"));
        }
    }

    /** Adds an item to a list, which may have others in the long form. */
    void append(FieldPath list, Json item, FieldPath origin) {
        if (!isBelowFault(list) && !isFaulty(list)) {
            List<Json> items = new ArrayList<>(get(list).items());
            origins.put(list.below(items.size()), origin);
            items.add(item);
            document = list.set(document, Json.array(items));
        }
    }

    /** Puts the long form of a value in its place. */
    void replace(FieldPath path, Json value) {
        document = path.set(document, value);
        origins.put(path, path);
    }

    /** Adds a default of the short form, unless the long form has a value. */
    void suggest(FieldPath path, Json value, FieldPath origin) {
        if (!has(path) && !isFaulty(origin)) {
            put(path, value, origin);
        }
    }

    /** A value of the wrong type has to reach the cluster, which refuses it. */
    private boolean isBelowFault(FieldPath path) {
        return faults.stream()
                .anyMatch(fault -> fault.type() == Fault.Type.MISTYPED
                        && path.from(fault.path()).isPresent());
    }

    void refuse(FieldPath path, String text) {
        if (!isFaulty(path)) {
            faults.add(new Fault(path, Fault.Type.UNTRANSLATABLE, text));
        }
    }
}
