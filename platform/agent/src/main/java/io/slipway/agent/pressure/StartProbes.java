package io.slipway.agent.pressure;

import io.slipway.mesosapi.agent.FromAgent.Pressure;
import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Tries what the start of every task needs: a new file, a new process, and an answer of the engine. Nothing here
 * depends on an app, so a broken app cannot close a healthy node. Blocks.
 *
 * @param folders in which the start of a task writes, the work folder first; missing ones below it are passed over
 * @param shell the program that starts tasks
 * @param engine returns why the container engine cannot be used
 */
public record StartProbes(List<Path> folders, Path shell, Supplier<Optional<String>> engine) {
    private static final Pattern COUNTS = Pattern.compile("(\\d{1,18}) (\\d{1,18})\\s*");
    private static final long PATIENCE_SECONDS = 10;

    /** What the probes have found. */
    public record Result(Inodes inodes, List<Pressure> faults) {}

    /** Runs all probes. */
    public Result run() {
        List<Pressure> faults = new ArrayList<>();
        folders.stream()
                .filter(folder -> folder.equals(folders.get(0)) || Files.exists(folder))
                .flatMap(folder -> write(folder).stream())
                .findFirst()
                .ifPresent(faults::add);
        Inodes inodes = Inodes.UNKNOWN;
        try {
            inodes = countInodes();
        } catch (IOException e) {
            faults.add(new Pressure(Pressure.Kind.PROCESSES, "cannot start a process: " + e.getMessage()));
        }
        engine.get()
                .ifPresent(why -> faults.add(new Pressure(Pressure.Kind.ENGINE, "cannot start containers: " + why)));
        return new Result(inodes, faults);
    }

    /** Those of the work folder. */
    public Inodes inodes() {
        try {
            return countInodes();
        } catch (IOException e) {
            return Inodes.UNKNOWN; // the next run reports it
        }
    }

    private static Optional<Pressure> write(Path folder) {
        Path file = folder.resolve(".probe");
        try {
            Files.write(file, new byte[1]);
            Files.deleteIfExists(file);
            return Optional.empty();
        } catch (IOException e) {
            String why = e instanceof FileSystemException refusal && refusal.getReason() != null
                    ? refusal.getReason()
                    : e.toString();
            return Optional.of(new Pressure(Pressure.Kind.WRITES, "cannot write in " + folder + ": " + why));
        }
    }

    /** Java has no call for this. A system whose {@code stat} has other options gives no counts. */
    private Inodes countInodes() throws IOException {
        Subprocess stat = Subprocess.of(
                        shell.toString(),
                        "-c",
                        "PATH=/usr/bin:/bin; exec stat -f -c '%d %c' \"$0\"",
                        folders.get(0).toAbsolutePath().toString())
                .timeout(Duration.ofSeconds(PATIENCE_SECONDS));
        try {
            Matcher counts = COUNTS.matcher(stat.run().output());
            return counts.matches()
                    ? new Inodes(Long.parseLong(counts.group(1)), Long.parseLong(counts.group(2)))
                    : Inodes.UNKNOWN;
        } catch (Subprocess.TimedOutException | InterruptedIOException e) {
            return Inodes.UNKNOWN;
        }
    }
}
