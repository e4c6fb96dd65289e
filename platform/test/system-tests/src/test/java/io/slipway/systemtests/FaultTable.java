package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CopyOnWriteArrayList;

/** The effects of faults, printed as a table. */
final class FaultTable {
    /** Sum over all tables of this process. */
    private static final List<String> LOSSES = new CopyOnWriteArrayList<>();

    private final List<String> rows = new ArrayList<>();

    /** Adds a fault. */
    void row(String fault, String seen, double secondsToRecover, long tasksLost, long writesLost) {
        String row = String.format(
                Locale.ROOT, "%-44s %-58s %9.1f %11d %12d", fault, seen, secondsToRecover, tasksLost, writesLost);
        rows.add(row);
        if (tasksLost + writesLost > 0) {
            LOSSES.add(row);
        }
    }

    void print() {
        System.out.printf(
                "%n%-44s %-58s %9s %11s %12s%n", "fault", "what users saw", "seconds", "tasks lost", "writes lost");
        rows.forEach(System.out::println);
    }

    /** Fails if any attempt lost something, even if a repeated test passed. */
    static void assertNothingWasEverLost() {
        assertThat(LOSSES).as("rows with losses, of all attempts").isEmpty();
    }
}
