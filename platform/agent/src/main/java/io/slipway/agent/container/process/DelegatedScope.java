package io.slipway.agent.container.process;

import io.slipway.runtime.text.ShellQuote;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A scope unit whose cgroup systemd delegates to the agent. Thread-safe; blocks.
 *
 * <p>The agent's own unit cannot hold the tasks. A cgroup that passes on controllers takes no process, so systemd
 * before 254 could not restart the unit while tasks run; and borrowers in it would not yield to other units.
 *
 * <p>systemd removes a scope that has no process, so a shell waits in its cgroup {@link #KEEPER} until the agent ends.
 * If tasks are left it stays for another hour, so that the next agent process can read why they have ended.
 */
final class DelegatedScope {
    static final String KEEPER = "keeper";

    private static final Logger LOG = LoggerFactory.getLogger(DelegatedScope.class);
    private static final String SCRIPT = """
        linger() {
            set -- "$scope"/*/
            [ $# = 1 ] || exec sleep 3600
        }
        trap linger EXIT
        echo $$
        """;

    private final Systemd systemd;
    private final Path folder;
    private final Optional<String> agentUnit;
    private @Nullable Process keeper;

    /**
     * @param folder its cgroup, {@code SLICE/UNIT}
     * @param agentUnit a shutdown stops it first, or the agent would report failures and start new tasks
     */
    DelegatedScope(Systemd systemd, Path folder, Optional<String> agentUnit) {
        this.systemd = systemd;
        this.folder = folder;
        this.agentUnit = agentUnit;
    }

    /** Starts the scope, or takes over that of an earlier agent process. It then exists until {@link #release}. */
    synchronized void hold() throws IOException {
        if (keeper != null && keeper.isAlive()) {
            return;
        }
        try {
            keeper = startKeeper();
        } catch (IOException e) {
            LOG.debug("cannot enter {}, which may have just ended; retrying", folder, e);
            keeper = startKeeper();
        }
    }

    synchronized void release() {
        try {
            if (keeper != null) {
                keeper.getOutputStream().close();
            }
        } catch (IOException e) {
            LOG.debug("the keeper of {} has already ended", folder, e);
        }
        keeper = null;
    }

    /** Creates a cgroup with its parents, but never the folder of a scope, which only systemd may do. */
    static void createGroup(Path group) throws IOException {
        Path parent = Objects.requireNonNull(group.getParent());
        if (parent.toString().endsWith(".scope") && !Files.isDirectory(parent)) {
            throw new IOException("the scope " + parent + " does not exist");
        }
        Files.createDirectories(group);
    }

    private Process startKeeper() throws IOException {
        Path group = folder.resolve(KEEPER);
        List<Long> earlier = CgroupFiles.processes(group);
        Process process = Systemd.builder(command()).start();
        try {
            String pid = awaitPid(process);
            createGroup(group);
            CgroupFiles.write(group, "cgroup.procs", pid);
        } catch (IOException e) {
            process.destroyForcibly();
            throw e;
        }
        earlier.forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
        return process;
    }

    private List<String> command() {
        List<String> line = new ArrayList<>();
        Programs.find("setsid").ifPresent(setsid -> line.add(setsid.toString()));
        if (!Files.isDirectory(folder)) {
            line.addAll(systemd.command(
                    "systemd-run",
                    "--scope",
                    "--quiet",
                    "--collect",
                    "--unit=" + folder.getFileName(),
                    "--slice=" + Objects.requireNonNull(folder.getParent()).getFileName(),
                    "--description=Tasks of a Slipway agent",
                    "--property=Delegate=yes",
                    "--property=TasksMax=infinity"));
            agentUnit.ifPresent(unit -> line.add("--property=Before=" + unit));
        }
        line.addAll(List.of("/bin/sh", "-s", "slipway-keeper"));
        return line;
    }

    private String awaitPid(Process process) throws IOException {
        CompletableFuture<Boolean> late =
                new CompletableFuture<Boolean>().completeOnTimeout(true, Systemd.TIMEOUT_SECONDS, TimeUnit.SECONDS);
        late.thenRun(process::destroyForcibly);
        try (BufferedReader output = process.inputReader(StandardCharsets.UTF_8)) {
            sendScript(process);
            List<String> said = new ArrayList<>();
            for (String line = output.readLine(); line != null; line = output.readLine()) {
                if (line.matches("[0-9]+")) {
                    return line;
                }
                said.add(line);
            }
            throw new IOException("systemd does not start " + folder.getFileName() + ": "
                    + (said.isEmpty() ? "no answer" : String.join(" ", said)));
        } finally {
            late.cancel(false);
        }
    }

    private void sendScript(Process process) {
        String script = "scope=" + ShellQuote.always(folder.toString()) + "\n" + SCRIPT;
        try {
            process.getOutputStream().write(script.getBytes(StandardCharsets.UTF_8));
            process.getOutputStream().flush();
        } catch (IOException e) {
            LOG.debug("systemd-run has ended; its output says why", e);
        }
    }
}
