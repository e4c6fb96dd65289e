package io.slipway.artifacts.bundle;

import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.Map;
import java.util.zip.Deflater;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/**
 * Writes bundles: ZIP archives without compression, with {@code manifest.json} first and then {@code files/<sha256>}.
 * Equal contents result in equal bytes.
 */
public final class BundleWriter {
    static final String MANIFEST = "manifest.json";
    static final String FILES = "files/";

    private static final LocalDateTime FIXED_TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

    private BundleWriter() {}

    /**
     * Writes a bundle to {@code target}, which is only replaced when the bundle is complete.
     *
     * @param sources where each file of the manifest is, by its SHA-256
     * @throws ArtifactException DISK_FULL if there is not enough space (nothing is written), LOCAL_IO
     */
    public static void write(Manifest manifest, Map<String, Path> sources, Path target) {
        try {
            long free = Files.getFileStore(target.toAbsolutePath().getParent()).getUsableSpace();
            if (free < manifest.bytes()) {
                throw new ArtifactException(
                        Code.DISK_FULL,
                        "the bundle needs " + manifest.bytes() + " bytes, and the disk of " + target + " has space for "
                                + free + "; free some space there, or write it to another disk");
            }
            WholeFile.write(target, out -> {
                ZipOutputStream zip = new ZipOutputStream(out);
                zip.setLevel(Deflater.NO_COMPRESSION); // jars and archives are compressed already
                zip.putNextEntry(entry(MANIFEST));
                zip.write(manifest.toBytes());
                for (Manifest.Item file : manifest.files()) {
                    Path source = sources.get(file.sha256());
                    if (source == null) {
                        throw new IllegalArgumentException("no source for " + file);
                    }
                    zip.putNextEntry(entry(FILES + file.sha256()));
                    Files.copy(source, zip);
                }
                zip.finish();
            });
        } catch (IOException e) {
            throw ArtifactException.local("write the bundle", target, e);
        }
    }

    private static ZipEntry entry(String name) {
        ZipEntry entry = new ZipEntry(name);
        entry.setTimeLocal(FIXED_TIME);
        return entry;
    }
}
