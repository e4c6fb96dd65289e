package io.slipway.testrunner;

import io.slipway.testing.Part;
import java.util.List;
import java.util.Set;

/**
 * A test class with what its annotations say.
 *
 * @param module the folder of its module, relative to the checkout
 * @param group classes of a module with the same group run in one process
 * @param seconds the estimated time without its long tests
 * @param longSeconds the estimated time of its long tests; 0 if it has none
 * @param methods the sorted names of a system test's methods; none if they build on each other
 * @param longMethods those of {@code methods} that are marked as long
 * @param guards what its long tests name as {@link io.slipway.testing.LongTest#guards}
 */
record TestClass(
        String module,
        String name,
        Part part,
        String group,
        int seconds,
        int longSeconds,
        List<String> methods,
        Set<Trait> traits,
        List<String> longMethods,
        Set<String> guards) {
    enum Trait {
        JOURNEY,
        ONLY_LONG,
        DEFAULT_PORTS
    }

    TestClass {
        methods = List.copyOf(methods);
        traits = Set.copyOf(traits);
        longMethods = List.copyOf(longMethods);
        guards = Set.copyOf(guards);
    }

    /** A class that guards nothing. */
    TestClass(
            String module,
            String name,
            Part part,
            String group,
            int seconds,
            int longSeconds,
            List<String> methods,
            Set<Trait> traits) {
        this(module, name, part, group, seconds, longSeconds, methods, traits, List.of(), Set.of());
    }

    TestClass inGroup(String other) {
        return new TestClass(module, name, part, other, seconds, longSeconds, methods, traits, longMethods, guards);
    }

    String simpleName() {
        return name.substring(name.lastIndexOf('.') + 1);
    }

    boolean has(Trait trait) {
        return traits.contains(trait);
    }

    boolean runsPrograms() {
        return part != Part.UNIT && part != Part.SIMULATION;
    }
}
