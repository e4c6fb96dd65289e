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
    void theHelpHasTheDozenCommandsOfDailyWorkOnOneScreen() {
        int exitCode = Cli.run(context, new String[] {"--help"}, () -> {
            throw new AssertionError("no command is built");
        });
        String first = out.toString();
        out.getBuffer().setLength(0);

        assertThat(exitCode).isZero();
        assertThat(first.lines()).hasSizeLessThan(24).allMatch(line -> line.length() < 80);
        assertThat(first).contains("slipway help all ");
        assertThat(Cli.run(context, new String[] {"help", "all"}, () -> Commands.all(Map.of())))
                .isZero();
        assertThat(daily(first)).hasSize(12).isEqualTo(daily(out.toString()));
        assertThat(CommandTree.commandLine(context, Commands.all(Map.of()))
                        .getSubcommands()
                        .keySet())
                .allSatisfy(name -> assertThat(out.toString()).contains("\n  " + name + " "));
    }

    private static List<String> daily(String help) {
        return help.lines()
                .dropWhile(line -> !line.equals("Daily work:"))
                .takeWhile(line -> !line.isEmpty())
                .filter(line -> line.matches("  \\w.*"))
                .map(line -> line.strip().split(" ", 2)[0])
                .toList();
    }

    @Test
    void withoutACommandPrintsHelpAndFails() {
        assertThat(Cli.run(context, new String[0], () -> Commands.all(Map.of())))
                .isEqualTo(2);
        assertThat(out.toString()).startsWith("Usage: slipway").contains("slipway help all", "  app ");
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
