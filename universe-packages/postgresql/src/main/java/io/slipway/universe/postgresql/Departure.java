package io.slipway.universe.postgresql;

import io.slipway.universe.discovery.Instance;
import io.slipway.universe.discovery.shutdown.Decommissioner;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Takes a node out of a service that was scaled in. Its data is deleted once a node that stays is the primary. */
final class Departure implements Decommissioner {
    private final DataFolders folders;
    private final Membership membership;
    private final Patroni patroni;

    private volatile Optional<String> obstacle = Optional.empty();

    Departure(DataFolders folders, Membership membership, Patroni patroni) {
        this.folders = folders;
        this.membership = membership;
        this.patroni = patroni;
    }

    Optional<String> obstacle() {
        return obstacle;
    }

    @Override
    public Optional<String> decommission() {
        try {
            if (!membership.report().cluster().isEmpty()) {
                leave();
            }
            obstacle = Optional.empty();
        } catch (IOException | RuntimeException e) {
            patroni.release();
            obstacle = Optional.of(String.valueOf(e.getMessage()));
        }
        return obstacle;
    }

    private void leave() throws IOException {
        List<Instance> staying = membership.staying();
        Instance peer = staying.stream()
                .filter(Instance::ready)
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no node that stays is healthy"));
        List<String> names =
                staying.stream().map(one -> NodeSettings.nameOf(one.index())).toList();
        ClusterState state = ClusterState.of(membership.etcdOf(peer).all()).orElseThrow();
        String primary = state.requirePrimary().name();
        if (primary.equals(folders.node().name())) {
            boolean possible = state.successors().stream().limit(1).anyMatch(names::contains);
            throw new IllegalStateException(
                    possible
                            ? "it hands over to " + patroni.switchover(state)
                            : "it is the primary, and no node that stays is in sync");
        }
        membership.prune(state);
        patroni.hold();
        membership.leave(peer);
        if (names.contains(primary)) {
            folders.delete(any -> true);
            Identity.forget(folders.node());
        }
    }
}
