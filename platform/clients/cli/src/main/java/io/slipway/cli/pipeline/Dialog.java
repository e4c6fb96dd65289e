package io.slipway.cli.pipeline;

import io.slipway.cli.command.CommandException;
import io.slipway.cli.connection.Context;
import io.slipway.cli.terminal.Terminal;
import io.slipway.client.Timeseries;
import java.time.ZoneId;
import java.util.List;

/**
 * Asks the user about a file.
 *
 * @param typed whether somebody types the input
 */
record Dialog(Context context, boolean typed) {
    private static final int SHOWN_CHOICES = 30;

    static Dialog of(Context context) {
        return new Dialog(context, System.in.equals(context.in()) && Terminal.inputIsTyped());
    }

    /**
     * Asks a question of the pipeline.
     *
     * @throws CommandException if nobody types, with the option that answers it
     */
    String answer(Timeseries.Question question) {
        String option = question.option();
        List<String> choices = question.choices();
        String proposal = option.equals("zone") ? ZoneId.systemDefault().getId() : "";
        StringBuilder text = new StringBuilder(question.text());
        for (int i = 0; i < Math.min(SHOWN_CHOICES, choices.size()); i++) {
            text.append("\n  ").append(i + 1).append("  ").append(choices.get(i));
        }
        if (!typed) {
            throw CommandException.usage(text + "\nSet --" + option + ".");
        }
        context.terminal().note(text.toString());
        while (true) {
            String answer = line("--" + option + (proposal.isEmpty() ? ": " : " [" + proposal + "]: "));
            if (answer.isEmpty()) {
                if (!proposal.isEmpty()) {
                    return proposal;
                }
            } else if (answer.matches("\\d{1,3}")
                    && Integer.parseInt(answer) <= choices.size()
                    && !answer.equals("0")) {
                return choices.get(Integer.parseInt(answer) - 1);
            } else {
                return answer;
            }
        }
    }

    private String line(String prompt) {
        context.terminal().err().print(prompt);
        context.terminal().err().flush();
        return context.line().strip();
    }
}
