package io.slipway.testrunner;

import io.slipway.testing.LongTest;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.platform.engine.FilterResult;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.Launcher;
import org.junit.platform.launcher.PostDiscoveryFilter;
import org.junit.platform.launcher.TestPlan;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;

/** The process of one {@link Job}: runs its tests once with JUnit and writes a line for each {@link Result}. */
public final class JobMain {
    /** The last line of the results. It is missing if a test has ended the process. */
    static final String COMPLETE = "COMPLETE";

    private JobMain() {}

    /** A {@link Job.Entry} as the process sees it. */
    record Target(String className, String method, boolean withLong) {
        static Target ofLine(String line) {
            String[] fields = line.split(":", -1);
            return new Target(fields[0], fields[1], Boolean.parseBoolean(fields[2]));
        }

        String toLine() {
            return className + ":" + method + ":" + withLong;
        }

        boolean includes(TestDescriptor test) {
            return test.getSource().orElse(null) instanceof MethodSource source
                    && test.getUniqueId().getSegments().stream()
                            .anyMatch(part -> part.getValue().equals(className))
                    && (method.isEmpty() || method.equals(source.getMethodName()))
                    && (withLong || !test.getTags().contains(TestTag.create(LongTest.TAG)));
        }
    }

    /** @param arguments the file with the targets, and the file for the results */
    public static void main(String[] arguments) throws IOException {
        ProcessHandle.current().parent().ifPresent(runner -> runner.onExit().thenRun(() -> System.exit(1)));
        try (Stream<String> targets = Files.lines(Path.of(arguments[0]));
                PrintStream results = new PrintStream(arguments[1], StandardCharsets.UTF_8)) {
            run(targets.map(Target::ofLine).toList(), results);
            results.println(COMPLETE);
        }
        System.exit(0); // threads that tests have left must not keep the process
    }

    private static void run(List<Target> targets, PrintStream results) {
        PostDiscoveryFilter filter =
                test -> FilterResult.includedIf(targets.stream().anyMatch(target -> target.includes(test)));
        Launcher launcher = LauncherFactory.create();
        TestPlan plan = launcher.discover(LauncherDiscoveryRequestBuilder.request()
                .selectors(targets.stream()
                        .map(target -> DiscoverySelectors.selectClass(target.className()))
                        .toList())
                .filters(filter)
                .build());
        launcher.execute(plan, new ResultListener(plan, result -> results.println(result.toLine()), System.out));
    }
}
