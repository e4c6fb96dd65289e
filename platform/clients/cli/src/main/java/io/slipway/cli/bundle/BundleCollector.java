package io.slipway.cli.bundle;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.slipway.artifacts.FetchListener;
import io.slipway.artifacts.Fetcher;
import io.slipway.artifacts.FetcherConfig;
import io.slipway.artifacts.bundle.Manifest;
import io.slipway.artifacts.cache.StoredFile;
import io.slipway.artifacts.image.ImageArchive;
import io.slipway.artifacts.image.ImageName;
import io.slipway.artifacts.maven.LockFile;
import io.slipway.artifacts.maven.MavenUri;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.packages.DownloadFolders;
import io.slipway.cli.terminal.Progress;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.packages.repository.Catalog;
import io.slipway.packages.repository.LocalCatalog;
import io.slipway.packages.source.AppFiles;
import io.slipway.packages.source.RepositoryFile;
import io.slipway.runtime.files.Sha256;
import io.slipway.runtime.id.Ids;
import java.io.IOException;
import java.io.OutputStream;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Downloads everything that packages need, into the cache. Used once. */
final class BundleCollector {
    private final Context context;
    private final Path cache;
    private final BundleImages images;
    private final BundleRuntimes runtimes;
    private final Map<String, Manifest.Item> files = new TreeMap<>();
    private final Map<String, Path> sources = new LinkedHashMap<>();
    private final Map<String, byte[]> locks = new LinkedHashMap<>();

    /** @param cache folder for downloads */
    BundleCollector(Context context, Path cache, BundleImages images, BundleRuntimes runtimes) {
        this.context = context;
        this.cache = cache;
        this.images = images;
        this.runtimes = runtimes;
    }

    /** What one package needs, checked before anything is downloaded. */
    private record Wanted(PackageDefinition definition, AppFiles needs) {
        String title() {
            return definition.name() + " " + definition.version();
        }
    }

    /**
     * Collects packages.
     *
     * @param names with an optional version: {@code kafka:4.3.1}
     * @throws CommandException if a package does not exist or cannot be in a bundle, or a download fails
     */
    BundleContents collect(List<Path> repositories, List<String> names) {
        try {
            Catalog catalog = LocalCatalog.read(repositories);
            List<Wanted> wanted = names.stream()
                    .distinct()
                    .map(name -> wanted(catalog, name.strip()))
                    .toList();
            FetcherConfig config = FetcherConfig.of(cache, DownloadFolders.artefacts());
            List<BundleContents.Part> parts = new ArrayList<>();
            try (Fetcher fetcher = Fetcher.open(config, context.clock(), Ids.secure())) {
                for (Wanted one : wanted) {
                    parts.add(download(fetcher, catalog, one));
                }
                String repository = describe(
                        fetcher, wanted.stream().map(Wanted::definition).toList());
                List<Manifest.Packaged> packages = wanted.stream()
                        .map(one -> new Manifest.Packaged(one.definition.name(), one.definition.version()))
                        .toList();
                Manifest manifest = Manifest.of(packages, repository, List.copyOf(files.values()));
                return new BundleContents(manifest, sources, parts);
            }
        } catch (IOException | ArtifactException e) {
            throw new CommandException("cannot create the bundle: " + e.getMessage()
                    + ".\nRun the command again to continue; files that were downloaded are kept in " + cache + ".");
        }
    }

    private static Wanted wanted(Catalog catalog, String text) {
        int colon = text.indexOf(':');
        String name = colon < 0 ? text : text.substring(0, colon);
        PackageDefinition definition;
        AppFiles needs;
        try {
            definition = catalog.get(name, colon < 0 ? null : text.substring(colon + 1))
                    .definition();
            needs = AppFiles.of(definition, JsonNodeFactory.instance.objectNode());
        } catch (CosmosException e) {
            throw new CommandException(e.error().message() + ". Packages: "
                    + String.join(
                            ", ",
                            catalog.search("").stream()
                                    .map(versions -> versions.get(0).stored().name())
                                    .toList())
                    + ". Others are found with --repository.");
        }
        for (String image : needs.images()) {
            try {
                ImageName _ = ImageName.parse(image);
            } catch (IllegalArgumentException e) {
                throw new CommandException("package '" + name + "': " + e.getMessage() + ".");
            }
        }
        for (String uri : needs.uris().keySet()) {
            if (MavenUri.isOne(uri) && MavenUri.parse(uri).lock() == null) {
                throw new CommandException("the Maven files of package '" + name + "' are not locked (" + uri
                        + "). Run 'slipway package lock' for its source first.");
            }
        }
        return new Wanted(definition, needs);
    }

    private BundleContents.Part download(Fetcher fetcher, Catalog catalog, Wanted wanted) {
        Map<String, Long> sizes = new LinkedHashMap<>();
        try (Progress progress = context.terminal().progress()) {
            progress.show("collecting the files of " + wanted.title());
            FetchListener listener = state -> {
                if (context.terminal().live()) {
                    progress.show(wanted.title() + ": " + state.filesDone() + " of " + state.filesTotal() + " files, "
                            + Sizes.of(state.bytesDone()) + " of " + Sizes.of(state.bytesTotal()) + " "
                            + state.current());
                }
            };
            wanted.needs.uris().forEach((uri, sha256) -> {
                if (MavenUri.isOne(uri)) {
                    maven(fetcher, catalog, MavenUri.parse(uri), listener)
                            .forEach(file -> sizes.put(file.sha256(), file.size()));
                } else if (uri.startsWith("http:") || uri.startsWith("https:")) {
                    StoredFile file = fetcher.store(
                            URI.create(uri), sha256.isEmpty() ? null : sha256, listener, new Cancellation());
                    add(file, uri);
                    sizes.put(file.sha256(), file.size());
                }
            });
            for (String versions : wanted.needs.java()) {
                java(fetcher, versions, listener, progress).ifPresent(file -> sizes.put(file.sha256(), file.size()));
            }
            for (String image : wanted.needs.images()) {
                ImageName name = ImageName.parse(image);
                StoredFile archive = fetcher.store(images.order(name, context), listener, new Cancellation());
                add(archive, ImageArchive.source(name));
                sizes.put(archive.sha256(), archive.size());
            }
        }
        long bytes = sizes.values().stream().mapToLong(Long::longValue).sum();
        return new BundleContents.Part(wanted.definition.name(), wanted.definition.version(), sizes.size(), bytes);
    }

    private Optional<StoredFile> java(Fetcher fetcher, String versions, FetchListener listener, Progress progress) {
        try {
            return runtimes.find(fetcher, versions).map(archive -> {
                StoredFile file = fetcher.store(archive, listener, new Cancellation());
                add(file, Manifest.JAVA + archive.name());
                return file;
            });
        } catch (ArtifactException | IllegalArgumentException e) {
            String problem = "cannot add Java " + versions + " to the bundle: " + e.getMessage()
                    + ". Name a mirror with --java-source, or install it on the agents and use --java-source none.";
            if (runtimes.required()) {
                throw new CommandException(problem);
            }
            progress.done("slipway: warning: " + problem);
            return Optional.empty();
        }
    }

    private List<StoredFile> maven(Fetcher fetcher, Catalog catalog, MavenUri uri, FetchListener listener) {
        String sha256 = String.valueOf(uri.lock());
        byte[] text = catalog.locks().get(sha256);
        if (text == null) {
            throw new CommandException("the repositories do not have the lock file of " + uri
                    + ". Run 'slipway package lock' for the source of the package.");
        }
        locks.put(sha256, text);
        LockFile lock = LockFile.parse(new String(text, StandardCharsets.UTF_8));
        List<LockFile.Entry> foreign =
                lock.entries().stream().filter(entry -> entry.sha256() != null).toList();
        List<StoredFile> stored = fetcher.store(lock, listener, new Cancellation());
        for (int i = 0; i < stored.size(); i++) {
            add(stored.get(i), foreign.get(i).coordinate().toString());
        }
        return stored;
    }

    /** A URL wins over other names of the same file, because agents look for it. */
    private void add(StoredFile file, String source) {
        sources.put(file.sha256(), file.path());
        Manifest.Item item = new Manifest.Item(file.sha256(), file.size(), source);
        files.merge(file.sha256(), item, (known, other) -> other.source().startsWith("http") ? other : known);
    }

    /** Writes the definitions and lock files into the cache, and returns the SHA-256 of that file. */
    private String describe(Fetcher fetcher, List<PackageDefinition> definitions) throws IOException {
        Path partial =
                fetcher.cache().partial("repository of a bundle " + Ids.secure().uuid());
        try (OutputStream out = Files.newOutputStream(partial)) {
            RepositoryFile.writeJson(definitions, locks, out);
        }
        StoredFile file = fetcher.cache().adopt(partial, Sha256.of(partial), "the definitions of the packages");
        add(file, "repository");
        return file.sha256();
    }
}
