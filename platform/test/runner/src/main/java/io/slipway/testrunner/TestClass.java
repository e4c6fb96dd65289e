package io.slipway.testrunner;

import io.slipway.testing.Part;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A test class with what its annotations say.
 *
 * @param module the folder of its module, relative to the checkout
 * @param group classes of a module with the same group run in one process
 * @param seconds the recorded time for each tier in which it has tests
 * @param methods the sorted names of a system test's methods; none if they build on each other
 * @param longMethods those of {@code methods} that are marked as long
 * @param guards what its long tests name as {@link io.slipway.testing.LongTest#guards}
 */
record TestClass(
        String module,
        String name,
        Part part,
        String group,
        Map<Tier, Integer> seconds,
        List<String> methods,
        Set<Trait> traits,
        List<String> longMethods,
        Set<String> guards) {
    enum Trait {
        JOURNEY,
        DEFAULT_PORTS,
        FAILOVER,
        ALONE
    }

    TestClass {
        seconds = Map.copyOf(seconds);
        methods = List.copyOf(methods);
        traits = Set.copyOf(traits);
        longMethods = List.copyOf(longMethods);
        guards = Set.copyOf(guards);
    }

    TestClass inGroup(String other) {
        return new TestClass(module, name, part, other, seconds, methods, traits, longMethods, guards);
    }

    String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    Set<Tier> tiers() {
        return seconds.keySet();
    }

    int seconds(Set<Tier> tiers) {
        return tiers.stream().mapToInt(tier -> seconds.getOrDefault(tier, 0)).sum();
    }

    int longSeconds() {
        return seconds.getOrDefault(Tier.LONG, 0);
    }

    boolean isOnlyLong() {
        return tiers().equals(Set.of(Tier.LONG));
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    boolean runsPrograms() {
        return part != Part.UNIT && part != Part.SIMULATION;
    }
}
