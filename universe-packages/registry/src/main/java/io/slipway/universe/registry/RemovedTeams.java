package io.slipway.universe.registry;

import io.slipway.client.Images;
import io.slipway.client.json.Json;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpTransport;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the images of a removed team from a later one of its name. They are moved to where no team has rights, but only
 * when the name is used again, so others can run them until then. Thread-safe.
 *
 * <p>It compares no clocks: a file for each name has the last removal that was dealt with. The cluster is asked each
 * time, because a team can be removed and created within a second.
 *
 * @param shared the name of the base images, which are for all teams anyway
 */
record RemovedTeams(HttpTransport cluster, Store store, Pushes pushes, String shared, Executor worker) {
    static final String PATH = "/slipway/v1/images/removed-teams";

    /** No path of the cluster has an underscore. */
    private static final String ASIDE = "removed_teams";

    private static final Logger LOG = LoggerFactory.getLogger(RemovedTeams.class);
    private static final DateTimeFormatter NAME =
            DateTimeFormatter.ofPattern("yyyyMMdd-HHmmss.SSS", Locale.ROOT).withZone(ZoneOffset.UTC);

    /** Completes when these top-level names have nothing of earlier teams. Fails if the cluster does not tell. */
    CompletableFuture<Void> clear(Set<String> names) {
        if (names.stream().allMatch(shared::equals)) {
            return CompletableFuture.allOf();
        }
        return removals()
                .thenComposeAsync(
                        removals -> CompletableFuture.allOf(names.stream()
                                .filter(name -> !name.equals(shared) && removals.containsKey(name))
                                .map(name -> clear(name, removals.getOrDefault(name, "")))
                                .toArray(CompletableFuture[]::new)),
                        worker);
    }

    private CompletableFuture<Map<String, String>> removals() {
        return cluster.send(HttpRequest.get(PATH)).thenApply(answer -> {
            if (answer.status() != 200) {
                throw new IllegalStateException("the cluster has not said which teams were removed: "
                        + (answer.status() == 401 || answer.status() == 403
                                ? Needs.WHO_MAY_ASK
                                : answer.status() + " " + answer.text()));
            }
            return Json.parse(answer.body()).as(Images.RemovedTeams.class).removed().entrySet().stream()
                    .collect(Collectors.toMap(Map.Entry::getKey, one -> NAME.format(one.getValue())));
        });
    }

    /** It counts as a push: a garbage collection that missed the moving manifests would delete their layers. */
    private CompletableFuture<Void> clear(String name, String removal) {
        if (isCleared(name, removal)) {
            return CompletableFuture.allOf();
        }
        return pushes.arrive()
                .thenComposeAsync(
                        open -> {
                            if (!pushes.begin()) {
                                return clear(name, removal);
                            }
                            try {
                                move(name, removal);
                                return CompletableFuture.allOf();
                            } catch (IOException e) {
                                throw new UncheckedIOException(e);
                            } finally {
                                pushes.end();
                            }
                        },
                        worker);
    }

    private synchronized void move(String name, String removal) throws IOException {
        if (isCleared(name, removal)) {
            return;
        }
        String aside = ASIDE + "/" + name + "/" + removal;
        if (store.move(name, aside)) {
            LOG.info("the images of the removed team {} are now below {}", name, aside);
        }
        Files.createDirectories(store.root().resolve(ASIDE));
        WholeFile.replacePrivate(mark(name), removal);
    }

    private boolean isCleared(String name, String removal) {
        try {
            return Files.exists(mark(name)) && Files.readString(mark(name)).equals(removal);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private Path mark(String name) {
        return store.root().resolve(ASIDE).resolve(name);
    }
}
