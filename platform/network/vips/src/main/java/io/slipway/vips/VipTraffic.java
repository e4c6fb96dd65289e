package io.slipway.vips;

import io.slipway.endpoints.Counts;
import io.slipway.endpoints.TaskTraffic;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Usage;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/** What a node reports about the tasks behind its virtual IPs. Pure. */
final class VipTraffic {
    /** The leader may ask about a stop before the table that says so has arrived, and one on standby has no weight. */
    private static final Set<Backend.State> MAY_STOP = Set.of(Backend.State.STOPPING, Backend.State.STANDBY);

    private VipTraffic() {}

    /** @param usage runs programs, so it is only called for tasks that may be about to stop */
    static Map<String, TaskTraffic> of(VipTable table, Set<String> tasks, Supplier<List<Usage>> usage) {
        Map<String, TaskTraffic> known = new HashMap<>();
        Map<List<String>, String> stopping = new HashMap<>();
        for (Vip vip : table.vips().values()) {
            vip.serving().stream()
                    .filter(backend -> tasks.contains(backend.task()))
                    .forEach(backend -> known.put(backend.task(), new TaskTraffic(backend.weight(), 0, Counts.NONE)));
            vip.backends().stream()
                    .filter(backend -> !vip.isUdp() && MAY_STOP.contains(backend.state()))
                    .filter(backend -> tasks.contains(backend.task()))
                    .forEach(backend -> stopping.put(List.of(vip.key(), backend.place()), backend.task()));
        }
        for (Usage one : stopping.isEmpty() ? List.<Usage>of() : usage.get()) {
            String task = stopping.get(List.of(one.vip(), one.backend()));
            if (task != null) {
                known.merge(task, new TaskTraffic(0, Math.max(0, one.open()), Counts.NONE), TaskTraffic::plus);
            }
        }
        return known;
    }
}
