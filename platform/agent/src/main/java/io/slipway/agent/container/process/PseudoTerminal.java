package io.slipway.agent.container.process;

import io.slipway.agent.container.Exec;
import io.slipway.runtime.text.ShellQuote;
import io.slipway.runtime.time.Retry;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** Terminals for processes. Java cannot open one; the program {@code script} of util-linux does. Blocks. */
final class PseudoTerminal {
    private static final int CHILD_CHECKS = 100;
    private static final int CHECK_MS = 20;

    private PseudoTerminal() {}

    /** Other systems have a program of this name with other options. */
    static Optional<Path> program() {
        return Programs.find("script").filter(_ -> Files.isDirectory(Path.of("/proc/self")));
    }

    /** The command that runs {@code command} in a terminal, which is connected to its own stdin and stdout. */
    static List<String> around(List<String> command, Exec.Terminal size) throws IOException {
        Path script = program()
                .orElseThrow(() -> new IOException("a terminal needs Linux and the program 'script' on the agent;"
                        + " install util-linux there, or run the command without one"));
        String line = (size.isKnown() ? "stty rows " + size.rows() + " cols " + size.columns() + "; " : "") + "exec "
                + ShellQuote.always(command);
        return List.of("env", "TERM=xterm", "SHELL=/bin/sh", script.toString(), "-qefc", line, "/dev/null");
    }

    /** The process in the terminal, which leads a session and a process group of its own. */
    static Optional<ProcessHandle> inside(long script) {
        return ProcessHandle.of(script)
                .flatMap(parent ->
                        parent.children().filter(PseudoTerminal::isInTerminal).findFirst());
    }

    private static boolean isInTerminal(ProcessHandle process) {
        try {
            String stat = Files.readString(Path.of("/proc/" + process.pid() + "/stat"), StandardCharsets.ISO_8859_1);
            String[] fields = stat.substring(stat.lastIndexOf(')') + 2).split(" ", -1);
            return !fields[4].equals("0"); // tty_nr
        } catch (IOException e) {
            return false;
        }
    }

    /** The process chooses its input, and must not make the agent open any other device. */
    private static Optional<String> device(ProcessHandle process) {
        try {
            return Optional.of(Files.readSymbolicLink(Path.of("/proc/" + process.pid() + "/fd/0"))
                            .toString())
                    .filter(path -> path.matches("/dev/pts/[0-9]+"));
        } catch (IOException e) {
            return Optional.empty(); // it has ended
        }
    }

    /** Changes the size of the terminal of a process of {@link #around}, which may still be starting. */
    static void resize(long script, Exec.Terminal size) throws IOException, InterruptedException {
        Optional<ProcessHandle> inside = Retry.every(Duration.ofMillis(CHECK_MS))
                .attempts(CHILD_CHECKS)
                .poll(() -> inside(script), Optional::isPresent);
        Optional<String> device = inside.flatMap(PseudoTerminal::device);
        if (device.isPresent()) {
            String stty = Programs.find("stty").map(Path::toString).orElse("stty");
            new ProcessBuilder(stty, "-F", device.get(), "rows", "" + size.rows(), "cols", "" + size.columns())
                    .redirectErrorStream(true)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .start()
                    .waitFor();
        }
    }
}
