package io.slipway.runtime.text;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The names by which the apps and pods of a group know each other. Each group has a domain among the names of virtual
 * IPs, and its tasks search that domain.
 */
public final class ShortNames {
    /** The label with the short names of an app or pod, separated by commas. */
    public static final String LABEL = "SLIPWAY_SHORT_NAMES";

    /** The variable with the resolver's option {@code ndots}, for the tasks of a group whose names have dots. */
    public static final String NDOTS_VARIABLE = "SLIPWAY_NDOTS";

    /** Stands in place of a framework's name. */
    public static final String SUFFIX = ".slipway-group";

    private static final Pattern NAME = Pattern.compile("[a-z0-9_-]{1,63}(\\.[a-z0-9_-]{1,63})*");
    private static final int NAME_MAX = 80;
    private static final int GROUP_MAX = 120;
    private static final int NAMES_MAX = 16;

    private ShortNames() {}

    /**
     * The short names of an app or pod. Those from a label may not be {@link #isValid valid}.
     *
     * @param label the value of {@link #LABEL}; null without it
     */
    public static List<String> of(String id, @Nullable String label) {
        if (label == null) {
            String own = id.substring(id.lastIndexOf('/') + 1);
            return isValid(own) && domain(groupOf(id)).isPresent() ? List.of(own) : List.of();
        }
        return Stream.of(label.split(",", -1))
                .map(name -> name.strip().toLowerCase(Locale.ROOT))
                .filter(name -> !name.isEmpty())
                .distinct()
                .limit(NAMES_MAX)
                .toList();
    }

    /** Whether resolvers can look it up. */
    public static boolean isValid(String name) {
        return name.length() <= NAME_MAX && NAME.matcher(name).matches();
    }

    /** The group of an absolute id; empty for the root. */
    public static String groupOf(String id) {
        return id.substring(0, Math.max(0, id.lastIndexOf('/')));
    }

    /** The group whose names the task with these variables sees. */
    public static String groupOfTask(Map<String, String> variables) {
        return variables.getOrDefault("SLIPWAY_GROUP", groupOf(variables.getOrDefault("MARATHON_APP_ID", "")));
    }

    /**
     * The domain of a group, without the zone; empty for the root and for a path that is too long. No two groups have
     * the same: a dot in an id becomes {@code _}, which ids cannot have.
     */
    public static Optional<String> domain(String group) {
        String name = Stream.of(group.replace('.', '_').split("/", -1))
                .filter(part -> !part.isEmpty())
                .reduce((outer, inner) -> inner + "." + outer)
                .orElse("");
        return name.length() <= GROUP_MAX && NAME.matcher(name).matches()
                ? Optional.of(name + SUFFIX)
                : Optional.empty();
    }
}
