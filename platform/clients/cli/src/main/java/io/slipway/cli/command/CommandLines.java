package io.slipway.cli.command;

import io.slipway.cli.terminal.Terminal;
import io.slipway.runtime.version.Build;
import java.lang.reflect.Constructor;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine;

/** Creates and configures the command lines of Slipway, so that all commands behave in the same way. */
public final class CommandLines {
    private static final int WIDTH_MAX = 120;

    private CommandLines() {}

    /** Creates commands. Those with a constructor for the context get it; the others have one without parameters. */
    public static CommandLine.IFactory factory(Object context) {
        return new ContextFactory(context);
    }

    private record ContextFactory(Object context) implements CommandLine.IFactory {
        @Override
        public <K> K create(Class<K> type) throws Exception {
            try {
                Constructor<K> constructor = type.getDeclaredConstructor(context.getClass());
                constructor.setAccessible(true);
                return constructor.newInstance(context);
            } catch (NoSuchMethodException e) {
                return CommandLine.defaultFactory().create(type);
            }
        }
    }

    /**
     * Sets the output, the help format and the error handling of a command line. Call it when all subcommands have been
     * added: picocli passes these settings on to the subcommands that exist.
     *
     * @param program how error messages begin, such as {@code slipway install}
     * @param errors handles exceptions of commands
     */
    public static void configure(
            CommandLine line, Terminal terminal, String program, CommandLine.IExecutionExceptionHandler errors) {
        joinFooters(line);
        provideVersion(line);
        line.setOut(terminal.out());
        line.setErr(terminal.err());
        line.setUsageHelpWidth(Math.min(WIDTH_MAX, terminal.width()));
        line.setParameterExceptionHandler(new UsageErrors(program));
        line.setExecutionExceptionHandler(errors);
    }

    private static void provideVersion(CommandLine line) {
        line.getCommandSpec()
                .versionProvider(() -> new String[] {"slipway " + Build.own().text()});
        line.getSubcommands().values().forEach(CommandLines::provideVersion);
    }

    /** Joins the sentences of footers, so that they wrap at the width of the terminal. Examples stay as they are. */
    private static void joinFooters(CommandLine line) {
        CommandLine.Model.UsageMessageSpec usage = line.getCommandSpec().usageMessage();
        // picocli expands variables again in what is set, such as the ${name} of an example.
        usage.footer(Stream.of(paragraphs(usage.footer()))
                .map(one -> one.replace("$", "$$"))
                .toArray(String[]::new));
        line.getSubcommands().values().forEach(CommandLines::joinFooters);
    }

    private static String[] paragraphs(String[] lines) {
        List<String> all = new ArrayList<>();
        for (String line : lines) {
            String before = all.isEmpty() ? "" : all.get(all.size() - 1);
            boolean continues = before.matches("(%n)?[^ ].*[^.:]") && line.matches("[^ %].*");
            if (continues) {
                all.set(all.size() - 1, before + " " + line);
            } else {
                all.add(line);
            }
        }
        return all.toArray(String[]::new);
    }
}
