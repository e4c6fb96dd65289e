package io.slipway.http;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Finds values by method and path. If several {@link PathTemplate templates} match, the most specific one is used,
 * whatever its methods. A slash at the end of a path is ignored, and HEAD finds the value of GET. Thread-safe once all
 * values are added.
 */
public final class PathIndex<T> {
    private final List<Entry<T>> entries = new ArrayList<>();

    private record Entry<T>(PathTemplate template, boolean exclusive, SortedMap<String, T> byMethod) {}

    /**
     * The result of a search.
     *
     * @param value null if there is none for this method and path
     * @param methods those of the path; empty if no template matches it
     */
    public record Found<T>(@Nullable T value, PathParameters parameters, Set<String> methods) {
        /** The answer if there is no value: 404, or 405 with {@code Allow}. */
        public HttpResponse.Full refusal(HttpRequest request) {
            if (methods.isEmpty()) {
                return HttpResponse.message(404, "there is no route for " + request.method() + " " + request.path());
            }
            TreeSet<String> allowed = new TreeSet<>(methods);
            if (allowed.contains("GET")) {
                allowed.add("HEAD");
            }
            String list = String.join(", ", allowed);
            HttpResponse.Full answer = HttpResponse.message(
                    405, request.method() + " is not supported at " + request.path() + "; supported: " + list);
            return answer.withHeaders(answer.headers().with("Allow", list));
        }
    }

    /**
     * Adds a value.
     *
     * @param exclusive false if other methods go on to less specific templates
     * @throws IllegalArgumentException if the method and the template have a value already
     */
    public void add(String method, PathTemplate template, boolean exclusive, T value) {
        Entry<T> entry = entries.stream()
                .filter(one -> one.template.sameShape(template))
                .findFirst()
                .orElse(null);
        if (entry == null) {
            entry = new Entry<>(template, exclusive, new TreeMap<>());
            entries.add(entry);
            entries.sort(Comparator.comparing(Entry::template));
        }
        if (!template.text().equals(entry.template.text())) {
            throw new IllegalArgumentException("template '" + template.text() + "': registered as '"
                    + entry.template.text() + "', use the same names");
        }
        if (entry.byMethod.putIfAbsent(method, value) != null) {
            throw new IllegalArgumentException(method + " " + template.text() + " is already registered");
        }
    }

    /** Searches for the value of a request. */
    public Found<T> find(String method, String path) {
        List<String> segments = PathTemplate.split(path);
        for (Entry<T> entry : entries) {
            PathParameters parameters = entry.template.match(segments);
            if (parameters != null) {
                T value = entry.byMethod.get(
                        method.equals("HEAD") && !entry.byMethod.containsKey(method) ? "GET" : method);
                if (value != null || entry.exclusive) {
                    return new Found<>(value, parameters, entry.byMethod.keySet());
                }
            }
        }
        return new Found<>(null, PathParameters.NONE, Set.of());
    }

    /** All methods with their templates, such as {@code GET /v2/apps/{id...}}. */
    public List<String> keys() {
        return entries.stream()
                .flatMap(entry -> entry.byMethod.keySet().stream().map(method -> method + " " + entry.template.text()))
                .toList();
    }
}
