package io.slipway.packages.http;

import io.slipway.artifacts.cache.StoredFile;
import io.slipway.cosmosapi.CosmosError;
import io.slipway.cosmosapi.CosmosException;
import io.slipway.http.Headers;
import io.slipway.http.HttpResponse;
import io.slipway.packages.bundle.BundleStore;
import io.slipway.packages.repository.Repositories;
import io.slipway.runtime.web.WebClient;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpRequest;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;

/**
 * Downloads images and command-line tools of packages for clients that can only reach the cluster. Only serves URLs
 * that a package contains, and files up to {@link #MAX_BYTES}. Thread-safe.
 */
final class ResourceProxy {
    /** Command-line tools of the Universe have less than 20 MiB. */
    static final int MAX_BYTES = 64 * 1024 * 1024;

    private static final Pattern NOT_OF_URIS = Pattern.compile("[^!#-;=?-\\[\\]_a-z~]");

    private final Repositories repositories;
    private final BundleStore bundles;
    private final CorePlugin core;
    private final Executor worker;
    private final WebClient client;

    ResourceProxy(Repositories repositories, BundleStore bundles, CorePlugin core, Executor worker, Duration timeout) {
        this.bundles = bundles;
        this.core = core;
        this.repositories = repositories;
        this.worker = worker;
        this.client = new WebClient(timeout);
    }

    CompletableFuture<HttpResponse> get(String url) {
        return repositories.catalog().thenCompose(catalog -> {
            // Clients send the URL as in the package, possibly with a %2B, or decoded once more.
            Optional<String> named = catalog.entries().stream()
                    .flatMap(entry -> entry.stored().resourceUrls().stream())
                    .filter(known -> known.equals(url) || decoded(known).equals(url))
                    .findFirst()
                    .or(() -> Optional.of(url).filter(core::hasUrl));
            if (named.isEmpty() || !(url.startsWith("http://") || url.startsWith("https://"))) {
                throw new CosmosException(CosmosError.of(
                                "Forbidden", "URL [" + url + "] is not one that a package names; only those are served")
                        .withStatus(403)
                        .with("url", url));
            }
            return Optional.ofNullable(catalog.addresses().get(named.get()))
                    .flatMap(bundles::find)
                    .map(file -> CompletableFuture.completedFuture(ofBundle(named.get(), file)))
                    .orElseGet(() -> fetch(named.get()));
        });
    }

    private static HttpResponse ofBundle(String url, StoredFile file) {
        if (file.size() > MAX_BYTES) {
            throw new CosmosException(failed(url, "it has " + file.size() + " bytes, expected 1 to " + MAX_BYTES));
        }
        return new HttpResponse.File(200, headers(url, "application/octet-stream"), file.path());
    }

    private static Headers headers(String url, String type) {
        return Headers.of(
                "Content-Type", type, "Content-Disposition", "attachment; filename=\"" + fileName(url) + "\"");
    }

    private static String decoded(String url) {
        try {
            return url.contains("%") ? URLDecoder.decode(url.replace("+", "%2B"), StandardCharsets.UTF_8) : url;
        } catch (IllegalArgumentException e) {
            return url;
        }
    }

    /** URLs in packages can contain characters that browsers escape by themselves, such as spaces and bars. */
    static URI address(String url) {
        return URI.create(NOT_OF_URIS
                .matcher(url)
                .replaceAll(sign ->
                        URLEncoder.encode(sign.group(), StandardCharsets.UTF_8).replace("+", "%20")));
    }

    private CompletableFuture<HttpResponse> fetch(String url) {
        HttpRequest request;
        try {
            request = HttpRequest.newBuilder(address(url)).build();
        } catch (IllegalArgumentException e) {
            throw new CosmosException(failed(url, "it is not a URL: " + e.getMessage()), e);
        }
        return client.sendAsync(request)
                .handleAsync(
                        (response, failure) -> {
                            if (failure != null) {
                                throw new CosmosException(failed(url, String.valueOf(failure.getMessage())), failure);
                            }
                            return forwarded(url, response);
                        },
                        worker);
    }

    private static HttpResponse forwarded(String url, java.net.http.HttpResponse<InputStream> response) {
        try (InputStream in = response.body()) {
            if (response.statusCode() != 200) {
                throw new CosmosException(failed(url, "status " + response.statusCode()));
            }
            long length = response.headers().firstValueAsLong("Content-Length").orElse(-1);
            if (length <= 0 || length > MAX_BYTES) {
                throw new CosmosException(
                        failed(url, "its Content-Length is " + length + ", expected 1 to " + MAX_BYTES));
            }
            byte[] body = in.readNBytes((int) length);
            if (body.length < length) {
                throw new CosmosException(failed(url, "it ended after " + body.length + " of " + length + " bytes"));
            }
            Headers headers =
                    headers(url, response.headers().firstValue("Content-Type").orElse("application/octet-stream"));
            return new HttpResponse.Full(200, headers, body);
        } catch (IOException e) {
            throw new CompletionException(new CosmosException(failed(url, e.toString()), e));
        }
    }

    private static String fileName(String url) {
        String path = String.valueOf(address(url).getPath());
        return path.substring(path.lastIndexOf('/') + 1).replaceAll("[^A-Za-z0-9._-]", "_");
    }

    private static CosmosError failed(String url, String why) {
        return CosmosError.of("GenericHttpError", "Could not get [" + url + "]: " + why)
                .withStatus(502)
                .with("uri", url);
    }
}
