package io.slipway.testrunner;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Divides the classes with long tests into shares, of which each run of CI takes one. */
final class LongShares {
    /** The time for a share. A class that takes longer is a share by itself. */
    static final int SECONDS = 420;

    /** A class that takes longer does not fit into a run of CI. Only {@code --long} runs it. */
    static final int MAX_SECONDS = 1500;

    private LongShares() {}

    static List<List<TestClass>> of(List<TestClass> classes) {
        List<TestClass> longestFirst = classes.stream()
                .filter(test -> test.longSeconds() > 0 && test.longSeconds() <= MAX_SECONDS)
                .sorted(Comparator.comparingInt(TestClass::longSeconds)
                        .reversed()
                        .thenComparing(TestClass::name))
                .toList();
        List<List<TestClass>> shares = new ArrayList<>();
        for (TestClass test : longestFirst) {
            shares.stream()
                    .filter(share -> seconds(share) + test.longSeconds() <= SECONDS)
                    .findFirst()
                    .ifPresentOrElse(share -> share.add(test), () -> shares.add(new ArrayList<>(List.of(test))));
        }
        return shares;
    }

    private static int seconds(List<TestClass> share) {
        return share.stream().mapToInt(TestClass::longSeconds).sum();
    }
}
