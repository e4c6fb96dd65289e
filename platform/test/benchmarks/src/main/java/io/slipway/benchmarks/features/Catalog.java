package io.slipway.benchmarks.features;

import io.slipway.json.Json;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The features of one interface, as a resource of this package lists them.
 *
 * @param timed the lines to run, in their order
 * @param omitted the features that are not timed
 */
record Catalog(List<String> timed, List<Omission> omitted) {
    /** The file writes this as {@code - NAME, NAME: REASON}. A name stands for all names that it begins. */
    record Omission(List<String> names, String reason) {}

    static Catalog of(String file) {
        List<String> lines = resource(file)
                .lines()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .toList();
        return new Catalog(
                lines.stream().filter(line -> !line.startsWith("- ")).toList(),
                lines.stream()
                        .filter(line -> line.startsWith("- "))
                        .map(line -> line.substring(2).split(": ", 2))
                        .map(parts -> new Omission(List.of(parts[0].split(", ")), parts[1]))
                        .toList());
    }

    /** Returns the listed requests, and a GET for each other route of the OpenAPI description without a variable. */
    static Catalog routes() {
        Catalog listed = of("routes.txt");
        Stream<String> plain = describedRoutes().stream()
                .filter(route -> route.startsWith("GET ") && !route.contains("{") && !listed.covers(route));
        return new Catalog(Stream.concat(plain, listed.timed.stream()).toList(), listed.omitted);
    }

    /** Returns the routes of the OpenAPI description, such as {@code GET /v2/apps/{id}}. */
    static List<String> describedRoutes() {
        return Json.parse(resource("/io/slipway/scheduler/http/openapi.json"))
                .path("paths")
                .propertyStream()
                .flatMap(path -> Stream.of("GET", "POST", "PUT", "PATCH", "DELETE")
                        .filter(method -> path.getValue().has(method.toLowerCase(Locale.ROOT)))
                        .map(method -> method + " " + path.getKey()))
                .toList();
    }

    /** Tells whether a command, route or page is timed, or is omitted with a reason. */
    boolean covers(String name) {
        String pattern = "\\Q" + name.replaceAll("\\{\\w+}", "\\\\E[^ ?]+\\\\Q") + "\\E([ ?].*)?";
        return timed.stream().anyMatch(line -> line.matches(pattern))
                || omitted.stream()
                        .flatMap(omission -> omission.names.stream())
                        .anyMatch(start ->
                                name.equals(start) || name.startsWith(start + " ") || name.startsWith(start + "/"));
    }

    static String resource(String name) {
        try (InputStream in = Objects.requireNonNull(Catalog.class.getResourceAsStream(name), name)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
