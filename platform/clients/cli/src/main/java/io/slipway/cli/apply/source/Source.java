package io.slipway.cli.apply.source;

import io.slipway.cli.definition.Member;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * All that a folder describes.
 *
 * @param head the field {@code folder}
 */
public record Source(Json head, List<Declared> objects, Map<String, String> variables) {
    private static final Pattern NO_DEPENDENCY = Pattern.compile(" depends on (\\S+), which does not exist");

    /** Tells it from other folders with the same path. */
    public String name() {
        return head.get("name").text("");
    }

    /** All its objects are at or below it. */
    public String path() {
        return Member.resolved("/", head.get("path").text("/"));
    }

    /** Whether a path is another one, or lies below it. */
    public static boolean isWithin(String path, String other) {
        return other.equals("/") || (path + "/").startsWith(other + "/");
    }

    /** Whether a warning of the cluster is about the lack of something that the folder brings. */
    public boolean resolves(String warning) {
        if (warning.endsWith("edge is not installed")) {
            return of("package")
                    .anyMatch(one -> one.json().get("package").text("").equals("edge"));
        }
        Matcher missing = NO_DEPENDENCY.matcher(warning);
        return missing.find() && objects.stream().anyMatch(one -> isWithin(one.id(), missing.group(1)));
    }

    /** Those of one kind. */
    public Stream<Declared> of(String kind) {
        return objects.stream().filter(one -> one.kind().equals(kind));
    }
}
