package io.slipway.testrunner;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The times that earlier runs have measured. They decide the order of jobs, and which long tests share a turn.
 *
 * @param seconds by the name of a class and the label of a tier
 */
record Times(Map<String, Integer> seconds) {
    /** Relative to the root. */
    static final String RECORDED = "platform/test/times.txt";

    private static final String HEADING = "# Class, tier and seconds beside other tests, from target/tests/times.txt.";
    /** Most classes of unit tests take less, and would only fill the file. */
    private static final int LEAST_SECONDS = 3;

    private static final int NEW_SYSTEM_TEST_SECONDS = 60;
    private static final int NEW_LONG_TEST_SECONDS = 300;

    Times {
        seconds = Map.copyOf(seconds);
    }

    static Times read(Path file) throws IOException {
        return new Times(Files.readAllLines(file).stream()
                .filter(line -> !line.isBlank() && !line.startsWith("#"))
                .collect(Collectors.toMap(
                        line -> line.substring(0, line.lastIndexOf(' ')),
                        line -> Integer.valueOf(line.substring(line.lastIndexOf(' ') + 1)),
                        Math::max)));
    }

    int of(String className, Tier tier, boolean runsPrograms) {
        int unmeasured = tier == Tier.LONG ? NEW_LONG_TEST_SECONDS : runsPrograms ? NEW_SYSTEM_TEST_SECONDS : 1;
        return seconds.getOrDefault(key(className, tier), unmeasured);
    }

    /** Replaces the times that were measured again, and drops those of tests that are gone. */
    Times with(Collection<Timing> measured, Collection<TestClass> classes) {
        Map<String, Integer> all = new TreeMap<>(seconds);
        measured.forEach(time ->
                all.put(key(time.className(), time.tier()), (int) time.wall().toSeconds()));
        Set<String> kept = classes.stream()
                .flatMap(test -> test.tiers().stream()
                        .map(tier -> key(test.name(), tier))
                        .filter(key -> test.runsPrograms() || all.getOrDefault(key, 0) >= LEAST_SECONDS))
                .collect(Collectors.toSet());
        all.keySet().retainAll(kept);
        return new Times(all);
    }

    void write(Path file) throws IOException {
        List<String> lines = new ArrayList<>(List.of(HEADING));
        new TreeMap<>(seconds).forEach((key, value) -> lines.add(key + " " + value));
        Files.write(file, lines);
    }

    private static String key(String className, Tier tier) {
        return className.replaceFirst("^io\\.slipway\\.", "") + " " + tier.label();
    }
}
