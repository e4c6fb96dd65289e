package io.slipway.testrunner;

import io.slipway.testing.Checkout;
import io.slipway.testing.SourceTree;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Runs the tests of a built checkout. {@code .ci/test} checks the command line before the build, and passes it on as
 * system properties that begin with {@code run.}.
 */
public final class TestRun {
    private final Path root = Checkout.root();
    private final Path logs = root.resolve("target/tests");
    private final boolean inCi = "true".equals(System.getenv("CI"));
    private final InstantSource clock = InstantSource.system();
    private final List<String> properties;
    private final List<Result> results = new ArrayList<>();
    private final List<Timing> timings = new ArrayList<>();
    private final List<Timing> ofWholeClasses = new ArrayList<>();
    private final List<TestClass> classes = new ArrayList<>();
    private final Duration usedByBuild = ProcessorTime.used();
    private final List<Job> finished = new ArrayList<>();

    private TestRun(List<String> properties) {
        this.properties = properties;
    }

    /** @param arguments system properties for the tests, such as {@code -Dslipway.long=true} */
    public static void main(String[] arguments) throws IOException, InterruptedException, ExecutionException {
        TestRun run = new TestRun(List.of(arguments));
        try {
            run.readClasses();
            System.exit(run.run() ? 0 : 1);
        } catch (IllegalArgumentException e) {
            System.err.println("slipway test: " + e.getMessage());
            System.exit(2);
        }
    }

    private void readClasses() throws IOException {
        Times times = Times.read(root.resolve(Times.RECORDED));
        List<String> modules = ChangedTests.modules(root);
        for (String module : modules) {
            BuiltModule.Tests tests = new BuiltModule(root, module).tests(times);
            classes.addAll(tests.classes());
            results.addAll(tests.inNoTier());
        }
        for (Path pom : SourceTree.files("pom.xml")) {
            String folder = root.relativize(pom.resolveSibling("")).toString();
            if (Files.readString(pom).contains("<relativePath>") && !modules.contains(folder)) {
                results.add(Result.failed(folder, "is in no tier: add it to the modules of the root pom.xml"));
            }
        }
    }

    private LongPlan longPlan() throws IOException {
        return new LongPlan(
                classes.stream()
                        .filter(test -> option("parts").contains(test.part().label()))
                        .toList(),
                Files.readAllLines(logs.resolve("changed.txt")),
                Integer.getInteger("run.turn", 0));
    }

    private List<Job> select() throws IOException {
        if (Boolean.getBoolean("run.guards")) {
            return longPlan().guards();
        }
        List<String> changed = option("changed");
        Predicate<TestClass> filter = test -> changed.isEmpty()
                || changed.contains(test.name())
                || changed.contains(test.runsPrograms() ? test.part().label() : test.module());
        return new Selection(Set.copyOf(option("parts")), option("names"), filter, tiers(), longTests()).jobs(classes);
    }

    private static Set<Tier> tiers() {
        return option("tiers").stream().map(Tier::ofLabel).collect(Collectors.toSet());
    }

    private List<Job.Entry> longTests() {
        String wanted = System.getProperty("run.long", "");
        if (wanted.isEmpty()) {
            return List.of();
        }
        if (wanted.equals("all")) {
            return classes.stream().map(test -> Job.Entry.whole(test, "")).toList();
        }
        List<List<Job.Entry>> shares = LongShares.of(classes);
        int number = Math.floorMod(Long.parseLong(wanted), shares.size());
        List<Job.Entry> share = shares.get(number);
        System.out.printf(
                "Share %d (of 0 to %d) of the long tests: %s%n",
                number,
                shares.size() - 1,
                String.join(", ", share.stream().map(Job.Entry::name).toList()));
        return share;
    }

    private static List<String> option(String name) {
        return Stream.of(System.getProperty("run." + name, "").split(","))
                .filter(value -> !value.isEmpty())
                .toList();
    }

    private boolean run() throws IOException, InterruptedException, ExecutionException {
        List<Job> jobs = select();
        LongPlan fill = option("until").isEmpty() ? LongPlan.NONE : longPlan();
        int processors = Runtime.getRuntime().availableProcessors();
        int lanes = Integer.getInteger("run.jobs", Math.min(4, processors + 1));
        Files.createDirectories(logs);
        System.out.printf(
                "Groups of tests: %d, up to %d at a time. Logs: %s%n", jobs.size(), lanes, root.relativize(logs));
        Instant until = Instant.ofEpochSecond(Long.getLong("run.until", 0));
        if (fill.size() > 0) {
            System.out.printf("Then up to %d groups of long tests, until %s%n", fill.size(), until);
        }
        Instant limit = Instant.ofEpochSecond(Long.getLong("run.limit", Instant.MAX.getEpochSecond()));
        for (JobQueue queue : fill.queues(jobs, processors, () -> timeTo(until), () -> timeTo(limit))) {
            empty(queue, lanes, jobs.size() + fill.size());
        }
        System.out.println();
        recordTimes();
        fill.leftOut(finished).forEach(System.out::println);
        List<String> cutOff = LongPlan.cutOff(jobs, finished);
        cutOff.forEach(System.out::println);
        if (inCi && !cutOff.isEmpty()) {
            results.add(Result.failed("--limit", "With CI=true, a test that did not run fails the run."));
        }
        Summary summary = new Summary(results, inCi);
        if (jobs.isEmpty() && fill.size() == 0) {
            System.out.println("No test has to run: these options select none.");
        } else {
            summary = summary.failingIfNoneRan();
        }
        summary.lines().forEach(System.out::println);
        return summary.isGreen();
    }

    private void recordTimes() throws IOException {
        Path file = logs.resolve("times.txt");
        Times.read(Files.exists(file) ? file : root.resolve(Times.RECORDED))
                .with(ofWholeClasses, classes)
                .write(file);
        Duration elapsed = Duration.between(Instant.ofEpochSecond(Long.getLong("run.start", 0)), clock.instant());
        Spending spending = new Spending(timings, elapsed, ProcessorTime.used().minus(usedByBuild));
        spending.slowestClasses().forEach(System.out::println);
        option("budget").forEach(tier -> System.out.println(spending.shareOf(Tier.ofLabel(tier))));
    }

    private Duration timeTo(Instant end) {
        return Duration.ofSeconds(end.getEpochSecond() - clock.instant().getEpochSecond());
    }

    private void empty(JobQueue queue, int lanes, int total) throws InterruptedException, ExecutionException {
        Callable<Boolean> lane = () -> {
            for (Optional<Job> job = queue.take(); job.isPresent(); job = queue.take()) {
                runJob(job.get(), total);
                queue.finished(job.get());
            }
            return true;
        };
        ExecutorService threads = Executors.newFixedThreadPool(lanes);
        try {
            for (Future<Boolean> ended : threads.invokeAll(Collections.nCopies(lanes, lane))) {
                ended.get();
            }
        } finally {
            threads.shutdown();
        }
    }

    private void runJob(Job job, int total) throws IOException, InterruptedException {
        Instant start = clock.instant();
        JobProcess process = new JobProcess(job, root, logs);
        JobProcess.Report report = process.run(properties);
        Summary own = new Summary(report.results(), inCi);
        long seconds = Duration.between(start, clock.instant()).toSeconds();
        synchronized (results) {
            results.addAll(own.results());
            timings.addAll(report.timings());
            if (new Summary(report.results(), true).isGreen() && job.hasWholeClasses()) {
                ofWholeClasses.addAll(report.timings());
            }
            finished.add(job);
            System.out.printf(
                    "[%2d/%d] %-10s %-38s %4d s  %s%s%n",
                    finished.size(),
                    total,
                    job.part().label(),
                    job.name(),
                    seconds,
                    own.counts(),
                    own.isGreen() ? "" : "  FAILED, see " + root.relativize(process.log()));
        }
    }
}
