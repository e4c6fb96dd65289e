package io.slipway.universe.jenkins;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.universe.jenkins.http.FakePool;
import java.time.Duration;
import org.junit.jupiter.api.Test;

class PoolMetricsTest {
    @Test
    void exportsWaitingTimesAgentsAndUsageOfJobs() {
        SimulatedTime time = new SimulatedTime();
        time.advance(Duration.between(time.now(), FakePool.THEN).plusSeconds(90));
        Metrics metrics = new Metrics();
        PoolMetrics.register(metrics, new FakePool(), time);

        assertThat(metrics.scrape().lines())
                .contains(
                        "jenkins_agents{state=\"busy\",template=\"linux\"} 1.0",
                        "jenkins_agents{state=\"idle\",template=\"linux\"} 0.0",
                        "jenkins_queue{label=\"gpu\"} 1.0",
                        "jenkins_queue_seconds{label=\"gpu\"} 90.0",
                        "jenkins_wait_seconds{label=\"linux\",quantile=\"0.95\"} 1.9",
                        "jenkins_job_cpu_seconds{job=\"x\"} 340.54");
    }
}
