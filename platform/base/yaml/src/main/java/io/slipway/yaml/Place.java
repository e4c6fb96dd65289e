package io.slipway.yaml;

import io.slipway.runtime.text.EscapedText;
import io.slipway.runtime.text.TextException;

/**
 * Where something was written.
 *
 * @param line counted from 1; 0 for the whole file
 */
public record Place(String file, int line) {
    /** @param cause what is wrong and what to do, without a full stop */
    public TextException wrong(String cause) {
        return new TextException(file, line, 0, EscapedText.line(cause));
    }

    @Override
    public String toString() {
        return line == 0 ? file : file + ":" + line;
    }
}
