package io.slipway.replication;

import io.slipway.runtime.format.Since;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.lang.reflect.WildcardType;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/** Finds the types and fields that the records of a log consist of. */
public final class StoredTypes {
    private final int level;
    private final Set<Type> seen = new HashSet<>();
    private final SortedSet<String> parts = new TreeSet<>();

    private StoredTypes(int level) {
        this.level = level;
    }

    /** Lists the types, fields and enum constants that a value of {@code type} can contain at a {@link FormatLevel}. */
    public static SortedSet<String> partsOf(Type type, int level) {
        StoredTypes types = new StoredTypes(level);
        types.visit(type);
        return types.parts;
    }

    private void visit(Type type) {
        if (!seen.add(type)) {
            return;
        }
        if (type instanceof ParameterizedType generic) {
            visit(generic.getRawType());
            List.of(generic.getActualTypeArguments()).forEach(this::visit);
        } else if (type instanceof WildcardType wildcard) {
            List.of(wildcard.getUpperBounds()).forEach(this::visit);
        } else if (type instanceof Class<?> plain) {
            visitClass(plain);
        }
    }

    private void visitClass(Class<?> type) {
        if (type.isArray()) {
            visit(type.getComponentType());
        } else if (isOwn(type) && exists(type)) {
            parts.add(type.getName());
            if (type.isSealed()) {
                List.of(type.getPermittedSubclasses()).forEach(this::visit);
            }
            for (Field field : fields(type)) {
                if (exists(field)) {
                    String of = field.isEnumConstant()
                            ? ""
                            : " " + field.getGenericType().getTypeName();
                    parts.add(type.getName() + "." + field.getName() + of);
                    visit(field.getGenericType());
                }
            }
        }
    }

    private boolean exists(AnnotatedElement part) {
        Since since = part.getAnnotation(Since.class);
        return since == null || since.level() <= level;
    }

    /** Whether its fields count: those of the JDK, of libraries and of collections do not. */
    static boolean isOwn(Class<?> type) {
        return type.getName().startsWith("io.slipway.")
                && !Map.class.isAssignableFrom(type)
                && !Collection.class.isAssignableFrom(type);
    }

    /** The constants of an enum; the fields of each instance of any other type. */
    static List<Field> fields(Class<?> type) {
        return Stream.of(type.getDeclaredFields())
                .filter(field -> type.isEnum()
                        ? field.isEnumConstant()
                        : !Modifier.isStatic(field.getModifiers()) && !field.isSynthetic())
                .toList();
    }
}
