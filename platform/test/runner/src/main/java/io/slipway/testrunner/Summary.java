package io.slipway.testrunner;

import io.slipway.testrunner.Result.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * What a run says at its end.
 *
 * @param skipsFail true in CI, which installs all that tests need and so expects no skip
 */
record Summary(List<Result> results, boolean skipsFail) {
    Summary {
        results = List.copyOf(results);
    }

    /** Adds a failure if tests were selected, but each was skipped or left out. */
    Summary failingIfNoneRan() {
        if (!with(Outcome.PASSED).isEmpty() || !with(Outcome.FAILED).isEmpty()) {
            return this;
        }
        List<Result> all = new ArrayList<>(results);
        all.add(Result.failed("the selection", "None of its tests has run, for the reasons above."));
        return new Summary(all, skipsFail);
    }

    boolean isGreen() {
        return with(Outcome.FAILED).isEmpty()
                && (!skipsFail || with(Outcome.SKIPPED).isEmpty());
    }

    String counts() {
        return with(Outcome.PASSED).size() + " passed, " + with(Outcome.FAILED).size() + " failed, "
                + with(Outcome.SKIPPED).size() + " skipped";
    }

    /** Returns the skips by reason, the failures, and last the counts. */
    List<String> lines() {
        List<String> lines = new ArrayList<>();
        Map<String, List<Result>> skips = with(Outcome.SKIPPED).stream()
                .collect(Collectors.groupingBy(Result::detail, TreeMap::new, Collectors.toList()));
        skips.forEach((reason, skipped) -> {
            lines.add("SKIPPED " + skipped.size() + ": " + reason);
            lines.add(skipped.stream()
                    .map(result -> result.test().split("[#$]")[0])
                    .distinct()
                    .sorted()
                    .collect(Collectors.joining(", ", "  in ", "")));
        });
        if (skipsFail && !skips.isEmpty()) {
            lines.add("With CI=true, a skipped test fails the run. Install what it needs in .ci/install.");
        }
        for (Result failure : with(Outcome.FAILED)) {
            lines.add("FAILED " + failure.test());
            failure.detail().lines().forEach(line -> lines.add("  " + line));
        }
        lines.add(counts());
        return lines;
    }

    private List<Result> with(Outcome outcome) {
        return results.stream().filter(result -> result.outcome() == outcome).toList();
    }
}
