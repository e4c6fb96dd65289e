package io.slipway.vips;

import io.slipway.vips.table.Usage;
import io.slipway.vips.table.VipTable;
import java.io.IOException;
import java.util.List;

/** What carries the connections of a node to backends. For one thread at a time. */
public interface DataPath extends AutoCloseable {
    /** Sends new connections to the backends of this table, and leaves open ones alone. Also repairs what was lost. */
    void apply(VipTable table) throws IOException;

    /** What does not work on this node, one sentence each. */
    List<String> problems();

    /** The connections to each backend. */
    List<Usage> usage() throws IOException;

    @Override
    void close();
}
