package io.slipway.universe.registry;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.loop.Failures;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The images that the cluster needs. Their hosts are ignored, because a registry has addresses that it does not know.
 *
 * @param references the tags and digests, by repository
 */
record Needs(Map<String, Set<String>> references) {
    static final String WHO_MAY_ASK =
            "it only tells a viewer of / in service.account-token, or with TLS a registry outside of teams";

    private static final Pattern IMAGE = Pattern.compile("[^/]+/([^:@]+)(?::([^@]+))?(?:@(.+))?");

    static Needs of(List<String> images) {
        Map<String, Set<String>> references = new HashMap<>();
        for (String image : images) {
            Matcher name = IMAGE.matcher(image);
            if (name.matches()) {
                String tag = name.group(2) == null ? "latest" : name.group(2);
                references
                        .computeIfAbsent(name.group(1), any -> new HashSet<>())
                        .add(name.group(3) == null ? tag : name.group(3));
            }
        }
        return new Needs(references);
    }

    /** @throws IOException unless the leader has given its whole list. Blocks */
    static Needs ask(HttpTransport cluster) throws IOException {
        String why;
        try {
            HttpResponse.Full answer =
                    cluster.send(HttpRequest.get("/slipway/v1/images")).join();
            Json images = answer.status() == 200 ? Json.parse(answer.body()).get("images") : Json.MISSING;
            if (images.isArray() && answer.headers().first("X-Slipway-Stale").isEmpty()) {
                return of(images.texts());
            }
            why = answer.status() == 401 || answer.status() == 403
                    ? WHO_MAY_ASK
                    : "its answer was " + answer.status() + " "
                            + (answer.status() == 200 ? "without a current list" : answer.text());
        } catch (CompletionException | JsonException e) {
            why = String.valueOf(Failures.cause(e).getMessage());
        }
        throw new IOException("the cluster has not said which images it needs: " + why);
    }

    /** The digests of a repository that are needed, with their parts. */
    Set<String> in(Repository repository) {
        Set<String> wanted = references.getOrDefault(repository.name(), Set.of());
        return repository.withParts(repository.manifests().values().stream()
                .filter(one ->
                        wanted.contains(one.digest()) || one.tags().stream().anyMatch(wanted::contains))
                .map(Repository.Manifest::digest)
                .toList());
    }
}
