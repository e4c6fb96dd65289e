package io.slipway.agent.container.process;

import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The machine's processes, from {@code /proc} if there is one, otherwise from the JDK and {@code ps}. */
final class ProcessTable {
    private static final Path PROC = Path.of("/proc");
    private static final double TICKS_PER_SECOND = 100;
    private static final long USUAL_PAGE_BYTES = 4096;
    private static final long PAGE_BYTES = pageBytes(PROC.resolve("self/smaps"));

    private final boolean hasProc = Files.isReadable(Path.of("/proc/self/stat"));

    /** Each task that ends needs a scan, so a hundred that end together would read every process a hundred times. */
    private final SharedResult<List<Seen>> scans = new SharedResult<>(this::scan);

    /** Some kernels for 64-bit ARM have pages of 16 or 64 KiB. */
    static long pageBytes(Path memoryMap) {
        try (Stream<String> lines = Files.lines(memoryMap)) {
            return lines.filter(line -> line.startsWith("KernelPageSize:"))
                    .findFirst()
                    .map(line -> Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024)
                    .orElse(USUAL_PAGE_BYTES);
        } catch (IOException | UncheckedIOException e) {
            return USUAL_PAGE_BYTES;
        }
    }

    /**
     * A running process.
     *
     * @param pid its id
     * @param group its process group
     * @param session its session
     * @param start its start time, which distinguishes it from a later process with the same id
     * @param userSeconds processor time in user mode
     * @param systemSeconds processor time in the kernel
     * @param memoryBytes resident memory
     */
    record Entry(
            long pid,
            long group,
            long session,
            String start,
            double userSeconds,
            double systemSeconds,
            long memoryBytes) {}

    /** The process {@code pid}; empty when there is none or it is a zombie. */
    Optional<Entry> find(long pid) {
        if (hasProc) {
            return fromStat(pid);
        }
        return ProcessHandle.of(pid)
                .filter(ProcessHandle::isAlive)
                .map(handle -> new Entry(pid, 0, 0, startFromPs(pid), 0, 0, 0));
    }

    /** Whether the process {@code pid} that started at {@code start} still runs. */
    boolean alive(long pid, String start) {
        return find(pid).filter(entry -> entry.start().equals(start)).isPresent();
    }

    /** The processes of the session or group of {@code leader}; without {@code /proc}, its descendants. */
    List<Entry> led(long leader) {
        if (!hasProc) {
            return ProcessHandle.of(leader).stream()
                    .filter(handle -> leader > 0) // 0 is the kernel, from which all descend
                    .flatMap(handle -> Stream.concat(Stream.of(handle), handle.descendants()))
                    .flatMap(handle -> find(handle.pid()).stream())
                    .toList();
        }
        return all(entry -> ledBy(entry, leader));
    }

    /** The processes of {@link #led}, and those with {@code marker} in their environment. */
    List<Entry> belonging(long leader, String marker) {
        if (!hasProc) {
            return led(leader);
        }
        byte[] wanted = marker.getBytes(StandardCharsets.UTF_8);
        return scans.next().stream()
                .filter(seen -> ledBy(seen.entry(), leader) || contains(seen.environ(), wanted))
                .map(Seen::entry)
                .toList();
    }

    private record Seen(Entry entry, byte[] environ) {}

    private List<Seen> scan() {
        return all(entry -> true).stream()
                .map(entry -> new Seen(entry, environ(entry)))
                .toList();
    }

    private static boolean ledBy(Entry entry, long leader) {
        return leader > 0 && (entry.group() == leader || entry.session() == leader);
    }

    /** The machine's boot id; {@code -} on systems without one. */
    String bootId() {
        try {
            return Files.readString(Path.of("/proc/sys/kernel/random/boot_id")).trim();
        } catch (IOException e) {
            return "-";
        }
    }

    private List<Entry> all(Predicate<Entry> wanted) {
        List<Entry> found = new ArrayList<>();
        try (DirectoryStream<Path> folders = Files.newDirectoryStream(PROC, "[1-9]*")) {
            for (Path folder : folders) {
                fromStat(Long.parseLong(folder.getFileName().toString()))
                        .filter(wanted)
                        .ifPresent(found::add);
            }
        } catch (IOException e) {
            throw new java.io.UncheckedIOException("cannot list " + PROC, e);
        }
        return found;
    }

    private static byte[] environ(Entry entry) {
        try {
            return Files.readAllBytes(PROC.resolve(entry.pid() + "/environ"));
        } catch (IOException e) {
            return new byte[0]; // it has ended, or belongs to another user and is not ours
        }
    }

    /** Whether {@code environ} has {@code marker} as a whole variable. */
    static boolean contains(byte[] environ, byte[] marker) {
        int from = 0;
        for (int at = 0; at <= environ.length; at++) {
            if (at == environ.length || environ[at] == 0) {
                if (at - from == marker.length
                        && java.util.Arrays.equals(environ, from, at, marker, 0, marker.length)) {
                    return true;
                }
                from = at + 1;
            }
        }
        return false;
    }

    /** The variables {@code names} with which the process {@code pid} was started, as far as the system shows them. */
    Map<String, String> variables(long pid, Set<String> names) {
        Map<String, String> found = new HashMap<>();
        if (names.isEmpty() || !hasProc) {
            return found;
        }
        try {
            String environ = Files.readString(PROC.resolve(pid + "/environ"));
            for (String variable : environ.split("\0")) {
                int equals = variable.indexOf('=');
                if (equals > 0 && names.contains(variable.substring(0, equals))) {
                    found.put(variable.substring(0, equals), variable.substring(equals + 1));
                }
            }
        } catch (IOException e) {
            return found; // the process has ended, or the variables are not UTF-8
        }
        return found;
    }

    private static Optional<Entry> fromStat(long pid) {
        try {
            return parse(pid, Files.readString(PROC.resolve(pid + "/stat"), StandardCharsets.ISO_8859_1));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Reads a line of {@code /proc/PID/stat}; empty for a zombie. */
    static Optional<Entry> parse(long pid, String line) {
        // The second field is the program's name in parentheses and may contain anything.
        String[] fields = line.substring(line.lastIndexOf(')') + 2).trim().split(" ");
        if (fields[0].equals("Z") || fields[0].equals("X")) {
            return Optional.empty();
        }
        return Optional.of(new Entry(
                pid,
                Long.parseLong(fields[2]),
                Long.parseLong(fields[3]),
                fields[19],
                Long.parseLong(fields[11]) / TICKS_PER_SECOND,
                Long.parseLong(fields[12]) / TICKS_PER_SECOND,
                Long.parseLong(fields[21]) * PAGE_BYTES));
    }

    private static String startFromPs(long pid) {
        try {
            Subprocess.Result ps = Subprocess.of("ps", "-o", "lstart=", "-p", Long.toString(pid))
                    .environment(variables -> variables.put("LC_ALL", "C"))
                    .timeout(Duration.ofSeconds(5))
                    .run();
            return ps.output().trim().replaceAll("\\s+", "_");
        } catch (IOException e) {
            return "unknown (" + e.getMessage() + ")";
        }
    }
}
