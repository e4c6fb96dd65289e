package io.slipway.testrunner;

import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The long tests of a class, or one of them, in a process of their own.
 *
 * @param seconds the recorded time
 */
record LongJob(Job job, int seconds) {
    /** Divides a class where its methods do not build on each other. */
    static List<LongJob> of(TestClass test) {
        if (!test.tiers().contains(Tier.LONG)) {
            return List.of();
        }
        if (LongShares.isDivided(test)) {
            int each = test.longSeconds() / test.methods().size();
            return test.methods().stream()
                    .map(method -> of(test, method, List.of(method), each))
                    .toList();
        }
        return List.of(
                test.longMethods().isEmpty()
                        ? of(test, "long", List.of(""), test.seconds(test.tiers()))
                        : of(test, "long", test.longMethods(), test.longSeconds()));
    }

    private static LongJob of(TestClass test, String suffix, List<String> methods, int seconds) {
        TestClass alone = test.inGroup(test.simpleName() + "-" + suffix);
        return new LongJob(
                new Job(methods.stream()
                        .map(method -> Job.Entry.whole(alone, method))
                        .toList()),
                seconds);
    }

    /** As {@code --test} takes it. */
    String names() {
        return job.entries().stream().map(Job.Entry::name).collect(Collectors.joining(","));
    }

    /** Its guards that have one of these files, and its own name if its source is among them. */
    Set<String> concerns(Collection<String> changed) {
        TestClass test = job.entries().get(0).test();
        Stream<String> guards =
                test.guards().stream().filter(guard -> changed.stream().anyMatch(file -> isGuarded(file, guard)));
        Stream<String> itself = Stream.of(test.simpleName())
                .filter(name -> changed.stream().anyMatch(file -> file.endsWith("/" + name + ".java")));
        return Stream.concat(guards, itself).collect(Collectors.toSet());
    }

    /** Java's packages are no modules, and tests and docs change no program. */
    static boolean isGuarded(String file, String guard) {
        return !file.contains("/src/test/")
                && !file.endsWith(".md")
                && ("/" + file.replaceFirst("/src/.*", "/")).contains("/" + guard + "/");
    }
}
