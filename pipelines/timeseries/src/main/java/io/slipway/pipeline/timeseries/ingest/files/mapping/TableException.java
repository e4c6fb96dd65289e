package io.slipway.pipeline.timeseries.ingest.files.mapping;

import java.util.List;

/** A file or the options for it cannot be used. */
public final class TableException extends RuntimeException {
    private final transient List<String> problems;

    /** @param problems all that is wrong, for users */
    public TableException(List<String> problems) {
        super(String.join("; ", problems));
        this.problems = List.copyOf(problems);
    }

    /** All that is wrong, for users. */
    public List<String> problems() {
        return problems;
    }
}
