package io.slipway.vips;

import io.slipway.runtime.collections.PersistentMap;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** Tables with one virtual IP at 127.0.0.1. */
public final class TestTables {
    private TestTables() {}

    /** With ready backends at these ports of loopback. */
    public static VipTable of(String protocol, int port, int... backends) {
        Vip vip = new Vip(
                "",
                "127.0.0.1",
                protocol,
                port,
                "/web",
                IntStream.of(backends)
                        .mapToObj(one -> new Backend("t" + one, "127.0.0.1", one, Backend.State.READY))
                        .toList());
        return new VipTable(PersistentMap.copyOf(Map.of(vip.key(), vip)), List.of());
    }
}
