package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.PreviousRelease;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the examples of a release three times: with its command on its cluster, which is the reference, and with its
 * command and a later one on a later cluster.
 */
record BehaviourCheck(Path folder, PreviousRelease earlier, Path later) {
    /** @param cli {@code old} or {@code new}; {@code reference} for an example that fails in its own release */
    record Difference(String cli, String example, String fact) {
        @Override
        public String toString() {
            return cli + " | " + example + " | " + fact;
        }
    }

    List<Difference> differences(Predicate<String> chosen) throws Exception {
        ExampleRules rules = ExampleRules.read("rules.yaml", ExampleRules.class);
        List<String> documented = DocExamples.of(earlier);
        List<ExampleRules.Example> all = rules.plan(documented);
        report(documented, rules);
        assertThat(all).as("examples that can run").hasSizeGreaterThan(documented.size() / 4);
        List<ExampleRules.Example> plan =
                all.stream().filter(example -> chosen.test(example.text())).toList();
        Path old = earlier.unpacked();
        ExecutorService threads = Executors.newCachedThreadPool();
        try (ExampleCluster reference = new ExampleCluster(folder.resolve("ref"), old, rules);
                ExampleCluster forOld = new ExampleCluster(folder.resolve("old"), later, rules);
                ExampleCluster forNew = new ExampleCluster(folder.resolve("new"), later, rules)) {
            List<Future<Map<String, Facts>>> runs = threads.invokeAll(List.of(
                    () -> reference.run(old, plan), () -> forOld.run(old, plan), () -> forNew.run(later, plan)));
            Map<String, Facts> expected = runs.get(0).get();
            return Stream.of(
                            failing(plan, expected),
                            compare("old", expected, runs.get(1).get()),
                            compare("new", expected, runs.get(2).get()))
                    .flatMap(differences -> differences)
                    .filter(difference -> !rules.varies(difference.example, difference.fact))
                    .toList();
        } finally {
            threads.shutdownNow();
        }
    }

    private void report(List<String> documented, ExampleRules rules) {
        System.out.println("The docs of " + earlier.version() + " have " + documented.size() + " examples:");
        documented.stream()
                .map(example -> rules.reasonToLeaveOut(example)
                        .map("left out: "::concat)
                        .orElse("can run"))
                .collect(Collectors.groupingBy(reason -> reason, TreeMap::new, Collectors.counting()))
                .forEach((reason, count) -> System.out.printf("%5d %s%n", count, reason));
    }

    /** Three equal failures would prove nothing. */
    private static Stream<Difference> failing(List<ExampleRules.Example> plan, Map<String, Facts> reference) {
        return plan.stream()
                .filter(example -> reference.get(example.text()).outcome().exitCode()
                        != example.scene().exitCode())
                .map(example -> new Difference(
                        "reference",
                        example.text(),
                        "fails in its scene: "
                                + reference.get(example.text()).outcome().err()));
    }

    private static Stream<Difference> compare(String cli, Map<String, Facts> expected, Map<String, Facts> found) {
        return expected.keySet().stream()
                .flatMap(example -> expected.get(example).differences(found.get(example)).stream()
                        .map(fact -> new Difference(cli, example, fact)));
    }
}
