package io.slipway.artifacts.bundle;

import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.LongConsumer;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.jspecify.annotations.Nullable;

/** Reads a bundle. Files are never held in memory as a whole. Close it. */
public final class BundleReader implements AutoCloseable {
    private final Path path;
    private final ZipFile zip;
    private final byte[] manifestBytes;
    private final Manifest manifest;

    private BundleReader(Path path, ZipFile zip, byte[] manifestBytes) {
        this.path = path;
        this.zip = zip;
        this.manifestBytes = manifestBytes;
        this.manifest = Manifest.parse(manifestBytes);
    }

    /** Opens a bundle and reads its manifest. @throws ArtifactException NOT_FOUND, BAD_ARCHIVE */
    public static BundleReader open(Path path) {
        if (!Files.isRegularFile(path)) {
            throw new ArtifactException(Code.NOT_FOUND, "there is no bundle " + path);
        }
        ZipFile zip;
        try {
            zip = new ZipFile(path.toFile());
        } catch (IOException e) {
            throw bad(path, "it is not a complete archive (" + e.getMessage() + ")", e);
        }
        try {
            return new BundleReader(path, zip, manifest(path, zip));
        } catch (ArtifactException e) {
            try {
                zip.close();
            } catch (IOException ignored) {
                e.addSuppressed(ignored);
            }
            throw e;
        }
    }

    private static byte[] manifest(Path path, ZipFile zip) {
        ZipEntry entry = zip.getEntry(BundleWriter.MANIFEST);
        if (entry == null) {
            throw bad(path, "it has no " + BundleWriter.MANIFEST, null);
        }
        try (InputStream in = zip.getInputStream(entry)) {
            byte[] bytes = in.readNBytes(Manifest.BYTES_MAX + 1);
            if (bytes.length > Manifest.BYTES_MAX) {
                throw bad(path, "its manifest is larger than " + (Manifest.BYTES_MAX >> 20) + " MiB", null);
            }
            return bytes;
        } catch (IOException e) {
            throw bad(path, "its manifest cannot be read (" + e.getMessage() + ")", e);
        }
    }

    private static ArtifactException bad(Path path, String why, @Nullable Throwable cause) {
        return new ArtifactException(
                Code.BAD_ARCHIVE,
                path + " is not a bundle, or was damaged: " + why + "; copy it again, or create it again with"
                        + " 'slipway bundle create'",
                cause);
    }

    /** The manifest. */
    public Manifest manifest() {
        return manifest;
    }

    /** The bytes of the manifest, as in the archive. */
    public byte[] manifestBytes() {
        return manifestBytes.clone();
    }

    /** The id: the SHA-256 of the manifest. */
    public String id() {
        return Sha256.of(manifestBytes);
    }

    /**
     * Reads everything and compares it with the manifest.
     *
     * @param progress gets the number of bytes after each file
     * @throws ArtifactException BAD_ARCHIVE at the first file that is missing or damaged
     */
    public void verify(LongConsumer progress) {
        long done = 0;
        for (Manifest.Item file : manifest.files()) {
            try (InputStream in = open(file)) {
                String actual = Sha256.of(in);
                if (!actual.equals(file.sha256())) {
                    throw bad(path, file.source() + " has SHA-256 " + actual + ", expected " + file.sha256(), null);
                }
            } catch (IOException e) {
                throw bad(path, file.source() + " cannot be read (" + e.getMessage() + ")", e);
            }
            done += file.size();
            progress.accept(done);
        }
    }

    /** The content of a file. The caller closes it. @throws ArtifactException BAD_ARCHIVE if it is missing */
    public InputStream open(Manifest.Item file) {
        ZipEntry entry = zip.getEntry(BundleWriter.FILES + file.sha256());
        if (entry == null || entry.getSize() != file.size()) {
            throw bad(path, file.source() + " is missing, or has another size than in the manifest", null);
        }
        try {
            return zip.getInputStream(entry);
        } catch (IOException e) {
            throw bad(path, file.source() + " cannot be read (" + e.getMessage() + ")", e);
        }
    }

    @Override
    public void close() {
        try {
            zip.close();
        } catch (IOException e) {
            throw ArtifactException.local("close", path, e);
        }
    }
}
