package io.slipway.testrunner;

import io.slipway.testrunner.TestClass.Trait;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * The tests that a command line asks for.
 *
 * @param parts labels of parts, and {@code journeys}
 * @param names classes ({@code Name} or {@code Name#method}) or folders of modules; if there are any, only they run
 * @param filter what a class of these parts has to satisfy too
 * @param tiers those that run in every class
 * @param longTests the classes whose long tests run, or the one method of such a class
 */
record Selection(
        Set<String> parts,
        List<String> names,
        Predicate<TestClass> filter,
        Set<Tier> tiers,
        List<Job.Entry> longTests) {
    /**
     * Returns the jobs, the longest first.
     *
     * @throws IllegalArgumentException if a name matches no test
     */
    List<Job> jobs(List<TestClass> classes) {
        for (String name : names) {
            if (classes.stream().noneMatch(test -> isNamed(test, name))) {
                throw new IllegalArgumentException("--test '" + name + "': expected the name of a test class, such as"
                        + " AllocatorTest, or the folder of a module with unit tests, such as platform/agent");
            }
        }
        Map<String, List<Job.Entry>> groups = new LinkedHashMap<>();
        for (TestClass test : classes) {
            for (Job.Entry entry : names.isEmpty() ? byPart(test).stream().toList() : byName(test)) {
                groups.computeIfAbsent(test.module() + " " + test.group(), group -> new ArrayList<>())
                        .add(entry);
            }
        }
        return groups.values().stream()
                .map(Job::new)
                .sorted(Comparator.comparingInt(Job::seconds).reversed())
                .toList();
    }

    private Optional<Job.Entry> byPart(TestClass test) {
        boolean inPart = parts.contains(test.part().label()) || (parts.contains("journeys") && test.has(Trait.JOURNEY));
        if (!inPart || !filter.test(test)) {
            return Optional.empty();
        }
        Optional<Job.Entry> turn = turnOf(test);
        Set<Tier> wanted = EnumSet.copyOf(tiers);
        turn.ifPresent(entry -> wanted.add(Tier.LONG));
        return Optional.of(new Job.Entry(test, turn.map(Job.Entry::method).orElse(""), wanted))
                .filter(entry -> !entry.tiers().isEmpty());
    }

    private Optional<Job.Entry> turnOf(TestClass test) {
        return longTests.stream().filter(entry -> entry.test().equals(test)).findFirst();
    }

    private List<Job.Entry> byName(TestClass test) {
        return names.stream()
                .filter(name -> isNamed(test, name))
                .map(name -> name.contains("#") ? name.substring(name.indexOf('#') + 1) : "")
                .map(method ->
                        !method.isEmpty() || test.isOnlyLong() || turnOf(test).isPresent()
                                ? Job.Entry.whole(test, method)
                                : new Job.Entry(test, method, EnumSet.of(Tier.QUICK, Tier.CI)))
                .toList();
    }

    private static boolean isNamed(TestClass test, String name) {
        String withoutMethod = name.replaceFirst("#.*|/$", "");
        return List.of(test.simpleName(), test.name(), test.group()).contains(withoutMethod);
    }
}
