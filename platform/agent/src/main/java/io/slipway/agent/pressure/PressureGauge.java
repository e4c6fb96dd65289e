package io.slipway.agent.pressure;

import io.slipway.mesosapi.agent.FromAgent.Pressure;
import io.slipway.mesosapi.agent.FromAgent.Pressure.Kind;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/**
 * Detects resource pressure. A pressure starts below a limit and ends above 1.5 times the limit, so that it does not
 * flap. Each limit is a share of the total, up to a maximum, because 5 % of a large disk is still plenty:
 *
 * <ul>
 *   <li>disk: 5 %, at most 2 GiB. Old sandboxes are deleted below twice the limit
 *   <li>inodes: 5 %, at most 10,000. Old sandboxes are deleted in the same way
 *   <li>memory: 5 %, at most 128 MiB
 *   <li>process ids: 10 %, at most 1,000
 * </ul>
 *
 * <p>Owned by the agent's loop.
 */
public final class PressureGauge {
    private static final long MIB = 1 << 20;
    private static final long DISK_MOST = 2048 * MIB;
    private static final long MEMORY_MOST = 128 * MIB;
    private static final long PIDS_MOST = 1000;
    private static final long INODES_MOST = 10_000;

    private final Set<Kind> present = EnumSet.noneOf(Kind.class);

    /** The present pressures. A failed probe is left out if a scarce resource explains it. */
    public List<Pressure> judge(Reading reading, StartProbes.Result probed) {
        List<Pressure> pressures = new ArrayList<>(judge(reading));
        Inodes inodes = probed.inodes();
        long least = limit(inodes.total(), 20, INODES_MOST);
        if (isShort(Kind.INODES, inodes.left(), least)) {
            pressures.add(pressure(Kind.INODES, "inodes", inodes.left() + "", inodes.total() + "", least + ""));
        }
        probed.faults().stream().filter(fault -> !isExplained(fault.kind())).forEach(pressures::add);
        return pressures;
    }

    private boolean isExplained(Kind fault) {
        return switch (fault) {
            case WRITES -> present.contains(Kind.DISK) || present.contains(Kind.INODES);
            case PROCESSES -> present.contains(Kind.PIDS) || present.contains(Kind.MEMORY);
            default -> false;
        };
    }

    /** How many old files must be deleted; 0 when there are enough inodes. */
    public static long inodesMissing(Inodes inodes) {
        return Math.max(0, 2 * limit(inodes.total(), 20, INODES_MOST) - inodes.left());
    }

    List<Pressure> judge(Reading reading) {
        List<Pressure> pressures = new ArrayList<>();
        long disk = limit(reading.diskTotal(), 20, DISK_MOST);
        if (isShort(Kind.DISK, reading.diskLeft(), disk)) {
            pressures.add(pressure(Kind.DISK, "disk", mebi(reading.diskLeft()), mebi(reading.diskTotal()), mebi(disk)));
        }
        long memory = limit(reading.memoryTotal(), 20, MEMORY_MOST);
        if (isShort(Kind.MEMORY, reading.memoryLeft(), memory)) {
            pressures.add(pressure(
                    Kind.MEMORY, "memory", mebi(reading.memoryLeft()), mebi(reading.memoryTotal()), mebi(memory)));
        }
        long pids = limit(reading.pidsTotal(), 10, PIDS_MOST);
        if (isShort(Kind.PIDS, reading.pidsLeft(), pids)) {
            pressures.add(
                    pressure(Kind.PIDS, "process ids", reading.pidsLeft() + "", reading.pidsTotal() + "", pids + ""));
        }
        return pressures;
    }

    /** How many bytes of old sandboxes and cached files must be deleted; 0 when there is enough disk space. */
    public static long diskMissing(Reading reading) {
        long wanted = 2 * limit(reading.diskTotal(), 20, DISK_MOST);
        return Math.max(0, wanted - reading.diskLeft());
    }

    private boolean isShort(Kind kind, long left, long limit) {
        boolean is = left < (present.contains(kind) ? limit * 3 / 2 : limit);
        if (is) {
            present.add(kind);
        } else {
            present.remove(kind);
        }
        return is;
    }

    private static long limit(long total, int part, long most) {
        return Math.min(total / part, most);
    }

    private static Pressure pressure(Kind kind, String what, String left, String total, String limit) {
        return new Pressure(kind, what + ": " + left + " left of " + total + ", expected at least " + limit);
    }

    private static String mebi(long bytes) {
        return bytes / MIB + " MiB";
    }
}
