package io.slipway.pipeline.timeseries.ingest.files.mapping;

import java.util.Collection;

/** A tag, and the column with its values. */
record TagColumn(String name, String column) {
    /** Columns such as {@code tag.time} have tags that would otherwise have the name of another column. */
    static TagColumn of(String column) {
        return new TagColumn(column.replaceFirst("^tags?\\.(?=.)", ""), column);
    }

    /** Reads {@code COLUMN} or {@code NAME=COLUMN}. */
    static TagColumn parse(String text, Collection<String> columns) {
        int equals = text.indexOf('=');
        return equals < 1 || columns.contains(text)
                ? of(text)
                : new TagColumn(text.substring(0, equals), text.substring(equals + 1));
    }

    /** The text for {@link #parse}. */
    String option() {
        return equals(of(column)) ? column : name + "=" + column;
    }
}
