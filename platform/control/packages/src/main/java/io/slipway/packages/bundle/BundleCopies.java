package io.slipway.packages.bundle;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.artifacts.bundle.Manifest;
import io.slipway.artifacts.cache.StoredFile;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.web.Parts;
import io.slipway.cosmosapi.Repository;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.HttpTransport;
import io.slipway.json.Json;
import io.slipway.runtime.health.Problem;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a copy of each imported bundle on every master, so that all files are available after a failover. A follower
 * gets missing files from the leader and tells it how far it is. The answer names the files that the leader lacks, as
 * after a failover during an import, and the follower sends those that it has. {@link #run} is called again and again,
 * by one thread at a time; everything else is thread-safe.
 */
public final class BundleCopies {
    /** The state of a complete copy. Other states are texts for people. */
    public static final String COMPLETE = "complete";

    private static final Logger LOG = LoggerFactory.getLogger(BundleCopies.class);
    /** Complete bundles are checked again, and files that are no longer needed are deleted, at every 300th run. */
    private static final int RUNS_UNTIL_CHECK = 300;

    private static final long MANIFEST_BYTES_MAX = 64 << 20;
    private static final String COPYING = "copying: ";
    private static final String ADVICE = "; unless another master has a copy, import the bundle again";
    private static final Duration LIMIT = Duration.ofMinutes(1);

    private final String self;
    private final BundleStore store;
    private final Supplier<List<Repository>> repositories;
    private final Map<String, Map<String, String>> reported = new ConcurrentHashMap<>();
    private volatile Map<String, String> own = Map.of();
    /** The files that this master lacked at its last run as the leader, with their greatest possible size. */
    private volatile Map<String, Long> wanted = Map.of();

    /** The bundles of which this master has nothing, as after a restore. */
    private final Set<String> absent = ConcurrentHashMap.newKeySet();

    private int runs;
    private boolean led;

    /**
     * @param self the id of this master
     * @param repositories the list of repositories, as this master knows it
     */
    public BundleCopies(String self, BundleStore store, Supplier<List<Repository>> repositories) {
        this.self = self;
        this.store = store;
        this.repositories = repositories;
    }

    /** The id of this master. */
    String self() {
        return self;
    }

    private List<String> ids() {
        return repositories.get().stream()
                .flatMap(repository -> BundleUri.id(repository).stream())
                .toList();
    }

    /**
     * Brings the copies of this master up to date. Blocks while files are transferred.
     *
     * @param leads whether this master is the leader
     * @param leader sends requests to the leader
     */
    public void run(boolean leads, HttpTransport leader) {
        List<String> ids = ids();
        boolean everything = runs++ % RUNS_UNTIL_CHECK == 0;
        boolean elected = leads && !led;
        led = leads;
        Map<String, String> before = own;
        Map<String, String> states = new ConcurrentHashMap<>();
        before.forEach((id, state) -> {
            if (ids.contains(id)) {
                states.put(id, state);
            }
        });
        own = states;
        absent.retainAll(ids);
        for (String id : ids) {
            if (everything || elected || !COMPLETE.equals(before.get(id))) {
                String state = update(id, leads, leader, states);
                if (store.find(id).isEmpty()) {
                    absent.add(id);
                } else {
                    absent.remove(id);
                }
                states.put(id, state);
            }
        }
        wanted = leads ? lacking(states) : Map.of();
        if (everything) {
            store.retain(ids);
        }
        if (!leads && !ids.isEmpty()) {
            report(states, leader);
        }
    }

    private Map<String, Long> lacking(Map<String, String> states) {
        Map<String, Long> sizes = new TreeMap<>();
        states.forEach((id, state) -> {
            if (!state.equals(COMPLETE)) {
                store.manifest(id)
                        .ifPresentOrElse(
                                manifest ->
                                        store.missing(manifest).forEach(file -> sizes.put(file.sha256(), file.size())),
                                () -> sizes.put(id, MANIFEST_BYTES_MAX));
            }
        });
        return sizes;
    }

    /** The files that followers should send, with their greatest possible size. */
    Map<String, Long> wanted() {
        return wanted;
    }

    /** What is wrong with the copies of this master. A copy that makes progress is no problem. */
    public List<Problem> problems() {
        List<Problem> problems = new ArrayList<>();
        for (Repository repository : repositories.get()) {
            boolean lacksAll = BundleUri.id(repository).filter(absent::contains).isPresent();
            BundleUri.id(repository)
                    .map(own::get)
                    .filter(state -> !state.equals(COMPLETE) && !state.startsWith(COPYING))
                    .ifPresent(state -> problems.add(Problem.warning(
                                    "bundle-incomplete",
                                    Problem.THIS_NODE,
                                    "the bundle " + repository.name() + " is incomplete on this master: " + state,
                                    lacksAll ? "slipway bundle import FILE" : "slipway bundle list")
                            .criticalIf(!lacksAll)
                            .withPart(repository.name())));
        }
        return problems;
    }

    private String update(String id, boolean leads, HttpTransport leader, Map<String, String> states) {
        try {
            if (store.manifest(id).isEmpty() && !leads) {
                copy(id, leader);
            }
            Manifest manifest = store.manifest(id).orElse(null);
            if (manifest == null) {
                return "its manifest is missing" + ADVICE;
            }
            List<Manifest.Item> missing = store.missing(manifest);
            if (missing.isEmpty()) {
                return COMPLETE;
            }
            if (leads) {
                return missing.size() + " files are missing" + ADVICE;
            }
            LOG.info("copying {} files of bundle {} from the leader", missing.size(), id);
            store.requireSpace(missing.stream().mapToLong(Manifest.Item::size).sum());
            for (int i = 0; i < missing.size(); i++) {
                states.put(
                        id,
                        COPYING + (manifest.files().size() - missing.size() + i) + " of "
                                + manifest.files().size() + " files");
                copy(missing.get(i).sha256(), leader);
            }
            LOG.info("bundle {} is complete on this master", id);
            return COMPLETE;
        } catch (IOException | ArtifactException e) {
            LOG.warn("bundle {} is not complete on this master; trying again: {}", id, e.getMessage());
            return String.valueOf(e.getMessage());
        }
    }

    private void copy(String sha256, HttpTransport leader) throws IOException {
        long offset = store.received(sha256);
        while (true) {
            Headers range = Headers.of("Range", "bytes=" + offset + "-" + (offset + Parts.BYTES - 1));
            HttpResponse.Full part =
                    send(leader, HttpRequest.of("GET", "/package/files/" + sha256, range, new byte[0]));
            if (part.status() == 416 && offset > 0) {
                offset = 0;
                continue;
            }
            if (part.status() != 206) {
                throw new IOException("the leader answered with status " + part.status() + " for file " + sha256);
            }
            String total = part.headers().first("Content-Range").orElse("").replaceFirst(".*/", "");
            if (!total.matches("[0-9]{1,18}")) {
                throw new IOException("the leader sent no size of file " + sha256);
            }
            offset = store.add(sha256, offset, Long.parseLong(total), part.body());
            if (offset >= Long.parseLong(total)) {
                return;
            }
        }
    }

    private void report(Map<String, String> states, HttpTransport leader) {
        ObjectNode body = Json.object().put("master", self);
        ObjectNode bundles = body.putObject("bundles");
        states.forEach(bundles::put);
        try {
            HttpResponse.Full answer =
                    send(leader, HttpRequest.json("POST", "/package/bundles/copies", body.toString()));
            if (answer.status() >= 400) {
                LOG.debug("the leader does not accept the report about bundles: {}", answer.text());
            } else if (answer.status() == 200) {
                for (JsonNode missing : Json.parse(answer.body()).path("missing")) {
                    Optional<StoredFile> file =
                            store.find(missing.path("sha256").asText());
                    if (file.isPresent()) {
                        upload(file.get(), missing.path("received").asLong(), leader);
                    }
                }
            }
        } catch (IOException e) {
            LOG.debug("the leader did not get the report about bundles", e);
        }
    }

    private static void upload(StoredFile file, long received, HttpTransport leader) throws IOException {
        long offset = received < file.size() ? received : 0;
        do {
            String path = "/package/bundles/copies/" + file.sha256() + "?offset=" + offset + "&size=" + file.size();
            HttpResponse.Full answer = send(
                    leader,
                    HttpRequest.of(
                            "PUT",
                            path,
                            Headers.of("Content-Type", "application/octet-stream"),
                            BundleStore.read(file, offset, Parts.BYTES)));
            if (answer.status() != 200) {
                LOG.info("the leader does not take the file {} of a bundle: {}", file.sha256(), answer.text());
                return;
            }
            offset = Json.parse(answer.body()).path("received").asLong();
        } while (offset < file.size());
    }

    private static HttpResponse.Full send(HttpTransport leader, HttpRequest request) throws IOException {
        try {
            return leader.send(request).get(LIMIT.toMillis(), TimeUnit.MILLISECONDS);
        } catch (ExecutionException | TimeoutException e) {
            throw new IOException("the leader does not answer: " + e, e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("this master is stopping", e);
        }
    }

    /** The leader got the report of another master. */
    void reported(JsonNode report) {
        Map<String, String> states = new ConcurrentHashMap<>();
        report.path("bundles")
                .properties()
                .forEach(bundle -> states.put(bundle.getKey(), bundle.getValue().asText()));
        reported.put(report.path("master").asText(), states);
    }

    /** The state of a bundle on each master that has told it, by the id of the master. */
    Map<String, String> states(String id) {
        Map<String, String> states = new TreeMap<>();
        reported.forEach((master, bundles) -> {
            if (bundles.containsKey(id)) {
                states.put(master, bundles.get(id));
            }
        });
        states.put(self, own.getOrDefault(id, "not checked yet"));
        return states;
    }
}
