package io.slipway.testrunner;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Divides the long tests into shares, of which {@code --long-share} runs one. */
final class LongShares {
    /** The time for a share. A class that takes longer is a share by itself, or one per method if all are long. */
    static final int SECONDS = 420;
    /** What takes longer is in no share. Only {@code --long} runs it. */
    static final int MAX_SECONDS = 600;

    private LongShares() {}

    static List<List<Job.Entry>> of(List<TestClass> classes) {
        List<TestClass> longestFirst = classes.stream()
                .filter(test -> test.tiers().contains(Tier.LONG))
                .sorted(Comparator.comparingInt(TestClass::longSeconds)
                        .reversed()
                        .thenComparing(TestClass::name))
                .toList();
        List<List<Job.Entry>> shares = new ArrayList<>();
        for (TestClass test : longestFirst) {
            if (isDivided(test)) {
                test.methods().forEach(method -> shares.add(List.of(Job.Entry.whole(test, method))));
            } else if (test.longSeconds() <= MAX_SECONDS) {
                add(Job.Entry.whole(test, ""), shares);
            }
        }
        return shares;
    }

    static boolean isDivided(TestClass test) {
        return test.isOnlyLong()
                && test.methods().size() > 1
                && test.longSeconds() > SECONDS
                && test.longSeconds() <= MAX_SECONDS * test.methods().size();
    }

    private static void add(Job.Entry entry, List<List<Job.Entry>> shares) {
        shares.stream()
                .filter(share -> seconds(share) + entry.test().longSeconds() <= SECONDS)
                .findFirst()
                .ifPresentOrElse(share -> share.add(entry), () -> shares.add(new ArrayList<>(List.of(entry))));
    }

    /** A method counts as its whole class, so that it has its share to itself. */
    private static int seconds(List<Job.Entry> share) {
        return share.stream().mapToInt(entry -> entry.test().longSeconds()).sum();
    }
}
