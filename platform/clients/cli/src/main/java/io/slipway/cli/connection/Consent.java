package io.slipway.cli.connection;

import io.slipway.cli.command.CommandException;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The option {@code --yes}, and the question that it answers. */
public final class Consent {
    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    /**
     * Returns if the user agrees.
     *
     * @param question only called if it is asked
     * @param otherwise what the user gets to know otherwise, such as "nothing was deleted"
     * @throws CommandException if the user declines, or cannot be asked
     */
    public void require(Context context, Supplier<String> question, String otherwise) {
        if (yes) {
            return;
        }
        Confirmation.Answer answer = new Confirmation(context).ask(question.get());
        if (answer == Confirmation.Answer.NOBODY_THERE) {
            throw CommandException.usage(
                    otherwise + ", because there is no terminal to ask for confirmation; use --yes.");
        }
        if (answer == Confirmation.Answer.NO) {
            throw new CommandException(otherwise + ".");
        }
    }

    /**
     * The same for commands that did not ask in 0.1.0. Scripts that rely on that get a warning, and go on.
     *
     * @param what such as {@code /shop/db with its data}
     */
    public void requireToDelete(Context context, String what) {
        Confirmation.Answer answer =
                yes ? Confirmation.Answer.YES : new Confirmation(context).ask("Delete " + what + "?");
        if (answer == Confirmation.Answer.NO) {
            throw new CommandException("nothing was deleted.");
        }
        if (answer == Confirmation.Answer.NOBODY_THERE) {
            context.terminal().note("slipway: warning: deleting " + what + " without confirmation; add --yes.");
        }
    }

    /** Whether there is neither {@code --yes} nor a terminal, as in a script that was written for 0.1.0. */
    public boolean isUnattended(Context context) {
        return !yes && !new Confirmation(context).isPossible();
    }
}
