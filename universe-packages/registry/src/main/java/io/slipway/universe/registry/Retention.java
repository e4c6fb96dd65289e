package io.slipway.universe.registry;

import io.slipway.universe.registry.Repository.Manifest;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides what a repository keeps. One reason to keep a manifest is enough.
 *
 * @param last how many of the newest images with a tag
 * @param age of the oldest that is kept without another reason
 * @param tags the tags that are always kept
 * @param shared the path of base images, which keep all tags: Dockerfiles name them, and the cluster does not see those
 */
record Retention(int last, Duration age, Pattern tags, String shared) {

    /** How the tags of previews begin. Each has a repository of its own, which must not keep images for ever. */
    private static final String OF_PREVIEW = "slipway-preview-";

    /** @param globs with commas; {@code *} stands for any text */
    static Pattern tags(String globs) {
        return Pattern.compile(Stream.of(globs.split(","))
                .map(glob -> Pattern.quote(glob.strip()).replace("*", "\\E.*\\Q"))
                .collect(Collectors.joining("|")));
    }

    /** From the options of the package; empty if they turn it off. */
    static Optional<Retention> of(Map<String, String> options) {
        return Optional.ofNullable(options.get("retention.enabled"))
                .filter("true"::equals)
                .map(on -> new Retention(
                        Integer.parseInt(options.getOrDefault("retention.keep-last", "")),
                        Duration.ofDays(Long.parseLong(options.getOrDefault("retention.keep-days", ""))),
                        tags(options.getOrDefault("retention.keep-tags", "")),
                        options.getOrDefault("security.shared", "")));
    }

    /** Returns what can go; indexes before their children, so that an interruption leaves no index with a gap. */
    List<Manifest> expired(Repository repository, Needs needs, Instant now) {
        Collection<Manifest> all = repository.manifests().values();
        boolean base = !shared.isEmpty() && (repository.name() + "/").startsWith(shared + "/");
        Comparator<Manifest> byAge = Comparator.comparing(Manifest::pushed).thenComparing(Manifest::digest);

        Set<String> roots = new HashSet<>(needs.in(repository));
        all.stream()
                .filter(one -> one.tags().stream().anyMatch(tag -> !tag.startsWith(OF_PREVIEW))
                        && one.subject().isEmpty())
                .sorted(byAge.reversed())
                .limit(base ? Long.MAX_VALUE : last)
                .forEach(one -> roots.add(one.digest()));
        all.stream()
                .filter(one -> one.pushed().plus(age).isAfter(now)
                        || one.tags().stream().anyMatch(tags.asMatchPredicate()))
                .forEach(one -> roots.add(one.digest()));
        Set<String> kept = repository.withParts(roots);
        return all.stream()
                .filter(one -> !kept.contains(one.digest()))
                .sorted(Comparator.comparingInt((Manifest one) -> -height(repository, one))
                        .thenComparing(byAge))
                .toList();
    }

    /** Why a user may not delete a tag or a digest; empty if nothing needs it. */
    static Optional<String> objection(Repository repository, String reference, Needs needs) {
        String digest = repository.resolve(reference).orElse("");
        if (needs.in(repository).contains(digest)) {
            return Optional.of("a task, a job or a kept version of an app needs " + repository.name() + "@" + digest);
        }
        return repository.manifests().values().stream()
                .filter(index -> index.children().contains(reference))
                .findFirst()
                .map(index -> reference + " is part of the index " + index.digest() + "; delete that first");
    }

    private static int height(Repository repository, Manifest manifest) {
        return manifest.children().stream()
                .flatMap(child -> Stream.ofNullable(repository.manifests().get(child)))
                .mapToInt(child -> 1 + height(repository, child))
                .max()
                .orElse(0);
    }
}
