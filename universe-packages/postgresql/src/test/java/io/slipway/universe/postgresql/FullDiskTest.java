package io.slipway.universe.postgresql;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FullDiskTest {
    private static final long SECOND = 1_000_000_000L;

    @Test
    void aServerThatCrashesOnAFullDiskIsUnhealthyAlsoBetweenItsCrashes() {
        FullDisk disk = new FullDisk();
        assertThat(disk.check(1 << 30, false, 0)).isEmpty();
        assertThat(disk.check(9 << 20, true, SECOND)).isEmpty();
        assertThat(disk.check(9 << 20, false, 2 * SECOND).orElseThrow()).contains("no space is left", "9 MiB free");
        assertThat(disk.check(9 << 20, true, 30 * SECOND)).isPresent();
        assertThat(disk.check(9 << 20, true, 70 * SECOND)).isEmpty();
        assertThat(disk.check(0, false, 71 * SECOND)).isPresent();
        assertThat(disk.check(1 << 30, true, 72 * SECOND)).isEmpty();
    }
}
