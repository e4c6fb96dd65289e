package io.slipway.testrunner;

import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;

/** Logs the time of each test, and reports that of each class. Classes run one after the other. */
final class TimingListener implements TestExecutionListener {
    private final Consumer<Timing> timings;
    private final PrintStream log;
    private final InstantSource clock = InstantSource.system();
    private final Map<TestIdentifier, Start> starts = new HashMap<>();
    private final Map<Tier, Timing> ofClass = new EnumMap<>(Tier.class);

    private record Start(Instant time, Duration used) {}

    TimingListener(Consumer<Timing> timings, PrintStream log) {
        this.timings = timings;
        this.log = log;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier test) {
        if (test.getParentId().isPresent()) {
            starts.put(test, new Start(clock.instant(), ProcessorTime.used()));
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier test, TestExecutionResult result) {
        Start start = starts.remove(test);
        if (start == null) {
            return;
        }
        Timing own = new Timing(
                JobMain.topClass(test),
                JobMain.tierOf(test),
                Duration.between(start.time(), clock.instant()),
                ProcessorTime.used().minus(start.used()));
        log.printf(
                "-- %s %d ms, CPU %d ms %s%n",
                result.getStatus(), own.wall().toMillis(), own.processor().toMillis(), ResultListener.name(test));
        if (test.isTest()) {
            ofClass.merge(own.tier(), own, Timing::plus);
        } else if (test.getUniqueIdObject().getSegments().size() == 2) {
            Timing setUp = ofClass.values().stream().reduce(own, Timing::minus);
            ofClass.merge(ofClass.keySet().stream().findFirst().orElse(own.tier()), setUp, Timing::plus);
            ofClass.values().forEach(timings);
            ofClass.clear();
        }
    }
}
