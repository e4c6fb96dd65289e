package io.slipway.pipeline.timeseries.tables;

import java.util.ArrayList;
import java.util.List;

/**
 * What the user has to be asked and told about a file. Not thread-safe.
 *
 * @param assumptions questions that do not hold up a load: scripts rely on the reading of 0.1.0, which did not ask
 */
record Findings(List<Question> questions, List<Question> assumptions, List<String> remarks) {
    Findings() {
        this(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
    }

    void assume(Question question, String answer) {
        assumptions.add(question);
        remark(question.text() + " Assumed: " + answer + "; set " + question.option() + " to decide");
    }

    void ask(String option, String text, List<String> choices) {
        questions.add(new Question(option, text, choices));
    }

    void remark(String text) {
        remarks.add(text);
    }

    /** Adds a remark about some columns, unless there are none. */
    void remark(String what, List<String> columns, String advice) {
        if (!columns.isEmpty()) {
            remark(what + ": " + String.join(", ", columns) + "; " + advice);
        }
    }
}
