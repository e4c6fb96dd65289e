package io.slipway.testrunner;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.platform.commons.JUnitException;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The process of one {@link Job}: runs its tests once with JUnit and writes a line for each result and timing. */
public final class JobMain {
    /** The last line of the results. It is missing if a test has ended the process. */
    static final String COMPLETE = "COMPLETE";

    private JobMain() {}

    /** A {@link Job.Entry} as the process sees it. */
    record Target(String className, String method, List<Tier> tiers) {
        static Target of(Job.Entry entry) {
            return new Target(entry.test().name(), entry.method(), List.copyOf(entry.tiers()));
        }

        static Target ofLine(String line) {
            String[] fields = line.split(":", -1);
            return new Target(
                    fields[0],
                    fields[1],
                    Stream.of(fields).skip(2).map(Tier::ofLabel).toList());
        }

        String toLine() {
            return className + ":" + method + ":"
                    + tiers.stream().map(Tier::label).collect(Collectors.joining(":"));
        }

        boolean includes(TestIdentifier test) {
            return test.getSource().orElse(null) instanceof MethodSource source
                    && className.equals(topClass(test))
                    && (method.isEmpty() || method.equals(source.getMethodName()))
                    && tiers.contains(tierOf(test));
        }
    }

    /** Returns the name of the class through which a test was found. */
    static String topClass(TestIdentifier test) {
        return test.getUniqueIdObject().getSegments().get(1).getValue();
    }

    static Tier tierOf(TestIdentifier test) {
        return TestMethods.tierOf(DiscoverySelectors.selectClass(topClass(test)).getJavaClass())
                .with(test.getTags().stream().map(TestTag::getName).toList());
    }

    /** @param arguments the file with the targets, and the file for the results */
    public static void main(String[] arguments) throws IOException {
        ProcessHandle.current().parent().ifPresent(runner -> runner.onExit().thenRun(() -> System.exit(1)));
        try (Stream<String> targets = Files.lines(Path.of(arguments[0]));
                PrintStream results = new PrintStream(arguments[1], StandardCharsets.UTF_8)) {
            try {
                run(targets.map(Target::ofLine).toList(), results);
            } catch (JUnitException e) {
                e.printStackTrace(System.out);
                results.println(Result.failed("JUnit", ResultListener.brief(e)).toLine());
            }
            results.println(COMPLETE);
        }
        System.exit(0); // threads that tests have left must not keep the process
    }

    private static void run(List<Target> targets, PrintStream results) {
        Set<Target> unmatched = new LinkedHashSet<>(targets);
        PostDiscoveryFilter filter = descriptor -> {
            TestIdentifier test = TestIdentifier.from(descriptor);
            List<Target> matching =
                    targets.stream().filter(target -> target.includes(test)).toList();
            matching.forEach(unmatched::remove);
            return FilterResult.includedIf(!matching.isEmpty());
        };
        Launcher launcher = LauncherFactory.create();
        TestPlan plan = launcher.discover(LauncherDiscoveryRequestBuilder.request()
                .selectors(targets.stream()
                        .map(target -> DiscoverySelectors.selectClass(target.className()))
                        .toList())
                .filters(filter)
                // JUnit only warns of a test that it cannot run, such as a private one.
                .configurationParameter("junit.platform.discovery.issue.severity.critical", "WARNING")
                .build());
        unmatched.forEach(target -> results.println(
                Result.failed(target.className(), "no test matches").toLine()));
        launcher.execute(
                plan,
                new ResultListener(plan, result -> results.println(result.toLine()), System.out),
                new TimingListener(timing -> results.println(timing.toLine()), System.out));
    }
}
