package io.slipway.node.process;

import io.slipway.runtime.process.Subprocess;
import java.io.File;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports the state of this process to systemd, if its unit has {@code Type=notify} (systemd sets {@code
 * NOTIFY_SOCKET}).
 *
 * <p>The socket takes datagrams, which Java cannot send over a Unix socket. So the program {@code systemd-notify} sends
 * them, as a child of this process, for which the unit needs {@code NotifyAccess=all}. A failed notification is logged
 * and has no other effect.
 *
 * <p>Before version 246 that program exited at once, and systemd ignored the message unless it identified the sender
 * quickly enough. With those versions a process that is ready reports it ten times, one second apart.
 *
 * @see <a href="https://www.freedesktop.org/software/systemd/man/latest/sd_notify.html">sd_notify</a>
 */
public final class SystemdNotifier {
    private static final Logger LOG = LoggerFactory.getLogger(SystemdNotifier.class);
    private static final String PROGRAM = "systemd-notify";
    private static final long LIMIT_SECONDS = 5;

    /** Sends a message once and exits with the result; continues in the background where once is not enough. */
    private static final String SCRIPT = """
        "$0" "$@" || exit
        [ "$1" = READY=1 ] || exit 0
        version=$("$0" --version 2>/dev/null | sed -n '1s/^systemd \\([0-9]*\\).*/\\1/p')
        [ "${version:-246}" -lt 246 ] || exit 0
        (for time in 2 3 4 5 6 7 8 9 10; do sleep 1; "$0" READY=1; done) </dev/null >/dev/null 2>&1 &
        """;

    private final Map<String, String> environment;

    /** @param environment the variables of this process */
    public SystemdNotifier(Map<String, String> environment) {
        this.environment = environment;
    }

    /** With the environment of this process. */
    public static SystemdNotifier ofProcess() {
        return new SystemdNotifier(System.getenv());
    }

    /**
     * The process is ready.
     *
     * @param status a line for {@code systemctl status}
     */
    void ready(String status) {
        send("READY=1", "STATUS=" + status);
    }

    /** The process has begun to stop. */
    void stopping() {
        send("STOPPING=1");
    }

    private void send(String... assignments) {
        if (environment.getOrDefault("NOTIFY_SOCKET", "").isEmpty()) {
            return;
        }
        Optional<Path> program = program();
        if (program.isEmpty()) {
            LOG.warn(
                    "systemd waits for {}, but {} is not on the PATH; install it, or set Type=exec in the unit",
                    assignments[0],
                    PROGRAM);
            return;
        }
        List<String> command =
                new ArrayList<>(List.of("sh", "-c", SCRIPT, program.get().toString()));
        command.addAll(List.of(assignments));
        try {
            int exitCode = Subprocess.of(command)
                    .environment(variables -> variables.putAll(environment))
                    .timeout(Duration.ofSeconds(LIMIT_SECONDS))
                    .run()
                    .exitCode();
            if (exitCode != 0) {
                LOG.warn(
                        "{} exited with {}; systemd may not have received {}",
                        program.get(),
                        exitCode,
                        String.join(" ", assignments));
            }
        } catch (Subprocess.TimedOutException | InterruptedIOException e) {
            LOG.warn("{} has not ended in time; systemd may not have received {}", PROGRAM, List.of(assignments));
        } catch (IOException e) {
            LOG.warn("{} cannot be run; systemd has not received {}", program.get(), String.join(" ", assignments), e);
        }
    }

    private Optional<Path> program() {
        for (String folder : environment.getOrDefault("PATH", "/usr/bin:/bin").split(File.pathSeparator, -1)) {
            Path candidate = Path.of(folder, PROGRAM);
            if (!folder.isEmpty() && Files.isExecutable(candidate)) {
                return Optional.of(candidate);
            }
        }
        return Optional.empty();
    }
}
