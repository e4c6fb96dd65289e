package io.slipway.deploy.compose;

import io.slipway.client.SlipwayClient;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.regex.Pattern;

/**
 * Stores the secrets of a project. A new value gets a new path, such as {@code shop/password.2}. So it is released like
 * any change, while old instances and rollbacks keep theirs.
 */
final class ProjectSecrets {
    private final SlipwayClient client;
    private final Map<String, String> paths = new HashMap<>();
    private final Map<String, String> missing = new TreeMap<>();

    ProjectSecrets(SlipwayClient client) {
        this.client = client;
    }

    /** The paths that {@link #store} writes. */
    Set<String> missing() {
        return Set.copyOf(missing.keySet());
    }

    /** The path that has the value, or that will have it after {@link #store}. */
    String pathOf(String first, String value) {
        return paths.computeIfAbsent(first, any -> {
            int slash = first.lastIndexOf('/');
            List<String> taken = client.secrets().list(first.substring(0, slash)).stream()
                    .map(name -> first.substring(0, slash + 1) + name)
                    .filter(path -> path.matches(Pattern.quote(first) + "(\\.[0-9]{1,6})?"))
                    .sorted(Comparator.comparingInt(path -> -number(first, path)))
                    .toList();
            return taken.stream()
                    .filter(path -> client.secrets().find(path).equals(Optional.of(value)))
                    .findFirst()
                    .orElseGet(() -> {
                        String next = taken.isEmpty() ? first : first + "." + (number(first, taken.get(0)) + 1);
                        missing.put(next, value);
                        return next;
                    });
        });
    }

    private static int number(String first, String path) {
        return path.equals(first) ? 1 : Integer.parseInt(path.substring(first.length() + 1));
    }

    void store(Consumer<String> stored) {
        missing.forEach((path, value) -> {
            client.secrets().create(path, value);
            stored.accept(path);
        });
    }
}
