package io.slipway.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.cli.Cli;
import io.slipway.cli.CommandTree;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Terminal;
import io.slipway.node.command.Commands;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.runtime.version.Build;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

class MainTest {
    private final StringWriter out = new StringWriter();
    private final SimulatedTime time = new SimulatedTime();
    private final Context context = new Context(
            new Terminal(new PrintWriter(out), new PrintWriter(out), false, 100),
            InputStream.nullInputStream(),
            Map.of(),
            time,
            time::advance,
            (uri, tls) -> {
                throw new AssertionError("nobody is asked");
            });

    @Test
    void preparedHelpMatchesTheCommandTree() {
        int exitCode = Cli.run(context, new String[] {"--help"}, () -> {
            throw new AssertionError("no command is built");
        });

        assertThat(exitCode).isZero();
        assertThat(out.toString().lines()).allMatch(line -> line.length() < 100);
        assertThat(words(out.toString()))
                .as("help.txt in platform/clients/cli has to say what the commands say")
                .isEqualTo(words(
                        CommandTree.commandLine(context, Commands.all(Map.of())).getUsageMessage()));
    }

    /** Line breaks differ. */
    private static String words(String text) {
        return text.replaceAll("(?<=127.0.0.1:)\\s+", "")
                .replaceAll("\\s+", " ")
                .strip();
    }

    @Test
    void withoutACommandPrintsHelpAndFails() {
        assertThat(Cli.run(context, new String[0], () -> Commands.all(Map.of())))
                .isEqualTo(2);
        assertThat(out.toString()).startsWith("Usage: slipway").contains("  restore", "  app ");
    }

    @Test
    void everyCommandPrintsTheVersion() {
        assertThat(Cli.run(context, new String[] {"--version"}, () -> Commands.all(Map.of())))
                .isZero();
        assertThat(Cli.run(context, new String[] {"app", "list", "-V"}, () -> Commands.all(Map.of())))
                .isZero();
        assertThat(out.toString().lines()).hasSize(2).allMatch(line -> line.startsWith("slipway " + Build.VERSION));
    }

    @Test
    void backupRestoreIsRestore() {
        assertThat(Cli.run(context, new String[] {"backup", "restore", "--help"}, () -> Commands.all(Map.of())))
                .isZero();
        assertThat(out.toString()).startsWith("Usage: slipway restore");
    }

    @Test
    void aCommandThatIsCreatedAloneHasTheHelpOfTheWholeTree() {
        CommandLine tree = CommandTree.commandLine(context, List.of());
        tree.getSubcommands()
                .forEach((noun, verbs) -> verbs.getSubcommands().forEach((verb, _) -> {
                    out.getBuffer().setLength(0);
                    Cli.run(context, new String[] {noun, verb, "--help"}, List::of);
                    String alone = out.toString();
                    out.getBuffer().setLength(0);
                    tree.execute(noun, verb, "--help");
                    assertThat(alone).isNotEmpty().isEqualTo(out.toString());
                }));
    }
}
