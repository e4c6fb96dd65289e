package io.slipway.universe.kafka.disk;

import io.slipway.universe.discovery.TaskSettings;
import java.nio.file.Path;
import java.util.Map;

/**
 * When a volume counts as nearly full, in percent. {@value #OFF} switches a limit off.
 *
 * @param cordonPercent from here on the broker gets no new replicas ({@code KAFKA_DISK_CORDON_PERCENT})
 * @param fullPercent from here on producers are slowed down ({@code KAFKA_DISK_FULL_PERCENT})
 * @param volumeMb the size of the volume ({@code KAFKA_DISK_MB}); 0 for that of the file system
 */
public record DiskLimits(int cordonPercent, int fullPercent, int volumeMb) {
    static final int OFF = 100;

    private static final int LOWEST = 10;

    /** Reads the limits from the environment. @throws ConfigException if one is invalid */
    public static DiskLimits of(Map<String, String> environment) {
        TaskSettings task = new TaskSettings(environment);
        int cordon = task.number("KAFKA_DISK_CORDON_PERCENT", 85, LOWEST, OFF);
        int full = task.number("KAFKA_DISK_FULL_PERCENT", 95, LOWEST, OFF);
        int volume = task.number("KAFKA_DISK_MB", 0, 0, 999_999_999);
        task.throwIfAny();
        // A broker is spared new replicas at the latest when producers are stopped.
        return new DiskLimits(cordon == OFF ? OFF : Math.min(cordon, full), full, volume);
    }

    /** Whether the disk of this folder is so far from all limits that it can hold what the broker does not need. */
    public boolean hasSpareRoom(Path folder) {
        long size = volumeMb > 0 ? (long) volumeMb << 20 : folder.toFile().getTotalSpace();
        int limit = Math.min(cordonPercent, fullPercent) - DiskLevel.DISTANCE;
        return folder.toFile().getUsableSpace() > size / OFF * (OFF - limit);
    }
}
