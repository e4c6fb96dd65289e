package io.slipway.artifacts.image;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.artifacts.cache.ArtifactCache;
import io.slipway.artifacts.cache.StoredFile;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.transfer.TransferMeter;
import io.slipway.artifacts.web.Downloads;
import io.slipway.artifacts.web.Validator;
import io.slipway.runtime.files.Sha256;
import java.io.BufferedOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Downloads an image from its registry into the cache, as one {@link ImageArchive}. Needs no engine. Used once. */
public final class ImageDownload {
    private final Order order;
    private final Repository repository;
    private final ArtifactCache cache;
    private final Downloads downloads;
    private final TransferMeter meter;
    private final Cancellation cancellation;

    /**
     * An image to download.
     *
     * @param platform of the machines that will run it, such as {@code linux/amd64} or {@code linux/arm/v7}
     * @param login null for none
     */
    public record Order(
            ImageName image, String platform, @Nullable RegistryLogin login) {}

    public ImageDownload(
            Order order, ArtifactCache cache, Downloads downloads, TransferMeter meter, Cancellation cancellation) {
        this.order = order;
        this.repository = new Repository(order.image(), order.login(), downloads, cancellation);
        this.cache = cache;
        this.downloads = downloads;
        this.meter = meter;
        this.cancellation = cancellation;
    }

    /** Blocks. Layers that the cache has are not downloaded again. */
    public StoredFile run() {
        meter.doing(order.image().toString());
        JsonNode manifest = repository.manifest(order.image().version());
        if (manifest.has("manifests")) {
            manifest = repository.manifest("sha256:" + sha256(forPlatform(manifest.path("manifests"))));
        }
        if (!manifest.path("layers").isArray()) {
            throw repository.failure(
                    Code.REFUSED, "its manifest has the old schema 1; build the image again and push it");
        }
        meter.expectFiles(1 + manifest.path("layers").size());
        StoredFile config = blob(manifest.path("config"));
        checkPlatform(config);
        List<StoredFile> layers = new ArrayList<>();
        manifest.path("layers").forEach(layer -> layers.add(blob(layer)));
        String key = "archive of " + order.image() + " for " + order.platform();
        return cache.holding(key, cancellation, () -> {
            Path partial = cache.partial(key);
            try (OutputStream out = new BufferedOutputStream(Files.newOutputStream(partial), 1 << 16)) {
                ImageArchive.write(order.image(), config, layers, out);
            } catch (IOException e) {
                throw ArtifactException.local("write", partial, e);
            }
            return cache.adopt(partial, null, key);
        });
    }

    private JsonNode forPlatform(JsonNode manifests) {
        List<String> others = new ArrayList<>();
        for (JsonNode manifest : manifests) {
            String platform = platform(manifest.path("platform"));
            if (fits(platform)) {
                return manifest;
            }
            if (!platform.startsWith("unknown")) { // an attestation
                others.add(platform);
            }
        }
        throw otherPlatform(String.join(", ", others));
    }

    private void checkPlatform(StoredFile config) {
        try {
            String platform = platform(Repository.JSON.readTree(config.path().toFile()));
            if (!fits(platform) && !order.platform().startsWith(platform + "/")) {
                throw otherPlatform(platform);
            }
        } catch (IOException e) {
            throw ArtifactException.local("read the configuration of " + order.image() + " in", config.path(), e);
        }
    }

    private boolean fits(String platform) {
        return (platform + "/").startsWith(order.platform() + "/");
    }

    private static String platform(JsonNode json) {
        String variant = json.path("variant").asText("");
        return json.path("os").asText() + "/" + json.path("architecture").asText()
                + (variant.isEmpty() ? "" : "/" + variant);
    }

    private ArtifactException otherPlatform(String present) {
        return repository.failure(Code.NOT_FOUND, "it is for " + present + ", not for " + order.platform());
    }

    private StoredFile blob(JsonNode descriptor) {
        String sha256 = sha256(descriptor);
        String key = "blob " + sha256;
        StoredFile file = cache.holding(key, cancellation, () -> {
            Optional<StoredFile> known = cache.find(sha256);
            if (known.isPresent()) {
                return known.get();
            }
            Downloads.Request request = new Downloads.Request(
                    repository.uri("blobs/sha256:" + sha256),
                    cache.partial(key),
                    Validator.NONE,
                    true,
                    null,
                    repository.authorization());
            Downloads.Outcome unused = downloads.get(request, meter, cancellation);
            return cache.adopt(cache.partial(key), sha256, "a layer of " + order.image());
        });
        meter.fileDone();
        return file;
    }

    private String sha256(JsonNode descriptor) {
        String digest = descriptor.path("digest").asText();
        String sha256 = digest.replaceFirst("^sha256:", "");
        if (!Sha256.isOne(sha256)) {
            throw repository.failure(Code.REFUSED, "its manifest has the digest '" + digest + "', expected a SHA-256");
        }
        return sha256;
    }
}
