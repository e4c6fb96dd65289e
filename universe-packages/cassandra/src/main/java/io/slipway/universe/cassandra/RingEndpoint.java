package io.slipway.universe.cassandra;

import io.slipway.runtime.loop.Daemons;
import io.slipway.universe.cassandra.cluster.NodeReport;
import io.slipway.universe.cassandra.cluster.RepairMark;
import io.slipway.universe.discovery.AppState;
import java.io.File;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * The endpoint {@code /ring} of a serving node, at its port for health checks. {@code GET} returns a {@link RingView}.
 * {@code POST} makes the node look for {@link LostMembers} and remove them. The node decides itself which these are,
 * because the port is open to everybody.
 */
final class RingEndpoint implements UnaryOperator<String> {
    private final CassandraMBeans cassandra;
    private final File data;
    private final Supplier<Optional<AppState>> app;
    private final AtomicBoolean removing = new AtomicBoolean();

    /**
     * @param data the folder of this node's data
     * @param app this node's app, as the front door reports it
     */
    RingEndpoint(CassandraMBeans cassandra, File data, Supplier<Optional<AppState>> app) {
        this.cassandra = cassandra;
        this.data = data;
        this.app = app;
    }

    /**
     * Handles a request.
     *
     * @param found a member that the sender considers lost; empty for {@code GET}
     */
    @Override
    public String apply(String found) {
        RingView view = cassandra.ring();
        if (view.unreachable().contains(found) && removing.compareAndSet(false, true)) {
            Daemons.start("remove-member", this::removeLost);
        }
        return view.json()
                .with(NodeReport.FIELD, NodeReport.of(cassandra.storage(), data).json())
                .toString();
    }

    /** Returns when the other nodes have copied the lost replicas, which can take long. */
    private void removeLost() {
        try {
            RingView view = cassandra.ring();
            for (String member : app.get()
                    .map(state ->
                            LostMembers.of(state, view.unreachable(), Membership::endpoint, JoinStatus::isJoining))
                    .orElseThrow(() -> new IllegalStateException("the cluster has no such app"))) {
                System.err.println("removing the member at " + member + ", whose data is lost");
                RepairMark.in(data.toPath()).set(true);
                cassandra.remove(member);
            }
        } catch (RuntimeException e) {
            System.err.println("cannot remove lost members: " + e.getMessage());
        } finally {
            removing.set(false);
        }
    }
}
