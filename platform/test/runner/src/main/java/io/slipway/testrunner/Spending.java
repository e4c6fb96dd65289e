package io.slipway.testrunner;

import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/**
 * Where the time of a run went. A budget is only reported: the speed of a machine never fails a run.
 *
 * @param elapsed since the start of the command, or of {@code .ci/run}
 * @param processor that of the tests, without the build
 */
record Spending(List<Timing> timings, Duration elapsed, Duration processor) {
    private static final int LISTED = 10;
    private static final Duration QUICK_PROCESSOR = Duration.ofMinutes(10);
    private static final Duration QUICK = Duration.ofMinutes(8);
    private static final Duration CI = Duration.ofMinutes(50);
    private static final Duration LONG = Duration.ofMinutes(150);

    List<String> slowestClasses() {
        if (timings.size() < 2) {
            return List.of();
        }
        return Stream.concat(
                        Stream.of("Slowest classes:"),
                        timings.stream()
                                .sorted(Comparator.comparing(Timing::wall).reversed())
                                .limit(LISTED)
                                .map(Spending::line))
                .toList();
    }

    private static String line(Timing timing) {
        return "%6d s %5d CPU s  %-5s %s"
                .formatted(
                        timing.wall().toSeconds(),
                        timing.processor().toSeconds(),
                        timing.tier().label(),
                        timing.className().replaceFirst(".*\\.", ""));
    }

    String shareOf(Tier tier) {
        return switch (tier) {
            case QUICK ->
                minutesOf(QUICK)
                        + " The tests took %d of 600 CPU seconds (%d %%)."
                                .formatted(processor.toSeconds(), percent(processor, QUICK_PROCESSOR));
            case CI -> minutesOf(CI);
            case LONG -> minutesOf(LONG);
        };
    }

    private String minutesOf(Duration budget) {
        return "Budget: the run took %d:%02d of %d minutes (%d %%)."
                .formatted(elapsed.toMinutes(), elapsed.toSecondsPart(), budget.toMinutes(), percent(elapsed, budget));
    }

    private static long percent(Duration used, Duration budget) {
        return 100 * used.toSeconds() / budget.toSeconds();
    }
}
