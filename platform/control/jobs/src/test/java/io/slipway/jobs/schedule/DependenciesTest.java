package io.slipway.jobs.schedule;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

class DependenciesTest {
    private static final Map<String, List<String>> KNOWN =
            Map.of("load", List.of(), "clean", List.of("load"), "report", List.of("clean", "load"));

    @Test
    void acceptsJobsThatExist() {
        assertThat(Dependencies.problem("mail", List.of("report", "load"), KNOWN))
                .isEmpty();
        assertThat(Dependencies.problem("report", List.of("load"), KNOWN)).isEmpty();
    }

    @Test
    void refusesUnknownJobsAndCycles() {
        assertThat(Dependencies.problem("mail", List.of("reprot"), KNOWN))
                .contains("there is no job 'reprot'; create it first");
        assertThat(Dependencies.problem("load", List.of("load"), KNOWN)).contains("the job cannot depend on itself");
        assertThat(Dependencies.problem("load", List.of("report"), KNOWN))
                .contains("the dependencies form a cycle: load -> report -> load; remove one of them");
        Map<String, List<String>> chain = Map.of("a", List.of(), "b", List.of("a"), "c", List.of("b"));
        assertThat(Dependencies.problem("a", List.of("c"), chain))
                .contains("the dependencies form a cycle: a -> c -> b -> a; remove one of them");
    }

    @Test
    void areMetWhenAllParentsHaveSucceeded() {
        assertThat(Dependencies.areMet(List.of("load", "clean"), Set.of("load")))
                .isFalse();
        assertThat(Dependencies.areMet(List.of("load", "clean"), Set.of("load", "clean", "other")))
                .isTrue();
        assertThat(Dependencies.areMet(List.of(), Set.of())).isFalse();
    }
}
