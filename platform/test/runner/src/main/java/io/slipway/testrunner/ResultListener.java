package io.slipway.testrunner;

import io.slipway.testrunner.Result.Outcome;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.TestSource;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/** Turns JUnit's events into results, and logs the whole trace of each failure. */
final class ResultListener implements TestExecutionListener {
    private static final int FIRST_LINES = 20;
    private static final int LAST_LINES = 15;
    private static final int LINE_LENGTH = 400;
    private static final int CAUSES = 3;
    private static final int FRAMES = 4;

    private final TestPlan plan;
    private final Consumer<Result> results;
    private final PrintStream log;

    ResultListener(TestPlan plan, Consumer<Result> results, PrintStream log) {
        this.plan = plan;
        this.results = results;
        this.log = log;
    }

    /** A skipped class counts as all its tests. */
    @Override
    public void executionSkipped(TestIdentifier test, String reason) {
        Stream.concat(Stream.of(test), plan.getDescendants(test).stream())
                .filter(each -> plan.getChildren(each).isEmpty())
                .forEach(each -> results.accept(new Result(Outcome.SKIPPED, name(each), reason)));
    }

    @Override
    public void executionFinished(TestIdentifier test, TestExecutionResult result) {
        switch (result.getStatus()) {
            case SUCCESSFUL -> {
                if (test.isTest()) {
                    results.accept(new Result(Outcome.PASSED, name(test), ""));
                } else if (test.getParentId().isPresent()
                        && plan.getChildren(test).isEmpty()) {
                    results.accept(Result.failed(name(test), "has made no test"));
                }
            }
            case ABORTED ->
                executionSkipped(
                        test, result.getThrowable().map(Throwable::getMessage).orElse("aborted"));
            case FAILED -> {
                result.getThrowable().ifPresent(failure -> failure.printStackTrace(log));
                String detail = result.getThrowable().map(ResultListener::brief).orElse("");
                results.accept(new Result(Outcome.FAILED, name(test), detail));
            }
        }
    }

    /** With the arguments of a parameterized test, so that a failing seed is in the summary. */
    static String name(TestIdentifier test) {
        TestSource source = test.getSource().orElse(null);
        if (source instanceof MethodSource method) {
            String arguments =
                    test.getDisplayName().startsWith(method.getMethodName()) ? "" : " " + test.getDisplayName();
            return simple(method.getClassName()) + "#" + method.getMethodName() + arguments;
        }
        return source instanceof ClassSource type ? simple(type.getClassName()) : test.getDisplayName();
    }

    private static String simple(String className) {
        return className.substring(className.lastIndexOf('.') + 1);
    }

    static String brief(Throwable failure) {
        List<String> lines = new ArrayList<>();
        Throwable cause = failure;
        for (int depth = 0; cause != null && depth < CAUSES; depth++, cause = cause.getCause()) {
            shortened(cause.toString())
                    .forEach(line -> lines.add(line.substring(0, Math.min(line.length(), LINE_LENGTH))));
            Stream.of(cause.getStackTrace())
                    .filter(frame -> frame.getClassName().startsWith("io.slipway."))
                    .limit(FRAMES)
                    .forEach(frame -> lines.add("  at " + frame));
        }
        return String.join("\n", lines);
    }

    /** Keeps the end too: an assertion first prints the whole value, and then what is wrong with it. */
    private static List<String> shortened(String message) {
        List<String> lines =
                new ArrayList<>(message.lines().filter(line -> !line.isBlank()).toList());
        int omitted = lines.size() - FIRST_LINES - LAST_LINES;
        if (omitted > 1) {
            lines.subList(FIRST_LINES, FIRST_LINES + omitted).clear();
            lines.add(FIRST_LINES, "[" + omitted + " more lines are in the log]");
        }
        return lines;
    }
}
