package io.slipway.installer.cli;

import io.slipway.cli.terminal.Terminal;
import io.slipway.installer.report.ProgressListener;
import io.slipway.installer.ssh.Prompts;
import io.slipway.runtime.time.Clock;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;

/**
 * The environment of an installer command.
 *
 * @param folder the folder that relative file names refer to
 * @param prompts asks for secrets
 * @param questions asks other questions
 * @param listener gets the progress as data
 */
public record InstallerContext(
        Terminal terminal,
        Map<String, String> environment,
        Path folder,
        Clock clock,
        Prompts prompts,
        Questions questions,
        ProgressListener listener) {
    /** Without a listener for the progress. */
    public InstallerContext(
            Terminal terminal,
            Map<String, String> environment,
            Path folder,
            Clock clock,
            Prompts prompts,
            Questions questions) {
        this(terminal, environment, folder, clock, prompts, questions, ProgressListener.NONE);
    }

    /** The same for a command that the web page runs: there only secrets are asked for. */
    InstallerContext with(Terminal otherTerminal, Prompts otherPrompts, ProgressListener otherWatcher) {
        return new InstallerContext(
                otherTerminal,
                environment,
                folder,
                clock,
                otherPrompts,
                (question, otherwise) -> Optional.empty(),
                otherWatcher);
    }

    /** Asks questions whose answers are shown. */
    @FunctionalInterface
    public interface Questions {
        /** Returns the answer, or {@code otherwise} for an empty one; empty if nobody can be asked. */
        Optional<String> ask(String question, String otherwise);
    }

    /** The context of this process. */
    public static InstallerContext ofProcess() {
        Map<String, String> environment = System.getenv();
        return new InstallerContext(
                Terminal.ofProcess(environment),
                environment,
                Path.of("").toAbsolutePath(),
                Clock.system(),
                Terminal::askSecret,
                Terminal::ask);
    }

    /** Who runs the installer, for the messages of colleagues. */
    String user() {
        String name = System.getProperty("user.name");
        try {
            return name + "@" + InetAddress.getLocalHost().getHostName();
        } catch (UnknownHostException e) {
            return name;
        }
    }

    /** The home folder of the user. */
    public Path home() {
        String home = environment.get("HOME");
        return Path.of(home == null ? System.getProperty("user.home", "/") : home);
    }
}
