package io.slipway.packages.bundle;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.artifacts.bundle.Manifest;
import io.slipway.artifacts.cache.StoredFile;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.web.Parts;
import io.slipway.client.Bundles;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.Repository;
import io.slipway.http.Headers;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.json.Json;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The calls for bundles, extensions of Cosmos' API. A bundle is imported in three steps: its manifest is checked, the
 * missing files are sent in parts, and it is added to the list of repositories. Only the last one changes what can be
 * installed. Blocks; thread-safe.
 */
public final class BundleApi {
    private static final Pattern RANGE = Pattern.compile("bytes=([0-9]{1,18})-([0-9]{0,18})");

    private final BundleStore store;
    private final BundleCopies copies;

    public BundleApi(BundleStore store, BundleCopies copies) {
        this.store = store;
        this.copies = copies;
    }

    /**
     * Sends a part of a file: at most {@link Parts#BYTES}, so that followers and agents can forward it in memory.
     */
    public HttpResponse part(HttpRequest http, String sha256) {
        StoredFile file = Optional.of(sha256)
                .filter(Sha256::isOne)
                .flatMap(store::find)
                .orElseThrow(() -> new CosmosException(
                        CosmosError.of("FileNotFound", "No imported bundle has a file with SHA-256 [" + sha256 + "]")
                                .withStatus(404)));
        Matcher range = RANGE.matcher(http.headers().first("Range").orElse("bytes=0-"));
        if (!range.matches()) {
            throw invalid("Range must be bytes=FROM-TO");
        }
        long from = Long.parseLong(range.group(1));
        long to = range.group(2).isEmpty() ? Long.MAX_VALUE - 1 : Long.parseLong(range.group(2));
        if (from >= file.size() && file.size() > 0) {
            return new HttpResponse.Full(416, Headers.of("Content-Range", "bytes */" + file.size()), new byte[0]);
        }
        try {
            byte[] part = BundleStore.read(file, from, (int) Math.max(0, Math.min(Parts.BYTES, to - from + 1)));
            String sent = "bytes " + from + "-" + (from + part.length - 1) + "/" + file.size();
            return new HttpResponse.Full(
                    206, Headers.of("Content-Type", "application/octet-stream", "Content-Range", sent), part);
        } catch (IOException e) {
            throw failed(ArtifactException.local("read", file.path(), e));
        }
    }

    /**
     * Checks a manifest and the space on the disk. Returns the missing files, also the manifest. Changes nothing.
     */
    public HttpResponse check(HttpRequest http) {
        try {
            Manifest manifest = Manifest.parse(http.body());
            String id = Sha256.of(http.body());
            List<Bundles.MissingFile> missing = new ArrayList<>();
            long bytes = 0;
            List<Manifest.Item> files = new ArrayList<>(store.missing(manifest));
            if (store.find(id).isEmpty()) {
                files.add(new Manifest.Item(id, http.body().length, "manifest"));
            }
            for (Manifest.Item file : files) {
                long received = store.received(file.sha256());
                bytes += Math.max(0, file.size() - received);
                missing.add(new Bundles.MissingFile(file.sha256(), received));
            }
            if (bytes > 0) {
                store.requireSpace(bytes);
            }
            return json(new Bundles.Check(id, missing, bytes));
        } catch (ArtifactException e) {
            throw failed(e);
        }
    }

    /** Receives a part of a file. Returns how much has arrived. */
    public HttpResponse receive(HttpRequest http, String sha256) {
        long offset = number(http, "offset");
        long size = number(http, "size");
        if (!Sha256.isOne(sha256) || offset + http.body().length > size) {
            throw invalid("expected /package/files/<SHA-256> with a part that is not longer than the file");
        }
        try {
            return json(new Bundles.Received(store.add(sha256, offset, size, http.body())));
        } catch (ArtifactException e) {
            throw failed(e);
        }
    }

    private static long number(HttpRequest http, String name) {
        return http.query()
                .first(name)
                .filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::valueOf)
                .orElseThrow(() -> invalid("parameter " + name + " must be a number of bytes"));
    }

    /** The report of another master about its copies. Returns the files that this master lacks. */
    public HttpResponse report(HttpRequest http) {
        try {
            copies.reported(Json.parse(http.body()));
        } catch (JsonException e) {
            throw invalid("the report about bundles cannot be read: " + e.getMessage());
        }
        ObjectNode json = Json.object();
        copies.wanted()
                .keySet()
                .forEach(sha256 -> json.withArrayProperty("missing")
                        .addObject()
                        .put("sha256", sha256)
                        .put("received", store.received(sha256)));
        return json.isEmpty() ? HttpResponse.empty(204) : json(json);
    }

    /** Receives a part of a file from another master. Only files of imported bundles are accepted. */
    public HttpResponse receiveCopy(HttpRequest http, String sha256) {
        if (number(http, "size") > copies.wanted().getOrDefault(sha256, -1L)) {
            throw invalid("no imported bundle lacks a file of this size with SHA-256 [" + sha256 + "]");
        }
        try {
            store.requireSpace(http.body().length);
        } catch (ArtifactException e) {
            throw failed(e);
        }
        return receive(http, sha256);
    }

    /** The imported bundles, with the state of the copy on each master. */
    public HttpResponse list(List<Repository> repositories) {
        return json(new Bundles.Listing(repositories.stream()
                .flatMap(repository -> BundleUri.id(repository).map(id -> bundle(repository.name(), id)).stream())
                .toList()));
    }

    private Bundles.Bundle bundle(String name, String id) {
        Map<String, String> masters = new LinkedHashMap<>(copies.states(id));
        Optional<Manifest> manifest = store.manifest(id);
        if (manifest.filter(known -> store.missing(known).isEmpty()).isPresent()) {
            masters.put(copies.self(), BundleCopies.COMPLETE);
        }
        return new Bundles.Bundle(
                name,
                id,
                masters,
                manifest.map(known -> known.files().size()),
                manifest.map(Manifest::bytes),
                manifest.stream()
                        .flatMap(known -> known.runtimes().keySet().stream())
                        .toList(),
                manifest.stream()
                        .flatMap(known -> known.packages().stream())
                        .map(one -> new Bundles.Content(one.name(), one.version()))
                        .toList());
    }

    /** The Java runtimes in imported bundles, as {@code sha256sum} lists files. */
    public HttpResponse runtimes(List<Repository> repositories) {
        Map<String, String> byName = new TreeMap<>();
        repositories.forEach(repository -> BundleUri.id(repository)
                .flatMap(store::manifest)
                .ifPresent(manifest -> byName.putAll(manifest.runtimes())));
        StringBuilder lines = new StringBuilder();
        byName.forEach((name, sha256) -> lines.append(sha256 + "  " + name + "\n"));
        return new HttpResponse.Full(
                200, Headers.of("Content-Type", "text/plain"), lines.toString().getBytes(StandardCharsets.UTF_8));
    }

    private static HttpResponse json(Object body) {
        return HttpResponse.json(200, JsonCodec.PLAIN.bytes(body));
    }

    private static CosmosException invalid(String why) {
        return new CosmosException(CosmosError.of("not_valid", "The request is not valid: " + why));
    }

    private static CosmosException failed(ArtifactException e) {
        int status = switch (e.code()) {
            case DISK_FULL -> 507;
            case LOCAL_IO -> 500;
            default -> 400;
        };
        return new CosmosException(
                CosmosError.of("BundleError", String.valueOf(e.getMessage())).withStatus(status), e);
    }
}
