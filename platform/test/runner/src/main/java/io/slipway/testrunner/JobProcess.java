package io.slipway.testrunner;

import io.slipway.testing.Part;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;

/** Starts {@link JobMain} for a job and reads its results. A process that ends early or runs no test has failed. */
final class JobProcess {
    /** How much longer than expected a job may take. */
    private static final Duration MARGIN = Duration.ofMinutes(90);

    /** Most processes of tests end before the optimising compiler pays off. */
    private static final String QUICK_COMPILER = "-XX:TieredStopAtLevel=1";

    /** The properties of {@code --long} and {@code --fresh}, with which it does pay off for the simulation. */
    private static final Pattern MANY_SEEDS = Pattern.compile("^-Dslipway\\.(long|simulation\\.seconds)=");

    /** Verifying classes takes up to a quarter of a short process. */
    private static final List<String> NO_VERIFIER =
            List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote");

    private final Job job;
    private final BuiltModule module;
    private final Path folder;

    /** @param folder for the log */
    JobProcess(Job job, Path root, Path folder) {
        this.job = job;
        this.module = new BuiltModule(root, job.module());
        this.folder = folder;
    }

    record Report(List<Result> results, List<Timing> timings) {}

    Path log() {
        return folder.resolve(fileName() + ".log");
    }

    /** @param properties such as {@code -Dslipway.simulation.seed=1} */
    Report run(List<String> properties) throws IOException, InterruptedException {
        // Another run in this checkout can have a job of the same name.
        Path targets = Files.createTempFile(folder, fileName() + "-", ".targets");
        Path results = Files.createTempFile(folder, fileName() + "-", ".results");
        try {
            Files.write(
                    targets,
                    job.entries().stream()
                            .map(entry -> JobMain.Target.of(entry).toLine())
                            .toList());
            return read(results, execute(command(properties, targets, results)));
        } finally {
            Files.deleteIfExists(targets);
            Files.deleteIfExists(results);
        }
    }

    /** Returns what to report if the results turn out to be incomplete. */
    private String execute(List<String> command) throws IOException, InterruptedException {
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(module.folder().toFile())
                .redirectErrorStream(true)
                .redirectOutput(log().toFile());
        if (job.runsPrograms()) {
            builder.environment().putAll(forPrograms());
        }
        Process process = builder.start();
        process.getOutputStream().close();
        Duration limit = MARGIN.plusSeconds(job.seconds());
        if (process.waitFor(limit.toSeconds(), TimeUnit.SECONDS)) {
            return "its process ended early, with exit code " + process.exitValue();
        }
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly().waitFor();
        return "its process was killed after " + limit.toMinutes() + " minutes";
    }

    /** Beside long tests, programs verify their classes as they do for users: that finds libraries that do not fit. */
    private Map<String, String> forPrograms() {
        String options = job.hasLongTests() ? QUICK_COMPILER : QUICK_COMPILER + " " + String.join(" ", NO_VERIFIER);
        return Map.of(
                "SLIPWAY_JAVA_OPTS",
                options,
                "SLIPWAY_TASK_JAVA_OPTS",
                options,
                // Each test has an engine of its own, which ends with all its containers.
                "TESTCONTAINERS_RYUK_DISABLED",
                "true",
                "TESTCONTAINERS_CHECKS_DISABLE",
                "true");
    }

    private Report read(Path results, String ifIncomplete) throws IOException {
        List<String> lines = new ArrayList<>(Files.readAllLines(results));
        boolean complete = lines.remove(JobMain.COMPLETE);
        Report report = new Report(new ArrayList<>(), new ArrayList<>());
        for (String line : lines) {
            if (line.startsWith(Timing.PREFIX)) {
                report.timings().add(Timing.ofLine(line));
            } else {
                report.results().add(Result.ofLine(line));
            }
        }
        if (!complete || report.results().isEmpty()) {
            report.results().add(Result.failed(job.name(), complete ? "no test has run" : ifIncomplete));
        }
        return report;
    }

    private List<String> command(List<String> properties, Path targets, Path results) throws IOException {
        List<String> command = new ArrayList<>();
        if (job.part() == Part.SIMULATION) {
            // It has no deadline to miss, so it gets the time in which the other tests wait.
            command.addAll(List.of("nice", "-n", "5"));
        }
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-ea", "-Xmx1g", "-XX:+UseSerialGC"));
        command.addAll(NO_VERIFIER);
        boolean manySeeds = properties.stream().anyMatch(MANY_SEEDS.asPredicate());
        if (job.part() != Part.SIMULATION || !manySeeds) {
            command.add(QUICK_COMPILER);
        }
        if (job.runsPrograms() || job.hasLongTests()) {
            // The usual limit is too close to what such a test takes beside others.
            command.add("-Djunit.jupiter.execution.timeout.default=30m");
        }
        Path ownOptions = module.folder().resolve("src/test/java.options");
        if (Files.exists(ownOptions)) {
            command.add("@" + ownOptions);
        }
        command.addAll(properties);
        Set<String> classPath = new LinkedHashSet<>(module.classPath());
        classPath.addAll(List.of(System.getProperty("java.class.path").split(File.pathSeparator)));
        command.addAll(List.of("-cp", String.join(File.pathSeparator, classPath), JobMain.class.getName()));
        command.addAll(List.of(targets.toString(), results.toString()));
        return command;
    }

    private String fileName() {
        return job.name().replace('/', '-');
    }
}
