package io.slipway.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.cli.CommandTree;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Terminal;
import io.slipway.installer.cli.InstallerCommands;
import io.slipway.installer.cli.InstallerContext;
import io.slipway.installer.ssh.Prompts;
import io.slipway.runtime.testing.SimulatedTime;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;

/** The command reference matches the help of the commands. */
class CommandPageTest {
    private static final Path PAGE = Checkout.path("docs/reference/commands.md");
    private static final String CONTENTS = "\n## Contents\n";

    @Test
    void referenceMatchesTheCommandTree() throws IOException {
        String page = Files.readString(PAGE);
        String expected = CommandPage.of(page.substring(0, page.indexOf(CONTENTS)), nouns());
        Path written = Files.createDirectories(Path.of("target")).resolve("commands.md");
        Files.writeString(written, expected);

        assertThat(page)
                .as("commands changed: cp platform/node/target/commands.md docs/reference/commands.md")
                .isEqualTo(expected);
    }

    /** The installer is a separate program; the command tree of this module has a placeholder for it. */
    static List<CommandLine> nouns() {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        SimulatedTime time = new SimulatedTime();
        Context context = new Context(
                new Terminal(nowhere, nowhere, false, 100),
                InputStream.nullInputStream(),
                Map.of(),
                time,
                time::advance,
                (uri, tls) -> {
                    throw new AssertionError("nobody is asked");
                });
        CommandLine installer = InstallerCommands.commandLine(new InstallerContext(
                new Terminal(nowhere, nowhere),
                Map.of(),
                Path.of(""),
                Clock.system(),
                Prompts.none(),
                (question, otherwise) -> Optional.empty()));
        return CommandTree.commandLine(context, Commands.all(Map.of())).getSubcommands().entrySet().stream()
                .map(one ->
                        Objects.requireNonNullElse(installer.getSubcommands().get(one.getKey()), one.getValue()))
                .toList();
    }
}
