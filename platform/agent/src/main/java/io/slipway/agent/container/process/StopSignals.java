package io.slipway.agent.container.process;

import io.slipway.agent.container.Freezer;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Pauses processes with SIGSTOP, through a shell that lets them go on when its input ends or the agent dies. */
final class StopSignals implements Freezer.Mechanism {
    private static final Logger LOG = LoggerFactory.getLogger(StopSignals.class);
    private static final int ROUNDS = 20;

    /** The holder of a terminal stops itself when it sees its child stopped, so the signal is sent twice. */
    private static final String KEEPER = """
        trap '' HUP INT TERM PIPE
        all=
        while read -r ids; do all="$ids $all"; kill -s STOP $ids; echo; done
        kill -s CONT $all; sleep 0.1; kill -s CONT $all
        """;

    private final Supplier<List<Long>> processes;
    private @Nullable Process keeper;

    StopSignals(Supplier<List<Long>> processes) {
        this.processes = processes;
    }

    @Override
    public void freeze() throws IOException {
        Process shell = new ProcessBuilder("/bin/sh", "-c", KEEPER)
                .redirectError(ProcessBuilder.Redirect.DISCARD)
                .start();
        keeper = shell;
        Set<Long> stopped = new HashSet<>();
        for (int round = 0; round < ROUNDS; round++) { // a process may have forked before its signal
            String fresh = processes.get().stream()
                    .filter(stopped::add)
                    .map(String::valueOf)
                    .collect(Collectors.joining(" "));
            if (fresh.isEmpty()) {
                return;
            }
            shell.getOutputStream().write((fresh + "\n").getBytes(StandardCharsets.US_ASCII));
            shell.getOutputStream().flush();
            if (shell.getInputStream().read() < 0) {
                break;
            }
        }
        throw new IOException("the processes of its task cannot be paused");
    }

    @Override
    public void thaw() {
        if (keeper != null) {
            try {
                keeper.getOutputStream().close();
            } catch (IOException e) {
                LOG.warn("the shell that has paused a task was killed", e);
            }
            keeper.onExit().join();
            keeper = null;
        }
    }
}
