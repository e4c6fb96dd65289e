package io.slipway.agent.container.process;

import io.slipway.agent.container.ContainerSpec;
import io.slipway.agent.container.Exec;
import io.slipway.mesosapi.Confinement;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** Runs somebody's command as a further process of a task. Blocks. */
record ProcessExec(ProcessRuntime runtime, ContainerSpec spec) {

    int run(Exec exec) throws IOException, InterruptedException {
        List<String> command =
                exec.terminal() == null ? exec.command() : PseudoTerminal.around(exec.command(), exec.terminal());
        Confinement confinement = spec.confinement();
        // The machine has no account for the user of a confinement.
        boolean own = confinement != null && runtime.users().canSwitch() && Objects.equals(exec.user(), spec.user());
        String user = own ? null : exec.user();
        // Also checked for the task's own user, which an agent that is not root has ignored.
        List<String> become = user == null ? List.of() : runtime.users().commandToBecome(user);
        String other = Objects.equals(user, spec.user()) ? null : user;
        byte[] secrets =
                other == null ? SecretVariables.of(spec).script().getBytes(StandardCharsets.UTF_8) : new byte[0];
        Process process = (other == null ? asTask(secrets.length, command) : asUser(other, become, command))
                .redirectInput(ProcessBuilder.Redirect.PIPE)
                .start();
        List<Thread> copies = List.of(
                Exec.copying(() -> copy(process.getInputStream(), false, exec.output())),
                Exec.copying(() -> copy(process.getErrorStream(), true, exec.output())),
                Exec.copying(() -> feed(secrets, exec, process)));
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

    private ProcessBuilder asTask(int secretBytes, List<String> command) {
        List<String> arguments = new ArrayList<>(List.of(String.valueOf(secretBytes)));
        arguments.addAll(command);
        return runtime.supervisor().builder("exec", spec.records(), arguments);
    }

    /** Without the task's variables: with {@code PATH} or {@code LD_PRELOAD}, its owner could act as that user. */
    private ProcessBuilder asUser(String user, List<String> become, List<String> command) {
        List<String> arguments = new ArrayList<>(become);
        arguments.addAll(command);
        ProcessBuilder builder = runtime.supervisor().builder("enter", spec.records(), arguments);
        builder.environment().put("USER", user);
        builder.environment().put("MESOS_SANDBOX", spec.sandbox().toString());
        builder.environment().put(ProcessContainerizer.MARKER, spec.id().value());
        return builder;
    }

    private static void copy(InputStream from, boolean error, Exec.Output to) throws IOException, InterruptedException {
        try (from) {
            to.copyFrom(from, error);
        }
    }

    private static void feed(byte[] secrets, Exec exec, Process process) throws IOException, InterruptedException {
        try (OutputStream to = process.getOutputStream()) {
            Exec.Receiver<byte[]> bytes = piece -> {
                to.write(piece);
                to.flush();
            };
            bytes.accept(secrets);
            exec.input()
                    .passTo(
                            bytes,
                            exec.terminal() == null ? size -> {} : size -> PseudoTerminal.resize(process.pid(), size));
        }
    }

    private void killSession(Process process) {
        process.descendants().toList().forEach(ProcessHandle::destroyForcibly);
        for (ProcessTable.Entry entry : runtime.table().led(process.pid())) {
            ProcessHandle.of(entry.pid()).ifPresent(ProcessHandle::destroyForcibly);
        }
    }
}
