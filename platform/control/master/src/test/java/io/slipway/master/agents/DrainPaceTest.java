package io.slipway.master.agents;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.master.agents.DrainPace.Candidate;
import io.slipway.master.agents.DrainPace.Ref;
import io.slipway.master.agents.DrainPace.Work;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class DrainPaceTest {
    private static final FrameworkId FRAMEWORK = new FrameworkId("f");

    private final Set<String> here = new LinkedHashSet<>();
    private final Map<String, Integer> elsewhere = new HashMap<>();
    private final Set<String> ending = new LinkedHashSet<>();
    private long second;
    private int starting;
    private DrainPace pace = new DrainPace(4, 0, Long.MAX_VALUE);

    @Test
    void waitsForReplacementsAndKillsTheReplacedTasks() {
        tasks("web", 2, 1);
        assertThat(after(50)).isEmpty();
        elsewhere.put("web", 2);
        assertThat(after(5)).as("its framework has time to kill it itself").isEmpty();
        assertThat(after(1)).containsExactly("web-0");
        assertThat(after(10))
                .as("three are wanted, and three others are healthy")
                .isEmpty();
        elsewhere.put("web", 3);
        assertThat(after(6)).containsExactly("web-1");
    }

    @Test
    void killsOneTaskPerWorkloadAtATimeWithoutReplacements() {
        tasks("web", 2, 3);
        assertThat(after(60)).containsExactly("web-0");
        here.remove("web-0");
        assertThat(after(3600)).as("the replacement is missing").isEmpty();
        elsewhere.put("web", 4);
        assertThat(after(1)).containsExactly("web-1");
    }

    @Test
    void waitsForAReplacementThatBecomesHealthySlowly() {
        tasks("web", 1, 1);
        assertThat(after(30)).isEmpty();
        starting = 1;
        assertThat(after(600)).isEmpty();
        starting = 0;
        elsewhere.put("web", 2);
        assertThat(after(6)).containsExactly("web-0");
    }

    @Test
    void killsTasksOfSeveralWorkloadsUpToTheLimit() {
        pace = new DrainPace(3, 0, Long.MAX_VALUE);
        IntStream.range(0, 5).forEach(i -> tasks("app" + i, 1, 1));
        assertThat(after(60)).hasSize(3);
        elsewhere.put("app0", 2);
        assertThat(after(1)).containsExactly("app3-0");
        assertThat(after(10)).isEmpty();
    }

    @Test
    void aWorkloadWithoutReplacementBlocksOthersForFiveMinutes() {
        pace = new DrainPace(1, 0, Long.MAX_VALUE);
        tasks("job", 1, 0);
        tasks("web", 1, 1);
        assertThat(after(60)).containsExactly("job-0");
        here.remove("job-0");
        assertThat(after(299)).isEmpty();
        assertThat(after(1)).containsExactly("web-0");
    }

    @Test
    void killsNothingWhileTasksAreMissingForAnotherReason() {
        tasks("web", 1, 3);
        assertThat(after(10)).isEmpty();
        elsewhere.put("web", 2);
        assertThat(after(299)).isEmpty();
        assertThat(after(2)).as("the lower number is now the wanted one").containsExactly("web-0");
    }

    @Test
    void killsAllTasksAtTheDeadline() {
        pace = new DrainPace(1, 0, Duration.ofSeconds(100).toNanos());
        tasks("web", 3, 0);
        tasks("db", 1, 0);
        assertThat(after(99)).containsExactly("web-0");
        assertThat(after(1)).containsExactly("web-1", "web-2", "db-0");
    }

    @Test
    void repeatsKillsWithoutEffect() {
        tasks("web", 1, 0);
        assertThat(after(60)).containsExactly("web-0");
        assertThat(after(29)).isEmpty();
        assertThat(after(1)).containsExactly("web-0");
    }

    private void tasks(String name, int number, int others) {
        IntStream.range(0, number).forEach(i -> here.add(name + "-" + i));
        elsewhere.put(name, others);
    }

    /** Advances the time, and returns the tasks that were killed in the meantime. */
    private List<String> after(int seconds) {
        Set<String> killed = new LinkedHashSet<>();
        for (int i = 0; i < seconds; i++) {
            second++;
            List<Candidate> candidates = here.stream()
                    .map(id -> new Candidate(new Ref(FRAMEWORK, new TaskId(id)), work(id)))
                    .toList();
            Map<Work, DrainPace.Count> counts = new HashMap<>();
            candidates.forEach(candidate -> {
                int healthy = healthy(candidate.work());
                counts.put(candidate.work(), new DrainPace.Count(healthy, healthy + starting));
            });
            pace.end(candidates, counts, Duration.ofSeconds(second).toNanos())
                    .forEach(ref -> killed.add(ref.task().value()));
            ending.addAll(killed);
        }
        return List.copyOf(killed);
    }

    private int healthy(Work work) {
        int present = (int) here.stream()
                .filter(id -> work(id).equals(work) && !ending.contains(id))
                .count();
        return present + elsewhere.getOrDefault(work.name(), 0);
    }

    private static Work work(String id) {
        return new Work(FRAMEWORK, id.substring(0, id.indexOf('-')));
    }
}
