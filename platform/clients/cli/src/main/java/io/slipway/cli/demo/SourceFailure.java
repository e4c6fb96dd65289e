package io.slipway.cli.demo;

import io.slipway.client.App;
import io.slipway.client.SlipwayClient;
import io.slipway.client.TaskFailure;
import io.slipway.deploy.watch.LastOutput;
import java.util.List;
import java.util.Optional;

/** Finds out why the source program failed. It has its own exit codes for errors that a retry does not fix. */
final class SourceFailure {
    private static final String MARK = " failed: ";
    private static final int LINES = 100;

    private final SlipwayClient client;

    SourceFailure(SlipwayClient client) {
        this.client = client;
    }

    /** The reason; empty if it has not failed. */
    String describe() {
        Optional<TaskFailure> failure = client.apps().find(SourceApp.ID).flatMap(App::lastFailure);
        int code = failure.flatMap(TaskFailure::exitCode).orElse(0);
        if (failure.isEmpty() || (code != 1 && code != 2)) {
            return "";
        }
        List<String> lines = LastOutput.of(
                        client, failure.get().agentId(), failure.get().taskId(), LINES)
                .stream()
                .flatMap(output -> output.lines().stream())
                .toList();
        return lines.stream()
                .filter(line -> line.contains(MARK))
                .map(line -> line.substring(line.indexOf(MARK) + MARK.length()))
                .findFirst()
                .orElseGet(() -> "it ended with exit code " + code
                        + (lines.isEmpty() ? "" : " after it printed: " + lines.get(lines.size() - 1)));
    }
}
