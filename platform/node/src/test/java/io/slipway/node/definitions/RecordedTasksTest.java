package io.slipway.node.definitions;

import io.slipway.testing.Checkout;
import io.slipway.testing.GeneratedFile;
import java.io.IOException;
import java.nio.file.Files;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/**
 * Definitions lead to the tasks, requirements, wishes and errors that were recorded for them. The inputs are copies of the examples, the manual's definitions and the rendered
 * packages, and further cases for the remaining fields. A difference means that a stored definition would run differently after an upgrade.
 */
class RecordedTasksTest {
    private static final String FOLDER = "platform/node/src/test/resources/recorded-tasks/";

    @Test
    void definitionsLeadToWhatWasRecorded() throws IOException {
        GeneratedFile.check(
                FOLDER + "results.txt",
                Files.readAllLines(Checkout.path(FOLDER + "definitions.jsonl")).stream()
                        .map(Recording::of)
                        .collect(Collectors.joining()));
    }
}
