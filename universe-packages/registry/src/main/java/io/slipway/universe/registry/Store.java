package io.slipway.universe.registry;

import io.slipway.client.json.Json;
import io.slipway.client.json.JsonException;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads Distribution's folder, because its API lists neither manifests without a tag nor the times of pushes. It only
 * writes there to rename. Blocks.
 */
record Store(Path root) {
    /** How cosign, and clients of registries without the API for referrers, tag what describes an image. */
    private static final Pattern DESCRIBING = Pattern.compile("sha256-([0-9a-f]{64})(\\.\\w+)?");

    private Path folder(String name) {
        return root.resolve("docker/registry/v2").resolve(name);
    }

    /** The names of all repositories, sorted. */
    List<String> names() throws IOException {
        List<String> names = new ArrayList<>();
        Path top = folder("repositories");
        Deque<Path> next = new ArrayDeque<>(children(top));
        while (!next.isEmpty()) {
            Path folder = next.pop();
            String name = folder.getFileName().toString();
            if (name.equals("_manifests")) {
                names.add(top.relativize(folder.getParent()).toString());
            } else if (!name.startsWith("_") && Files.isDirectory(folder)) {
                next.addAll(children(folder));
            }
        }
        return names.stream().sorted().toList();
    }

    /** Renames all repositories at and below a name at once. Returns false if there are none, or the target exists. */
    boolean move(String from, String to) throws IOException {
        Path source = folder("repositories").resolve(from);
        Path target = folder("repositories").resolve(to);
        if (!exists(source) || exists(target)) {
            return false;
        }
        Files.createDirectories(target.getParent());
        WholeFile.commit(source, target);
        return true;
    }

    /** @throws IOException also for a manifest that is damaged, whose children are therefore not known */
    Repository read(String name) throws IOException {
        Path folder = folder("repositories").resolve(name).resolve("_manifests");
        Map<String, List<String>> tags = new HashMap<>();
        Map<String, Instant> tagged = new HashMap<>();
        for (Path tag : children(folder.resolve("tags"))) {
            Path link = tag.resolve("current/link");
            if (exists(link)) {
                String digest = Files.readString(link).strip();
                tags.computeIfAbsent(digest, any -> new ArrayList<>())
                        .add(tag.getFileName().toString());
                tagged.merge(digest, Files.getLastModifiedTime(link).toInstant(), Store::later);
            }
        }
        Map<String, Repository.Manifest> manifests = new HashMap<>();
        for (Path revision : children(folder.resolve("revisions/sha256"))) {
            String hash = revision.getFileName().toString();
            Path content = folder("blobs/sha256")
                    .resolve(hash.substring(0, 2))
                    .resolve(hash)
                    .resolve("data");
            // Deleting a manifest leaves its folder.
            if (exists(revision.resolve("link")) && exists(content)) {
                String digest = "sha256:" + hash;
                Instant pushed =
                        Files.getLastModifiedTime(revision.resolve("link")).toInstant();
                manifests.put(
                        digest,
                        manifest(
                                digest,
                                later(pushed, tagged.getOrDefault(digest, pushed)),
                                tags.getOrDefault(digest, List.of()),
                                content));
            }
        }
        return new Repository(name, manifests);
    }

    private static Repository.Manifest manifest(String digest, Instant pushed, List<String> tags, Path content)
            throws IOException {
        Json json;
        try {
            json = Json.parse(Files.readAllBytes(content));
        } catch (JsonException e) {
            throw new IOException(
                    "the manifest " + content + " is damaged; push its image again or delete the file", e);
        }
        String subject = json.at("subject", "digest")
                .text()
                .orElseGet(() -> tags.stream()
                        .map(DESCRIBING::matcher)
                        .filter(Matcher::matches)
                        .map(tag -> "sha256:" + tag.group(1))
                        .findFirst()
                        .orElse(""));
        List<String> children = json.get("manifests").items().stream()
                .map(child -> child.get("digest").text(""))
                .toList();
        return new Repository.Manifest(digest, pushed, tags.stream().sorted().toList(), children, subject);
    }

    /** The size of all layers and manifests. */
    long bytes() throws IOException {
        long bytes = 0;
        for (Path prefix : children(folder("blobs/sha256"))) {
            for (Path blob : children(prefix)) {
                bytes += blob.resolve("data").toFile().length();
            }
        }
        return bytes;
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    /** A file that cannot be read must not count as missing. */
    private static boolean exists(Path file) throws IOException {
        try {
            return Files.size(file) >= 0;
        } catch (NoSuchFileException e) {
            return false;
        }
    }

    private static List<Path> children(Path folder) throws IOException {
        try (Stream<Path> children = Files.list(folder)) {
            return children.toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }
}
