package io.slipway.master.http;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.management.OperatingSystemMXBean;
import io.slipway.json.Json;
import java.lang.management.ManagementFactory;

/** {@code /system/stats.json}: load, processors and memory of this machine. */
final class MachineStats {
    private MachineStats() {}

    static ObjectNode now() {
        OperatingSystemMXBean machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
        return Json.object()
                .put("avg_load_1min", machine.getSystemLoadAverage())
                .put("cpus_total", machine.getAvailableProcessors())
                .put("mem_free_bytes", machine.getFreeMemorySize())
                .put("mem_total_bytes", machine.getTotalMemorySize());
    }
}
