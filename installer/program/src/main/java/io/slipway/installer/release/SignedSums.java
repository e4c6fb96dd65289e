package io.slipway.installer.release;

import io.slipway.certificates.Minisign;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Checks an archive against the signed {@code SHA256SUMS} beside it, before anything else reads the archive. */
public final class SignedSums {
    private SignedSums() {}

    /**
     * The archive counts by its content, so it may have been renamed.
     *
     * @param key the publisher's public key of minisign
     * @throws ReleaseException unless the holder of the key has signed the checksum of this archive
     */
    public static void verify(Path archive, String key) {
        if (!Files.isReadable(archive)) {
            throw ReleaseArchive.missing(archive);
        }
        Path sums = archive.resolveSibling("SHA256SUMS");
        Path signature = archive.resolveSibling("SHA256SUMS.minisig");
        for (Path file : List.of(sums, signature)) {
            if (!Files.isReadable(file)) {
                throw refused(archive, "there is no " + file, "Download both files from where the archive is");
            }
        }
        byte[] content = read(sums);
        if (!Minisign.isSigned(content, new String(read(signature), StandardCharsets.UTF_8), key)) {
            throw refused(
                    archive,
                    sums + " was not signed with the key " + key + ", or was changed since",
                    "Compare the key with the publisher's, and download both files again");
        }
        String digest = ReleaseArchive.digest(archive);
        if (new String(content, StandardCharsets.UTF_8).lines().noneMatch(line -> line.startsWith(digest + " "))) {
            throw refused(
                    archive,
                    "its checksum " + digest + " is not in " + sums,
                    "Download the archive and both files of the same release again");
        }
    }

    private static ReleaseException refused(Path archive, String cause, String remedy) {
        return new ReleaseException(archive + " is refused, and no host was changed: " + cause + ". cluster.yaml has a"
                + " release-key, so an archive needs SHA256SUMS and SHA256SUMS.minisig beside it. " + remedy + ".");
    }

    private static byte[] read(Path file) {
        try {
            return Files.readAllBytes(file);
        } catch (IOException e) {
            throw new ReleaseException("cannot read " + file + ": " + e);
        }
    }
}
