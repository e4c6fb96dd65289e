package io.slipway.benchmarks.nomad;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** The processes in the benchmark's own namespace. Closing it ends all but the benchmark and the first one. */
final class Machine implements AutoCloseable {
    private static final String TASK = "/bin/sleep\0";

    Machine() {
        if (ProcessHandle.current().parent().map(ProcessHandle::pid).orElse(0L) != 1 || !others().isEmpty()) {
            throw new IllegalStateException("it needs a namespace of its own; use 'benchmarks/run nomad'");
        }
    }

    private static List<Long> others() {
        long own = ProcessHandle.current().pid();
        return Stream.of(Path.of("/proc").toFile().list())
                .filter(name -> Character.isDigit(name.charAt(0)))
                .map(Long::valueOf)
                .filter(pid -> pid != 1 && pid != own)
                .toList();
    }

    /** Empty if the process has ended. */
    private static String read(long pid, String file) {
        try {
            return Files.readString(Path.of("/proc/" + pid, file));
        } catch (IOException e) {
            return "";
        }
    }

    Process start(List<String> command, Path output) throws IOException {
        return new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
    }

    /** The processes of tasks with this argument. */
    List<Long> tasks(String argument) {
        return others().stream()
                .filter(pid -> read(pid, "cmdline").equals(TASK + argument + "\0"))
                .toList();
    }

    /** The proportional set size of all processes except those of tasks. */
    double memoryMib() {
        return others().stream()
                        .filter(pid -> !read(pid, "cmdline").startsWith(TASK))
                        .flatMap(pid -> read(pid, "smaps_rollup").lines())
                        .filter(line -> line.startsWith("Pss:"))
                        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                        .sum()
                / 1024.0;
    }

    void kill(long pid) {
        ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly);
    }

    @Override
    public void close() {
        List<ProcessHandle> servers = ProcessHandle.current().children().toList();
        servers.forEach(ProcessHandle::destroy);
        servers.forEach(server ->
                server.onExit().completeOnTimeout(server, 10, TimeUnit.SECONDS).join());
        while (!others().isEmpty()) {
            others().forEach(this::kill);
        }
    }
}
