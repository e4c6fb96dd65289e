package io.slipway.pipeline.timeseries.ingest.files.mapping;

import io.slipway.client.Timeseries.Question;
import java.util.ArrayList;
import java.util.List;

/** What the user has to be asked and told about a file. Not thread-safe. */
record Findings(List<Question> questions, List<String> remarks) {
    Findings() {
        this(new ArrayList<>(), new ArrayList<>());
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
