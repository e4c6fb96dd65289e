package io.slipway.testrunner;

import io.slipway.testing.Part;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Test classes of one module that run in one process, one after the other. */
record Job(List<Entry> entries) {
    private static final int HEAVY_SECONDS = 500;

    enum Scarce {
        /** Those of agents. */
        DEFAULT_PORTS,
        /** The processor time for several masters with a higher priority. */
        MASTERS,
        /** A data service under load fills a small machine. Beside another one, its masters lose their leader. */
        PROCESSORS
    }

    /**
     * @param method the only method to run, or empty for all
     * @param tiers those whose tests run
     */
    record Entry(TestClass test, String method, Set<Tier> tiers) {
        Entry {
            tiers = tiers.stream().filter(test.tiers()::contains).collect(Collectors.toUnmodifiableSet());
        }

        /** With the tests of all tiers. */
        static Entry whole(TestClass test, String method) {
            return new Entry(test, method, test.tiers());
        }

        /** As {@code --test} takes it. */
        String name() {
            return test.simpleName() + (method.isEmpty() ? "" : "#" + method);
        }
    }

    Job {
        entries = List.copyOf(entries);
    }

    String name() {
        return first().group();
    }

    String module() {
        return first().module();
    }

    Part part() {
        return first().part();
    }

    boolean runsPrograms() {
        return first().runsPrograms();
    }

    /** What no other job may have at the same time. */
    Set<Scarce> needs() {
        Set<Scarce> needs = EnumSet.noneOf(Scarce.class);
        if (entries.stream().anyMatch(entry -> entry.test().has(TestClass.Trait.DEFAULT_PORTS))) {
            needs.add(Scarce.DEFAULT_PORTS);
        }
        if (entries.stream().anyMatch(entry -> entry.test().has(TestClass.Trait.FAILOVER))) {
            needs.add(Scarce.MASTERS);
        }
        boolean alone = entries.stream().anyMatch(entry -> entry.test().has(TestClass.Trait.ALONE));
        if (hasLongTests() && (alone || (part() == Part.SERVICES && seconds() >= HEAVY_SECONDS))) {
            needs.add(Scarce.PROCESSORS);
        }
        return needs;
    }

    boolean hasWholeClasses() {
        return entries.stream().allMatch(entry -> entry.method().isEmpty());
    }

    boolean hasLongTests() {
        return entries.stream().anyMatch(entry -> entry.tiers().contains(Tier.LONG));
    }

    int seconds() {
        return entries.stream()
                .mapToInt(entry -> entry.test().seconds(entry.tiers()))
                .sum();
    }

    private TestClass first() {
        return entries.get(0).test();
    }
}
