package io.slipway.services.plan;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class BlockerTest {
    @Test
    void sumsUpWhatAgentsLack() {
        assertThat(Blocker.summary(List.of(
                        new Blocker("a", "mem", "1500", "2048"),
                        new Blocker("a", "cpus", "0.5", "1"),
                        new Blocker("b", "mem", "900.5", "2048"),
                        new Blocker("c", "mem", "0", "2048"),
                        new Blocker("c", "zone", "east", "west"),
                        new Blocker("c", "gpu", "", "1"))))
                .containsExactly(
                        "3 agents: mem 2048 wanted, best 1500",
                        "a: cpus 1 wanted, best 0.5",
                        "c: zone west wanted, found east",
                        "c: gpu 1 wanted, none offered");
        assertThat(Blocker.summary(List.of())).isEmpty();
    }
}
