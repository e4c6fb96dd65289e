package io.slipway.scheduler.operations;

import io.slipway.endpoints.Proxies;
import io.slipway.scheduler.tags.TagResolver;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What definitions refer to outside the scheduler's state: the reports of edge, the paths of secrets, and images.
 *
 * @param tags by image; null until the agents have been asked
 */
public record Surroundings(
        List<Proxies.EdgeReport> edges,
        Predicate<String> hasSecret,
        @Nullable Map<String, TagResolver.Answer> tags) {
    /** For changes that define nothing new. */
    static final Surroundings UNKNOWN = new Surroundings(List.of(), path -> true, Map.of());

    /** With the answers to {@link NewImages.Open}. */
    public Surroundings knowing(Map<String, TagResolver.Answer> answers) {
        return new Surroundings(edges, hasSecret, answers);
    }
}
