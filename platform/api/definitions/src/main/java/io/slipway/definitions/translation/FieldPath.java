package io.slipway.definitions.translation;

import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The place of a value in a document.
 *
 * @param steps names of fields, and indexes of items
 */
public record FieldPath(List<Object> steps) {
    /** The whole document. */
    public static final FieldPath ROOT = new FieldPath(List.of());

    /** The place of a value within this one. */
    public FieldPath below(Object... more) {
        List<Object> all = new ArrayList<>(steps);
        Collections.addAll(all, more);
        return new FieldPath(all);
    }

    FieldPath parent() {
        return new FieldPath(steps.subList(0, steps.size() - 1));
    }

    /** The last step. */
    public String name() {
        return steps.get(steps.size() - 1).toString();
    }

    boolean isWithin(FieldPath other) {
        return equals(other) || from(other).isPresent();
    }

    /** This path from another one on; empty unless it lies below that. */
    Optional<FieldPath> from(FieldPath base) {
        int length = base.steps.size();
        return steps.size() > length && steps.subList(0, length).equals(base.steps)
                ? Optional.of(new FieldPath(steps.subList(length, steps.size())))
                : Optional.empty();
    }

    /** The value there. Null counts as missing, as in the API. */
    public Json in(Json document) {
        Json value = document;
        for (Object step : steps) {
            value = step instanceof Integer index ? item(value, index) : value.get(step.toString());
        }
        return value.equals(Json.NULL) ? Json.MISSING : value;
    }

    static Json item(Json list, int index) {
        List<Json> items = list.items();
        return index < items.size() ? items.get(index) : Json.MISSING;
    }

    /** The document with this value there, and with the objects that lead to it. A missing one removes a field. */
    public Json set(Json document, Json value) {
        if (steps.isEmpty()) {
            return value;
        }
        Json parent = parent().in(document);
        Object last = steps.get(steps.size() - 1);
        if (last instanceof Integer index) {
            List<Json> items = new ArrayList<>(parent.items());
            items.set(index, value);
            return parent().set(document, Json.array(items));
        }
        return parent().set(document, parent.with(last.toString(), value));
    }

    /** As in the errors of the API, such as {@code /healthChecks(0)/path}; empty for the root. */
    @Override
    public String toString() {
        return steps.stream()
                .map(step -> step instanceof Integer ? "(" + step + ")" : "/" + step)
                .collect(Collectors.joining());
    }
}
