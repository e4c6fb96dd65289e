package io.slipway.replication;

import io.slipway.runtime.format.Since;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** Refuses records that use something {@link Since} a higher level than the log has. Not thread-safe. */
final class LevelCheck {
    private static final List<Object> DEFAULTS = List.of(
            "", false, 0, 0L, 0.0, Duration.ZERO, OptionalInt.empty(), OptionalLong.empty(), OptionalDouble.empty());

    private final int level;

    /** Most types of records have no later parts, so their values need no inspection. */
    private final Map<Class<?>, Boolean> hasLaterParts = new HashMap<>();

    LevelCheck(int level) {
        this.level = level;
    }

    int level() {
        return level;
    }

    /** @throws FormatLevelException if {@code core} may not write {@code record} at this level */
    void check(Core<?> core, Object record) {
        require(core.getClass());
        if (hasLaterParts.computeIfAbsent(
                record.getClass(),
                type -> !StoredTypes.partsOf(type, level).equals(StoredTypes.partsOf(type, Integer.MAX_VALUE)))) {
            inspect(record);
        }
    }

    private void inspect(@Nullable Object value) {
        if (value instanceof Enum<?> constant) {
            require(constant.getDeclaringClass());
            StoredTypes.fields(constant.getDeclaringClass()).stream()
                    .filter(field -> field.getName().equals(constant.name()))
                    .forEach(this::require);
        } else if (value != null) {
            elements(value).ifPresentOrElse(all -> all.forEach(this::inspect), () -> inspectFields(value));
        }
    }

    private void inspectFields(Object value) {
        if (!StoredTypes.isOwn(value.getClass())) {
            return;
        }
        require(value.getClass());
        List.of(value.getClass().getInterfaces()).forEach(this::require);
        for (Field field : StoredTypes.fields(value.getClass())) {
            Object content = read(field, value);
            if (content != null && !isDefault(content)) {
                require(field);
                inspect(content);
            }
        }
    }

    private static @Nullable Object read(Field field, Object owner) {
        try {
            field.setAccessible(true);
            return field.get(owner);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("cannot read " + field, e);
        }
    }

    /** The contents of a container; empty for any other value. */
    private static Optional<Collection<?>> elements(Object value) {
        if (value instanceof Collection<?> all) {
            return Optional.of(all);
        }
        if (value instanceof Map<?, ?> map) {
            return Optional.of(map.isEmpty() ? List.of() : List.of(map.keySet(), map.values()));
        }
        if (value instanceof Optional<?> optional) {
            return Optional.of(optional.stream().toList());
        }
        return value instanceof Object[] array ? Optional.of(Arrays.asList(array)) : Optional.empty();
    }

    private static boolean isDefault(Object value) {
        return DEFAULTS.contains(value)
                || elements(value).filter(Collection::isEmpty).isPresent();
    }

    private void require(AnnotatedElement part) {
        Since since = part.getAnnotation(Since.class);
        if (since != null && since.level() > level) {
            throw new FormatLevelException(since.feature(), since.level(), level);
        }
    }
}
