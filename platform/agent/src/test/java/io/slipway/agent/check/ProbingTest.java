package io.slipway.agent.check;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.agent.container.Freezer;
import io.slipway.mesosapi.HealthCheck;
import io.slipway.runtime.testing.SimulatedTime;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class ProbingTest {
    @Test
    void aCommandThatIsNeverStartedDoesNotCount() {
        SimulatedTime time = new SimulatedTime();
        List<Prober.Answer> answers = new ArrayList<>();
        Probing.Plan plan =
                new Probing.Plan(new HealthCheck.Command("true"), Duration.ofSeconds(1), Duration.ofSeconds(5));
        new Probing(plan, (probe, timeout) -> new CompletableFuture<>(), time.newLoop("agent"), answers::add)
                .start(Duration.ZERO);

        time.advance(Duration.ofMinutes(5));

        assertThat(answers).isNotEmpty().allMatch(answer -> answer.kind() == Prober.Answer.Kind.NONE);
    }

    @Test
    void aProbeThatAPauseHasTouchedDoesNotCount() throws IOException {
        SimulatedTime time = new SimulatedTime();
        Freezer freezer = new Freezer(Freezer.Mechanism.NONE);
        Prober silent = (probe, timeout) -> new CompletableFuture<>();
        List<Prober.Answer> answers = new ArrayList<>();
        Probing.Plan plan = new Probing.Plan(new HealthCheck.Tcp(1), Duration.ofSeconds(1), Duration.ofSeconds(5));
        new Probing(plan, silent.pausedBy(freezer), time.newLoop("agent"), answers::add).start(Duration.ZERO);
        time.advance(Duration.ofSeconds(1));
        freezer.freeze();
        time.advance(Duration.ofMinutes(1));
        freezer.thaw();
        time.advance(Duration.ofSeconds(4));
        assertThat(answers).isEmpty();

        time.advance(Duration.ofSeconds(4));
        assertThat(answers).hasSize(1);
    }
}
