package io.slipway.vips;

import io.slipway.runtime.health.Problem;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Usage;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Optional;

/** What carries the connections of a node to backends. For one thread at a time, except {@link #entrance}. */
public interface DataPath extends AutoCloseable {
    /** Sends new connections to the backends of this table, and leaves open ones alone. Also repairs what was lost. */
    void apply(VipTable table) throws IOException;

    /** Resets the open TCP connections to a backend that gets no new ones. */
    void disconnect(Vip vip, Backend backend);

    /** Where this process connects to reach a virtual IP; empty if it is gone. */
    default Optional<InetSocketAddress> entrance(Vip vip) {
        return Optional.of(new InetSocketAddress(vip.address(), vip.port()));
    }

    /** What does not work on this node, one sentence each. */
    List<String> problems();

    /** The programs that it needs for its present table, and that this node lacks. */
    default List<Problem> missingPrograms() {
        return List.of();
    }

    /** The connections to each backend. */
    List<Usage> usage() throws IOException;

    @Override
    void close();
}
