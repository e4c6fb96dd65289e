package io.slipway.artifacts.maven;

import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.transfer.TransferMeter;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.maven.artifact.versioning.ComparableVersion;
import org.eclipse.aether.artifact.Artifact;
import org.eclipse.aether.repository.RemoteRepository;
import org.eclipse.aether.repository.WorkspaceReader;
import org.eclipse.aether.repository.WorkspaceRepository;
import org.eclipse.aether.spi.connector.filter.RemoteRepositoryFilter;
import org.jspecify.annotations.Nullable;

/**
 * The artefacts of our own group. They are only taken from the distribution's folder, so that nobody can inject others
 * by publishing them under our group.
 *
 * <p>Their version is a minimum: a distribution serves its own files for the coordinates of earlier releases, which
 * installed apps still name.
 */
final class BundledArtifacts implements RemoteRepositoryFilter {
    private final @Nullable Path folder;
    private final @Nullable LaterBuild later;
    private final WorkspaceRepository identity = new WorkspaceRepository("bundled");

    BundledArtifacts(@Nullable Path folder) {
        this.folder = folder;
        this.later = folder == null ? null : new LaterBuild(folder);
    }

    /** In a checkout, this waits for the build of a program that is used for the first time. */
    Optional<Path> find(Coordinate coordinate, TransferMeter meter, Cancellation cancellation) {
        if (folder == null || later == null || !coordinate.own()) {
            return Optional.empty();
        }
        boolean due = later.due(); // before the look, because somebody's build may end in between
        Optional<Path> found = find(folder, coordinate);
        if (found.isPresent() || !due) {
            return found;
        }
        later.await(coordinate, meter, cancellation);
        return find(folder, coordinate);
    }

    private static Optional<Path> find(Path folder, Coordinate coordinate) {
        Path artifact = folder.resolve(coordinate.group().replace('.', '/')).resolve(coordinate.artifact());
        if (!Files.isDirectory(artifact)) {
            return Optional.empty();
        }
        ComparableVersion minimum = new ComparableVersion(coordinate.version());
        try (Stream<Path> versions = Files.list(artifact)) {
            return versions.filter(Files::isDirectory)
                    .map(version -> new ComparableVersion(String.valueOf(version.getFileName())))
                    .filter(version -> version.compareTo(minimum) >= 0)
                    .sorted()
                    .map(version -> artifact.resolve(version.toString())
                            .resolve(coordinate.withVersion(version.toString()).fileName()))
                    .filter(Files::isRegularFile)
                    .findFirst();
        } catch (IOException e) {
            throw ArtifactException.local("list", artifact, e);
        }
    }

    /** These artefacts for the resolver, during one fetch. */
    WorkspaceReader reader(TransferMeter meter, Cancellation cancellation) {
        return new WorkspaceReader() {
            @Override
            public WorkspaceRepository getRepository() {
                return identity;
            }

            @Override
            public @Nullable File findArtifact(Artifact artifact) {
                return find(ResolverCoordinates.of(artifact), meter, cancellation)
                        .map(Path::toFile)
                        .orElse(null);
            }

            @Override
            public List<String> findVersions(Artifact artifact) {
                return List.of();
            }
        };
    }

    @Override
    public Result acceptArtifact(RemoteRepository repository, Artifact artifact) {
        return judge(artifact.getGroupId());
    }

    @Override
    public Result acceptMetadata(RemoteRepository repository, org.eclipse.aether.metadata.Metadata metadata) {
        return judge(metadata.getGroupId());
    }

    private Result judge(String group) {
        boolean own = group.equals(Coordinate.OWN_GROUP);
        String why = own ? Coordinate.OWN_GROUP + " comes only from the distribution (" + folder + ")" : "accepted";
        return new Verdict(!own, why);
    }

    private record Verdict(boolean accepted, String why) implements Result {
        @Override
        public boolean isAccepted() {
            return accepted;
        }

        @Override
        public String reasoning() {
            return why;
        }
    }
}
