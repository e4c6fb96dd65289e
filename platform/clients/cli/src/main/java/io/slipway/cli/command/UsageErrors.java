package io.slipway.cli.command;

import io.slipway.definitions.DeployException;
import io.slipway.runtime.words.Suggestions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine;

/** Reports usage errors: what is wrong, what was probably meant, and where the usage is described. Exit code 2. */
record UsageErrors(String program) implements CommandLine.IParameterExceptionHandler {
    @Override
    public int handleParseException(CommandLine.ParameterException failure, String[] args) {
        CommandLine command = failure.getCommandLine();
        boolean json = CommandErrors.wantsJson(List.of(args));
        if (isSubcommandMissing(failure) && !json) {
            command.usage(command.getErr());
            return 2;
        }
        List<String> lines = new ArrayList<>(List.of(message(failure) + "."));
        List<String> similar = similar(failure);
        if (!similar.isEmpty()) {
            lines.add("Did you mean " + String.join(" or ", similar) + "?");
        }
        if (failure instanceof CommandLine.UnmatchedArgumentException unmatched
                && unmatched.isUnknownOption()
                && command.getCommandName().equals("exec")) {
            lines.add("To pass options to the command in the task, put -- before that command.");
        }
        lines.add("Run '" + command.getCommandSpec().qualifiedName() + " --help' for usage.");
        String text = String.join("\n", lines);
        command.getErr()
                .println(
                        json
                                ? CommandErrors.json(text, DeployException.Code.INVALID.text(), 2, 0)
                                : program + ": " + text);
        command.getErr().flush();
        return 2;
    }

    /** picocli reports it with the base class; all other errors have subclasses. */
    private static boolean isSubcommandMissing(CommandLine.ParameterException failure) {
        CommandLine command = failure.getCommandLine();
        Object own = command.getCommand();
        return failure.getClass() == CommandLine.ParameterException.class
                && !command.getSubcommands().isEmpty()
                && !(own instanceof Runnable)
                && !(own instanceof Callable<?>);
    }

    /** The most similar commands or options. */
    private static List<String> similar(CommandLine.ParameterException failure) {
        if (!(failure instanceof CommandLine.UnmatchedArgumentException unmatched)) {
            return List.of();
        }
        List<String> names = unmatched.getSuggestions();
        if (unmatched.isUnknownOption()) {
            return names.isEmpty() ? similarOption(unmatched).stream().toList() : names;
        }
        String parent = failure.getCommandLine().getCommandSpec().qualifiedName();
        return names.stream().map(name -> parent + " " + name).toList();
    }

    /** The most similar option, for cases where picocli has no suggestion: it only compares the first letters. */
    private static Optional<String> similarOption(CommandLine.UnmatchedArgumentException failure) {
        List<String> known = failure.getCommandLine().getCommandSpec().options().stream()
                .filter(option -> !option.hidden())
                .map(CommandLine.Model.OptionSpec::longestName)
                .toList();
        return Suggestions.nearest(failure.getUnmatched().get(0).split("=", 2)[0], known);
    }

    private static String message(CommandLine.ParameterException failure) {
        if (failure instanceof CommandLine.UnmatchedArgumentException unmatched
                && !unmatched.getUnmatched().isEmpty()) {
            String first = unmatched.getUnmatched().get(0);
            boolean group = !failure.getCommandLine().getSubcommands().isEmpty();
            return unmatched.isUnknownOption()
                    ? "unknown option '" + first + "'"
                    : group ? "unknown command '" + first + "'" : "unexpected argument '" + first + "'";
        }
        return String.valueOf(failure.getMessage())
                .replaceFirst(" is not an? (?:int|long)$", " is not a whole number")
                .replaceFirst(" is not a double$", " is not a number");
    }
}
