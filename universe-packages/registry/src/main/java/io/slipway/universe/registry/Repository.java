package io.slipway.universe.registry;

import java.time.Instant;
import java.util.ArrayDeque;
import java.util.Collection;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What is stored under one name, such as {@code shop/web}.
 *
 * @param manifests by their digests
 */
record Repository(String name, Map<String, Manifest> manifests) {
    /**
     * An image, an index of images, or another artefact.
     *
     * @param pushed when it or one of its tags was last pushed
     * @param children the manifests of an index
     * @param subject the digest that it signs or describes; empty for none
     */
    record Manifest(String digest, Instant pushed, List<String> tags, List<String> children, String subject) {}

    /** Returns these digests with the children of their indexes and all that describes them, at any depth. */
    Set<String> withParts(Collection<String> digests) {
        Map<String, List<String>> described = manifests.values().stream()
                .collect(Collectors.groupingBy(
                        Manifest::subject, Collectors.mapping(Manifest::digest, Collectors.toList())));
        Set<String> all = new HashSet<>();
        Deque<String> next = new ArrayDeque<>(digests);
        while (!next.isEmpty()) {
            Manifest manifest = manifests.get(next.pop());
            if (manifest != null && all.add(manifest.digest())) {
                next.addAll(manifest.children());
                next.addAll(described.getOrDefault(manifest.digest(), List.of()));
            }
        }
        return all;
    }

    /** The digest of a tag or a digest; empty if there is none. */
    Optional<String> resolve(String reference) {
        return manifests.containsKey(reference)
                ? Optional.of(reference)
                : manifests.values().stream()
                        .filter(one -> one.tags().contains(reference))
                        .map(Manifest::digest)
                        .findFirst();
    }
}
