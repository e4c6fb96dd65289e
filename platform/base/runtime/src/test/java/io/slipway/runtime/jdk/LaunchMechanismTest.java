package io.slipway.runtime.jdk;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class LaunchMechanismTest {
    @Test
    void onlyLinuxGetsAnotherOneAndNeverTheHelperOfAnInstalledJdk() {
        for (int major = 17; major <= 25; major++) {
            assertThat(LaunchMechanism.of("Mac OS X", major, false)).isEmpty();
            assertThat(LaunchMechanism.of("Linux", major, false)).contains(major < 24 ? "VFORK" : "FORK");
        }
        assertThat(LaunchMechanism.of("Linux", 25, true)).isEmpty();
    }
}
