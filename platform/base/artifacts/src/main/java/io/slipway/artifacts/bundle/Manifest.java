package io.slipway.artifacts.bundle;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import io.slipway.artifacts.image.ImageArchive;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The list of everything in a bundle. A bundle is identified by the SHA-256 of its manifest.
 *
 * @param format always {@link #FORMAT}
 * @param version of the format
 * @param packages the packages in it
 * @param repository the SHA-256 of the file with their definitions and lock files, in the form of a repository
 * @param files all files, that one too; each content once
 */
public record Manifest(String format, int version, List<Packaged> packages, String repository, List<Item> files) {
    /** The value of {@link #format}. */
    public static final String FORMAT = "slipway-bundle";

    /** The largest manifest: 16 MiB, the limit of a request, and enough for 50,000 files. */
    public static final int BYTES_MAX = 16 << 20;

    /** The source of a Java runtime is this and the name of its archive. */
    public static final String JAVA = "java:";

    private static final int VERSION = 1;
    private static final JsonMapper JSON = JsonMapper.builder()
            .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
            .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
            .build();

    /** A package. */
    public record Packaged(String name, String version) {}

    /**
     * A file.
     *
     * @param size in bytes
     * @param source its URL, Maven coordinates or {@link ImageArchive#source}; for the file with the definitions
     *     {@code repository}
     */
    public record Item(String sha256, long size, String source) {}

    /** Copies and validates. @throws ArtifactException BAD_ARCHIVE */
    public Manifest {
        if (!FORMAT.equals(format) || version < 1) {
            throw bad("its format is '" + format + "', expected '" + FORMAT + "'");
        }
        if (version > VERSION) {
            throw bad("it has version " + version + " of the format, and this Slipway reads up to " + VERSION
                    + "; use a newer one");
        }
        if (packages == null || repository == null || files == null) {
            throw bad("packages, repository or files is missing");
        }
        packages = List.copyOf(packages);
        files = List.copyOf(files);
        Set<String> known = new HashSet<>();
        for (Item file : files) {
            if (file.sha256 == null || !Sha256.isOne(file.sha256) || file.size < 0 || file.source == null) {
                throw bad("the entry " + file + " is not valid");
            }
            if (!known.add(file.sha256)) {
                throw bad("it lists " + file.sha256 + " twice");
            }
        }
        if (!known.contains(repository)) {
            throw bad("the file with the packages is missing in it");
        }
    }

    /** A manifest of the current version. */
    public static Manifest of(List<Packaged> packages, String repository, List<Item> files) {
        return new Manifest(FORMAT, VERSION, packages, repository, files);
    }

    private static ArtifactException bad(String why) {
        return new ArtifactException(Code.BAD_ARCHIVE, "the manifest of the bundle is not valid: " + why);
    }

    /** @throws ArtifactException BAD_ARCHIVE */
    public static Manifest parse(byte[] json) {
        try {
            Manifest manifest = JSON.readValue(json, Manifest.class);
            if (manifest == null) {
                throw bad("it is empty");
            }
            return manifest;
        } catch (JsonProcessingException e) {
            if (e.getCause() instanceof ArtifactException known) {
                throw known;
            }
            throw new ArtifactException(
                    Code.BAD_ARCHIVE, "the manifest of the bundle is not valid: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new ArtifactException(Code.BAD_ARCHIVE, "the manifest of the bundle cannot be read: " + e, e);
        }
    }

    /** The JSON text; the same for equal manifests. */
    public byte[] toBytes() {
        try {
            return JSON.writerWithDefaultPrettyPrinter().writeValueAsBytes(this);
        } catch (JsonProcessingException e) {
            throw new IllegalStateException("cannot write a manifest", e);
        }
    }

    /** The size of all files in bytes. */
    public long bytes() {
        return files.stream().mapToLong(Item::size).sum();
    }

    /** The SHA-256 of the files that were downloaded from a URL, and of images, by their source. */
    public Map<String, String> addresses() {
        Map<String, String> addresses = new LinkedHashMap<>();
        files.stream()
                .filter(file -> file.source.startsWith("http:")
                        || file.source.startsWith("https:")
                        || ImageArchive.isSource(file.source))
                .forEach(file -> addresses.put(file.source, file.sha256));
        return addresses;
    }

    /** The SHA-256 of the Java runtimes, by the names of their archives. */
    public Map<String, String> runtimes() {
        Map<String, String> runtimes = new LinkedHashMap<>();
        files.stream()
                .filter(file -> file.source.startsWith(JAVA))
                .forEach(file -> runtimes.put(file.source.substring(JAVA.length()), file.sha256));
        return runtimes;
    }
}
