package io.slipway.node.definitions;

import io.slipway.marathonapi.PathId;
import io.slipway.resources.Resources;
import java.lang.reflect.RecordComponent;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Writes records as short text that is the same in every run. It leaves out unset components, so a new component changes no text. */
final class RecordText {
    private static final int TEXT_MAX = 100;

    private RecordText() {}

    static String of(Object value) {
        if (value instanceof Map<?, ?> map) {
            return of(map.entrySet());
        }
        if (value instanceof Map.Entry<?, ?> entry) {
            return entry.getKey() + "=" + of(entry.getValue());
        }
        if (value instanceof Collection<?> all) {
            Stream<String> texts = all.stream().map(RecordText::of);
            return (all instanceof Set ? texts.sorted() : texts).collect(Collectors.joining(", ", "[", "]"));
        }
        if (value instanceof String text) {
            return "'" + (text.length() > TEXT_MAX ? hash(text) : text.replace("\n", "\\n")) + "'";
        }
        return value instanceof Record record && !(value instanceof Resources || value instanceof PathId)
                ? components(record)
                : String.valueOf(value);
    }

    static String hash(String text) {
        return "#" + Integer.toHexString(text.hashCode());
    }

    private static String components(Record record) {
        StringJoiner text = new StringJoiner(" ", record.getClass().getSimpleName() + "(", ")");
        for (RecordComponent component : record.getClass().getRecordComponents()) {
            try {
                Object value = component.getAccessor().invoke(record);
                boolean ordered = component.getName().equals("environment");
                String shown = of(ordered ? List.copyOf(((Map<?, ?>) value).entrySet()) : value);
                if (!shown.matches("null|false|\\[]|\\w+\\(\\)")) {
                    text.add(component.getName() + "=" + shown);
                }
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
        return text.toString();
    }
}
