package io.slipway.agent.container.process;

import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.Exec;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** Runs somebody's command as a further process of a task. Blocks. */
record ProcessExec(ProcessRuntime runtime, ContainerSpec spec) {
    private static final int PIECE_BYTES = 1 << 16;

    int run(Exec exec) throws IOException, InterruptedException {
        byte[] secrets = SecretVariables.of(spec).script().getBytes(StandardCharsets.UTF_8);
        List<String> arguments = new ArrayList<>(List.of(String.valueOf(secrets.length)));
        arguments.addAll(exec.terminal() == null ? exec.command() : inTerminal(exec.command(), exec.terminal()));
        Process process = runtime.supervisor()
                .builder("exec", spec.records(), arguments)
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .start();
        List<Thread> copies = List.of(
                Exec.copying(() -> copy(process.getInputStream(), false, exec.output())),
                Exec.copying(() -> copy(process.getErrorStream(), true, exec.output())),
                Exec.copying(() -> feed(secrets, exec.input(), process.getOutputStream())));
        try {
            int code = process.waitFor();
            killSession(process); // what it has left in the background would keep the streams open
            copies.get(0).join();
            copies.get(1).join();
            return code;
        } finally {
            killSession(process);
            copies.forEach(Thread::interrupt);
        }
    }

    /** Java cannot open a pseudo-terminal; the program {@code script} of util-linux does. */
    private static List<String> inTerminal(List<String> command, Exec.Terminal size) throws IOException {
        Path script = Programs.find("script")
                .orElseThrow(() -> new IOException("a terminal needs the program 'script' on the agent;"
                        + " install util-linux there, or run the command without one"));
        String line = "stty rows " + size.rows() + " cols " + size.columns() + "; exec "
                + command.stream().map(ShellText::quote).collect(Collectors.joining(" "));
        return List.of("env", "TERM=xterm", "SHELL=/bin/sh", script.toString(), "-qefc", line, "/dev/null");
    }

    private static void copy(InputStream from, boolean error, Exec.Output to) throws IOException, InterruptedException {
        try (from) {
            byte[] buffer = new byte[PIECE_BYTES];
            for (int got = from.read(buffer); got >= 0; got = from.read(buffer)) {
                to.write(error, Arrays.copyOf(buffer, got));
            }
        }
    }

    private static void feed(byte[] secrets, Exec.Input from, OutputStream to)
            throws IOException, InterruptedException {
        try (to) {
            to.write(secrets);
            to.flush();
            for (byte[] piece = from.next(); piece.length > 0; piece = from.next()) {
                to.write(piece);
                to.flush();
            }
        }
    }

    private void killSession(Process process) {
        process.descendants().toList().forEach(ProcessHandle::destroyForcibly);
        for (ProcessTable.Entry entry : runtime.table().led(process.pid())) {
            ProcessHandle.of(entry.pid()).ifPresent(ProcessHandle::destroyForcibly);
        }
    }
}
