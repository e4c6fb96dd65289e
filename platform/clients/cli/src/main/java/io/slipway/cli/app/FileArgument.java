package io.slipway.cli.app;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.definitions.file.Definition;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The option {@code -f} of a command that also takes its definition as an argument. */
public final class FileArgument {
    @Option(
            names = {"-f", "--file"},
            paramLabel = "FILE",
            description = "The same as the argument FILE.")
    private @Nullable String option;

    /** @throws CommandException unless exactly one of the two is given */
    public Definition read(Context context, @Nullable String argument) {
        String source = argument == null ? option : argument;
        if (source == null || (argument != null && option != null)) {
            throw CommandException.usage("expected one file with the definition, such as -f hello.json");
        }
        return Definition.read(context, source);
    }
}
