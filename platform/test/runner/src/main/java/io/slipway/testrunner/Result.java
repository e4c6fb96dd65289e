package io.slipway.testrunner;

import java.net.URLDecoder;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/**
 * The outcome of one test.
 *
 * @param detail why it failed or was skipped
 */
record Result(Outcome outcome, String test, String detail) {
    enum Outcome {
        PASSED,
        FAILED,
        SKIPPED
    }

    static Result failed(String test, String detail) {
        return new Result(Outcome.FAILED, test, detail);
    }

    /** Reads what {@link #toLine} has written. */
    static Result ofLine(String line) {
        String[] fields = line.split(" ", -1);
        return new Result(
                Outcome.valueOf(fields[0]),
                URLDecoder.decode(fields[1], StandardCharsets.UTF_8),
                URLDecoder.decode(fields[2], StandardCharsets.UTF_8));
    }

    String toLine() {
        return outcome + " " + URLEncoder.encode(test, StandardCharsets.UTF_8) + " "
                + URLEncoder.encode(detail, StandardCharsets.UTF_8);
    }
}
