package io.slipway.installer.rollout;

import io.slipway.client.Volumes;
import io.slipway.deploy.watch.DataGuard;
import io.slipway.installer.steps.HostVolume;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The volumes that the cluster loses with a node. Neither source is complete: the masters do not list those of other
 * frameworks or of the engine, and the host does not show a disk that is not mounted. Pure.
 *
 * @param host as named in {@code cluster.yaml}
 * @param recorded by the masters
 * @param found on the host
 */
record NodeVolumes(String host, List<Volumes.Volume> recorded, List<HostVolume> found) {
    /** The ways to a node without volumes. */
    static final String REMEDY = """
        Move the data away, then run the command again:
          of an app or pod:        slipway volume move APP
          of a replicated service: slipway node drain HOST, then slipway service SERVICE replace NODE
          that nobody needs:       slipway volume remove ID
          of another framework or of the engine: with its own tools
        To give the data up, use --delete-volumes.""";

    boolean exist() {
        return !recorded.isEmpty() || !found.isEmpty();
    }

    /** Whether the node has just shown one of them to the masters. */
    boolean areReachable() {
        return recorded.stream().anyMatch(volume -> !volume.folder().isEmpty());
    }

    /** A heading, and a line for each. */
    String text(Instant now) {
        Stream<String> others = found.stream()
                .filter(one -> recorded.stream()
                        .noneMatch(volume -> volume.folder().equals(one.name())
                                || volume.engine().equals(Optional.of(one.name()))))
                .map(HostVolume::text);
        return Stream.concat(recorded.stream().map(one -> text(one) + ", " + DataGuard.backup(one, now)), others)
                .collect(Collectors.joining("\n  ", host + " has volumes:\n  ", ""));
    }

    private static String text(Volumes.Volume volume) {
        return volume.app()
                + volume.instance().map(index -> ", instance " + index).orElse("") + ": " + volume.id() + " ("
                + volume.state() + (volume.note().isEmpty() ? "" : "; " + volume.note()) + ")";
    }
}
