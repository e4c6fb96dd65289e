package io.slipway.agent.container;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.mesosapi.LinuxInfo;
import io.slipway.mesosapi.TaskOptions;
import io.slipway.resources.Resources;
import org.junit.jupiter.api.Test;

class ContainerLimitsTest {
    private static ContainerLimits limits(Double cpus, Double mem) {
        return ContainerLimits.of(
                Resources.of(0.5, 64, 0), new TaskOptions(null, null, cpus, mem, false, LinuxInfo.NONE));
    }

    @Test
    void withoutLimitsOfItsOwnTheAgentDecides() {
        assertThat(limits(null, null).memoryBytes()).isEqualTo(64L << 20);
        assertThat(limits(null, null).cpuQuotaUs(false)).isEmpty();
        assertThat(limits(null, null).cpuQuotaUs(true)).hasValue(50_000);
    }

    @Test
    void itsOwnLimitsApplyWhateverTheAgentSays() {
        assertThat(limits(2.0, 256.0).memoryBytes()).isEqualTo(256L << 20);
        assertThat(limits(2.0, 256.0).cpuQuotaUs(false)).hasValue(200_000);
        assertThat(limits(2.0, 256.0).cpuMilli()).as("its share stays").isEqualTo(500);
        assertThat(limits(Double.POSITIVE_INFINITY, 1e30).memoryBytes()).isZero();
        assertThat(limits(Double.POSITIVE_INFINITY, null).cpuQuotaUs(true)).isEmpty();
    }
}
