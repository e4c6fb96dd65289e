package io.slipway.cli.connection;

import io.slipway.cli.command.CommandException;
import java.util.function.Supplier;
import picocli.CommandLine.Option;

/** The option {@code --yes}, and the question that it answers. */
public final class Consent {
    @Option(names = "--yes", description = "Do not ask for confirmation.")
    private boolean yes;

    /** Whether an option has answered the question before it is known. */
    public boolean isGiven() {
        return yes;
    }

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
}
