package io.slipway.testrunner;

import io.slipway.testing.Part;
import java.util.List;

/** Test classes of one module that run in one process, one after the other. */
record Job(List<Entry> entries) {
    /**
     * @param method the only method to run, or empty for all
     * @param withLong whether the long tests of the class run too
     */
    record Entry(TestClass test, String method, boolean withLong) {}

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

    boolean usesDefaultPorts() {
        return entries.stream().anyMatch(entry -> entry.test().has(TestClass.Trait.DEFAULT_PORTS));
    }

    int seconds() {
        return entries.stream()
                .mapToInt(entry -> entry.test().seconds()
                        + (entry.withLong() ? entry.test().longSeconds() : 0))
                .sum();
    }

    private TestClass first() {
        return entries.get(0).test();
    }
}
