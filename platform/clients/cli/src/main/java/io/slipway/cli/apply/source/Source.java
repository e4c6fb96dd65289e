package io.slipway.cli.apply.source;

import io.slipway.cli.definition.Member;
import io.slipway.client.json.Json;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * All that a folder describes.
 *
 * @param head the field {@code folder}
 */
public record Source(Json head, List<Declared> objects, Map<String, String> variables) {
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

    /** Those of one kind. */
    public Stream<Declared> of(String kind) {
        return objects.stream().filter(one -> one.kind().equals(kind));
    }
}
