package io.slipway.packages.repository;

import io.slipway.artifacts.archive.Archives;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.cosmosapi.MediaType;
import io.slipway.cosmosapi.MediaTypes;
import io.slipway.cosmosapi.Repository;
import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.web.WebClient;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongConsumer;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;

/**
 * Reads repositories over HTTP. Parses a response package by package while it arrives, so that a large one does not
 * need much memory. Thread-safe.
 */
final class RemoteRepository {
    /** More than three times the size of the Universe. */
    static final long MAX_BYTES = 256L * 1024 * 1024;

    private static final int NOT_MODIFIED = 304;
    private static final Set<MediaType> ACCEPTED =
            MediaTypes.REPOSITORY.stream().map(MediaType::parse).collect(Collectors.toUnmodifiableSet());

    private final WebClient client;
    private final String userAgent;
    private final Executor executor;

    /**
     * The response of a repository.
     *
     * @param content empty if nothing has changed
     * @param tag the ETag; empty if the repository sends none
     * @param changed whether the content differs from that with the tag in the request
     */
    record Answer(PackageJson.Content content, String tag, boolean changed) {}

    /**
     * @param timeout the time limit for the start of a response, and for each pause in it
     * @param executor reads the responses; each blocks a thread
     */
    RemoteRepository(Duration timeout, String userAgent, Executor executor) {
        this.userAgent = userAgent;
        this.executor = executor;
        this.client = new WebClient(timeout);
    }

    /**
     * Fails with a {@link CosmosException}.
     *
     * @param tag the ETag of the cached content; empty for none
     * @param sizes as in {@link PackageJson#repository}; gets 0 when the first data arrives
     */
    CompletableFuture<Answer> fetch(Repository repository, String tag, LongConsumer sizes) {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(repository.uri()))
                .header(
                        "Accept",
                        archiveName(repository).isPresent() ? "*/*" : String.join(", ", MediaTypes.REPOSITORY))
                .header("Accept-Encoding", "gzip")
                .header("User-Agent", userAgent);
        if (!tag.isEmpty()) {
            request.header("If-None-Match", tag);
        }
        return client.sendAsync(request.build())
                .handleAsync(
                        (response, failure) -> {
                            if (failure != null) {
                                throw new CosmosException(unreachable(repository, failure), failure);
                            }
                            return read(repository, response, sizes);
                        },
                        executor);
    }

    private Answer read(Repository repository, HttpResponse<InputStream> response, LongConsumer sizes) {
        try (InputStream body = response.body()) {
            if (response.statusCode() == NOT_MODIFIED) {
                return new Answer(new PackageJson.Content(List.of(), Map.of()), "", false);
            }
            check(repository, response);
            String tag = response.headers().firstValue("ETag").orElse("");
            try (InputStream begun = begun(body, sizes);
                    InputStream plain = new LimitedStream(unpacked(response, begun), MAX_BYTES)) {
                return new Answer(
                        archiveName(repository).isPresent()
                                ? archive(repository, plain, sizes)
                                : PackageJson.repository(plain, sizes),
                        tag,
                        true);
            }
        } catch (PackageJson.NotJson e) {
            throw unusable(repository, "JsonParsingError", e);
        } catch (IllegalArgumentException e) {
            throw unusable(repository, "JsonDecodingError", e);
        } catch (IOException e) {
            throw new CosmosException(unreachable(repository, e), e);
        }
    }

    private static Optional<String> archiveName(Repository repository) {
        return Optional.of(URI.create(repository.uri()).getPath().replaceFirst(".*/", ""))
                .filter(Archives::isArchive);
    }

    private static PackageJson.Content archive(Repository repository, InputStream body, LongConsumer sizes)
            throws IOException {
        Path folder = Files.createTempDirectory("slipway-repository");
        try {
            Path file = folder.resolve(archiveName(repository).orElseThrow());
            Files.copy(body, file);
            return new LocalRepository(file).read(sizes);
        } finally {
            FileTree.delete(folder);
        }
    }

    /** Waits for the first data, and reports it. */
    private static InputStream begun(InputStream body, LongConsumer sizes) throws IOException {
        PushbackInputStream begun = new PushbackInputStream(body);
        int first = begun.read();
        if (first >= 0) {
            begun.unread(first);
            sizes.accept(0);
        }
        return begun;
    }

    private static void check(Repository repository, HttpResponse<?> response) {
        if (response.statusCode() != 200) {
            throw new CosmosException(CosmosError.of(
                            "UniverseClientHttpError",
                            "Repository [" + repository.name() + "] at [" + repository.uri() + "] answered with status "
                                    + response.statusCode() + ", expected 200")
                    .withStatus(500)
                    .with("repository", repository.uri()));
        }
        String type = response.headers().firstValue("Content-Type").orElse("");
        if (archiveName(repository).isEmpty() && !ACCEPTED.contains(MediaType.parse(type))) {
            throw new CosmosException(CosmosError.of(
                            "UnsupportedContentType",
                            "Repository [" + repository.name() + "] at [" + repository.uri() + "] answered with content"
                                    + " type [" + type + "], expected one of " + MediaTypes.REPOSITORY
                                    + ", or the address of an archive such as main.zip")
                    .with("actual", type));
        }
    }

    private static InputStream unpacked(HttpResponse<?> response, InputStream body) throws IOException {
        String encoding = response.headers().firstValue("Content-Encoding").orElse("identity");
        return encoding.equalsIgnoreCase("gzip") ? new GZIPInputStream(body) : body;
    }

    private static CosmosException unusable(Repository repository, String type, Exception cause) {
        CosmosError error = CosmosError.of(
                type,
                "Repository [" + repository.name() + "] at [" + repository.uri() + "] cannot be read: "
                        + cause.getMessage());
        return new CosmosException(error, cause);
    }

    private static CosmosError unreachable(Repository repository, Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return CosmosError.of(
                        "RepositoryUriConnection",
                        "Could not access data at URI for repository [" + repository.name() + "] [" + repository.uri()
                                + "]: " + RepositoryAddress.reason(URI.create(repository.uri()), cause))
                .with("repository", repository.uri());
    }
}
