package io.slipway.installer.release;

import io.slipway.installer.plan.BundledJava;
import io.slipway.installer.plan.ReleaseId;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Caches the identity of archives, because reading one takes seconds and every command needs it. An entry is valid as
 * long as the size and time of the file do not change. Hosts verify the digest in any case.
 */
public final class Archives {
    private static final String NOTE = ".known";
    private static final int WORDS = 6;

    private static final String NO_JAVA = "none";

    /** Earlier installers only saved whether there is a JRE: then the archive is read again. */
    private static final String JAVA = NO_JAVA + "|.*/.*";

    private final Path store;

    /** @param store folder for archives and cache entries */
    public Archives(Path store) {
        this.store = store;
    }

    /** An archive from {@code ./slipway dist}. @throws ReleaseException if it is not one */
    public ReleaseArchive of(Path file) {
        if (!Files.isReadable(file)) {
            return ReleaseArchive.of(file); // reports the error
        }
        try {
            Path note = store.resolve(file.getFileName() + NOTE);
            List<String> known = Files.isReadable(note) ? Files.readAllLines(note) : List.of();
            if (known.size() == WORDS
                    && String.join("\n", known.subList(0, 3)).equals(fileInfo(file))
                    && known.get(5).matches(JAVA)) {
                return new ReleaseArchive(file, new ReleaseId(known.get(3), known.get(4), java(known.get(5))));
            }
            return saveInfo(ReleaseArchive.of(file));
        } catch (IOException e) {
            throw new ReleaseException("cannot save information about " + file + " in " + store + ": " + e);
        }
    }

    private ReleaseArchive saveInfo(ReleaseArchive archive) throws IOException {
        ReleaseId id = archive.id();
        Path note = store.resolve(archive.file().getFileName() + NOTE);
        ReleaseArchive.makeStore(store);
        Files.writeString(
                note,
                String.join(
                                "\n",
                                fileInfo(archive.file()),
                                id.id(),
                                id.archive(),
                                id.java()
                                        .map(java -> java.os() + "/" + java.arch())
                                        .orElse(NO_JAVA))
                        + "\n",
                StandardCharsets.UTF_8);
        Files.setPosixFilePermissions(note, PosixFilePermissions.fromString("rw-------"));
        return archive;
    }

    private static String fileInfo(Path file) throws IOException {
        return String.join(
                "\n",
                file.toString(),
                String.valueOf(Files.size(file)),
                Files.getLastModifiedTime(file).toString());
    }

    /**
     * Copies an archive from {@code ./slipway dist} to the store, so that it is kept if the file is built again or
     * deleted. @throws ReleaseException if it is not one
     */
    public ReleaseArchive keep(Path file) {
        ReleaseArchive given = of(file);
        Path copy = store.resolve("slipway-" + given.id().id() + ".tar.gz");
        if (copy.equals(file)) {
            return given;
        }
        try {
            if (!Files.isReadable(copy) || !of(copy).id().equals(given.id())) {
                WholeFile.replace(copy, WholeFile.PRIVATE, out -> Files.copy(file, out));
            }
            return saveInfo(new ReleaseArchive(copy, given.id()));
        } catch (IOException e) {
            throw new ReleaseException("cannot copy the archive " + file + " to " + store + ": " + e);
        }
    }

    private static Optional<BundledJava> java(String noted) {
        int slash = noted.indexOf('/');
        return noted.equals(NO_JAVA)
                ? Optional.empty()
                : Optional.of(new BundledJava(noted.substring(0, slash), noted.substring(slash + 1)));
    }

    /** Deletes all other archives, cache entries and partial files. */
    public void keepOnly(Collection<Path> files) {
        Set<String> wanted = files.stream()
                .map(file -> String.valueOf(file.getFileName()))
                .flatMap(name -> Stream.of(name, name + NOTE))
                .collect(Collectors.toSet());
        if (!Files.isDirectory(store)) {
            return;
        }
        try (Stream<Path> present = Files.list(store)) {
            for (Path file : present.toList()) {
                if (!wanted.contains(String.valueOf(file.getFileName()))) {
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw new ReleaseException("cannot delete old archives in " + store + ": " + e);
        }
    }

    /** Packs the distribution in a folder; only once for the same content. */
    public ReleaseArchive pack(Path distribution) {
        return of(ReleaseArchive.packed(distribution, store));
    }
}
