package io.slipway.cli.connection;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.terminal.Terminal;
import java.util.Locale;

/** Asks a yes-or-no question. */
public final class Confirmation {
    /** The answer. */
    public enum Answer {
        /** Yes. */
        YES,
        /** No. */
        NO,
        /** The input is not a terminal. */
        NOBODY_THERE
    }

    private final Context context;
    private final boolean typed;

    /** @param context has the input and the terminal */
    public Confirmation(Context context) {
        this(context, context.in().equals(System.in) && Terminal.inputIsTyped());
    }

    /** @param typed whether the input is typed */
    Confirmation(Context context, boolean typed) {
        this.context = context;
        this.typed = typed;
    }

    /** Asks the question. Everything except yes counts as no. */
    public Answer ask(String question) {
        if (!typed) {
            return Answer.NOBODY_THERE;
        }
        context.terminal().err().print(question + " [y/N] ");
        context.terminal().err().flush();
        try {
            String answer = context.line().strip().toLowerCase(Locale.ROOT);
            return answer.equals("y") || answer.equals("yes") ? Answer.YES : Answer.NO;
        } catch (CommandException e) {
            return Answer.NO; // end of input
        }
    }
}
