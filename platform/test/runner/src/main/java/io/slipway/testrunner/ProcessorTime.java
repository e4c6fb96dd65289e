package io.slipway.testrunner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

/** Reads how much processor time this process has used. */
final class ProcessorTime {
    private static final long MILLIS_PER_TICK = 10;
    /** The place of {@code utime} after the program's name. {@code stime}, {@code cutime} and {@code cstime} follow. */
    private static final int FIRST_FIELD = 11;

    private ProcessorTime() {}

    /** On Linux, this includes the children that have ended. Tasks that outlive their parent are not included. */
    static Duration used() {
        try {
            String status = Files.readString(Path.of("/proc/self/stat"));
            String[] fields = status.substring(status.lastIndexOf(')') + 2).split(" ");
            return Duration.ofMillis(MILLIS_PER_TICK
                    * Arrays.stream(fields, FIRST_FIELD, FIRST_FIELD + 4)
                            .mapToLong(Long::parseLong)
                            .sum());
        } catch (IOException notLinux) {
            return ProcessHandle.current().info().totalCpuDuration().orElse(Duration.ZERO);
        }
    }
}
