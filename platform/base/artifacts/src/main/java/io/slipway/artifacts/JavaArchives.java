package io.slipway.artifacts;

import io.slipway.artifacts.archive.ArchiveLimits;
import io.slipway.artifacts.cache.ArtifactCache;
import io.slipway.artifacts.cache.StoredFile;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.TransferMeter;
import io.slipway.artifacts.web.Downloads;
import io.slipway.artifacts.web.Validator;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.jdk.JavaBuild;
import io.slipway.runtime.jdk.JavaSource;
import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds archives of Java, and brings them into the cache. Builds are in the order of preference. Used by one job. */
record JavaArchives(ArtifactCache cache, Downloads downloads, Ids ids, Job job) {
    private static final Logger LOG = LoggerFactory.getLogger(JavaArchives.class);

    /** @throws ArtifactException NOT_FOUND, REFUSED, UNREACHABLE, LOCAL_IO */
    JavaArchive find(List<JavaBuild> builds, JavaSource source) {
        for (JavaBuild build : builds) {
            String index = read(source.index(build), null);
            Optional<JavaArchive> found = source.kind() == JavaSource.Kind.FOLDER
                    ? JavaArchive.inChecksums(build, index, source.base())
                    : JavaArchive.inAssets(build, index, source);
            if (found.isPresent()) {
                return found.get();
            }
        }
        throw new ArtifactException(
                Code.NOT_FOUND,
                source + " lists no archive of "
                        + builds.stream().map(JavaBuild::toString).collect(Collectors.joining(" or ")));
    }

    /** An archive in the bundles that the cluster has imported. */
    Optional<JavaArchive> bundled(List<JavaBuild> builds, FetchRequest cluster) {
        URI locks = cluster.locks();
        if (locks == null) {
            return Optional.empty();
        }
        try {
            String index = read(locks.resolve("../runtimes"), cluster.token());
            return builds.stream()
                    .flatMap(build -> JavaArchive.inChecksums(build, index, locks.resolve("../files/")).stream())
                    .findFirst();
        } catch (ArtifactException e) {
            job.cancellation().check();
            LOG.info("the masters list no Java runtimes; trying the source: {}", e.getMessage());
            return Optional.empty();
        }
    }

    /** @throws ArtifactException CHECKSUM_MISMATCH, and the failures of a download */
    StoredFile store(JavaArchive archive) {
        job.meter().expectFiles(1);
        job.meter().doing("Java " + archive.build().major());
        StoredFile file = isLocal(archive.uri())
                ? copy(archive)
                : new SingleFile(cache, downloads, ArchiveLimits.DEFAULT, ids, job)
                        .stored(archive.uri(), archive.sha256());
        job.meter().fileDone();
        return file;
    }

    private StoredFile copy(JavaArchive archive) {
        Path source = Path.of(archive.uri());
        try {
            return cache.adopt(
                    Files.copy(source, cache.partial("java " + ids.uuid())), archive.sha256(), source.toString());
        } catch (IOException e) {
            throw ArtifactException.local("copy", source, e);
        }
    }

    private String read(URI index, @Nullable String token) {
        Path file = isLocal(index) ? Path.of(index) : cache.partial("java " + ids.uuid());
        try {
            if (isLocal(index)) {
                return Files.readString(file, StandardCharsets.ISO_8859_1);
            }
            try {
                downloads.get(
                        new Downloads.Request(index, file, Validator.NONE, false, token),
                        new TransferMeter(),
                        job.cancellation());
                return Files.readString(file, StandardCharsets.ISO_8859_1);
            } finally {
                Files.deleteIfExists(file);
            }
        } catch (IOException e) {
            throw ArtifactException.local("read", file, e);
        }
    }

    private static boolean isLocal(URI uri) {
        return "file".equals(uri.getScheme());
    }
}
