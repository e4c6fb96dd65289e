package io.slipway.packages.repository;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.PackageDefinition;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * A package as kept in memory: the fields for lists and searches, and the complete definition in compressed form. This
 * needs a tenth of the memory for the Universe. Immutable.
 */
public final class StoredPackage {
    private static final ObjectMapper MAPPER = PackageJson.mapper();

    private final String name;
    private final String version;
    private final long releaseVersion;
    private final String description;
    private final List<String> tags;
    private final JsonNode selected;
    private final boolean framework;
    private final List<String> upgradesFrom;
    private final JsonNode images;
    private final List<String> resourceUrls;
    private final byte[] compressed;

    private StoredPackage(PackageDefinition definition) {
        this.name = definition.name();
        this.version = definition.version();
        this.releaseVersion = definition.releaseVersion();
        this.description = definition.description();
        this.tags = definition.tags();
        this.selected = definition.json().path("selected").deepCopy();
        this.framework = definition.framework();
        this.upgradesFrom = definition.upgradesFrom();
        this.images = definition.json().path("resource").path("images").deepCopy();
        this.resourceUrls = List.copyOf(definition.resourceUrls());
        this.compressed = compress(definition.json());
    }

    public static StoredPackage of(PackageDefinition definition) {
        return new StoredPackage(definition);
    }

    public String name() {
        return name;
    }

    /** The version, which can be any string. */
    public String version() {
        return version;
    }

    /** The number that orders the versions of a package within a repository. */
    public long releaseVersion() {
        return releaseVersion;
    }

    public String description() {
        return description;
    }

    public List<String> tags() {
        return tags;
    }

    /** Whether the package is promoted; missing if it does not say. */
    public JsonNode selected() {
        return selected;
    }

    /** Whether the package is a Mesos framework. */
    public boolean framework() {
        return framework;
    }

    /** The versions that can be updated to this one; {@code *} for any. */
    public List<String> upgradesFrom() {
        return upgradesFrom;
    }

    /** The images in the package's resources; missing if there are none. */
    public JsonNode images() {
        return images.deepCopy();
    }

    /** All URLs in the package's resources. */
    public List<String> resourceUrls() {
        return resourceUrls;
    }

    /** The size of the compressed definition in bytes. */
    int size() {
        return compressed.length;
    }

    /** The complete definition. Decompresses it on each call, so do not use this for lists. */
    public PackageDefinition definition() {
        try (InputStream plain = new GZIPInputStream(new ByteArrayInputStream(compressed))) {
            return new PackageDefinition((ObjectNode) MAPPER.readTree(plain));
        } catch (IOException e) {
            throw new UncheckedIOException("package " + name + " " + version + " cannot be unpacked", e);
        }
    }

    private static byte[] compress(ObjectNode json) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (OutputStream out = new Fast(bytes)) {
            MAPPER.writeValue(out, json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return bytes.toByteArray();
    }

    /** Uses the fastest compression, because a repository can have thousands of packages. */
    private static final class Fast extends GZIPOutputStream {
        Fast(OutputStream out) throws IOException {
            super(out);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }
}
