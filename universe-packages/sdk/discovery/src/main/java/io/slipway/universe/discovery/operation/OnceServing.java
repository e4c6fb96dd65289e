package io.slipway.universe.discovery.operation;

import io.slipway.runtime.time.Retry;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Starts an operation when the node serves clients. A plan repeats an operation that a crash has interrupted as soon as
 * the new process answers, which is long before the server has started in it.
 */
public record OnceServing(BooleanSupplier serves, NodeOperation operation) implements NodeOperation {
    private static final long POLL_INTERVAL_MS = 250;

    /** Makes all operations wait. Questions and reports are still answered at once. */
    public static Map<String, NodeOperation> all(BooleanSupplier serves, Map<String, NodeOperation> operations) {
        Map<String, NodeOperation> all = new LinkedHashMap<>(operations);
        all.replaceAll((name, each) -> Questions.isQuestion(name) ? each : new OnceServing(serves, each));
        return all;
    }

    @Override
    public String run(Map<String, String> parameters, Progress progress) throws InterruptedException {
        if (!serves.getAsBoolean()) {
            progress.report(0, 1, "nodes started");
            Retry.every(Duration.ofMillis(POLL_INTERVAL_MS)).await(serves::getAsBoolean);
        }
        progress.report(0, 0, "");
        return operation.run(parameters, progress);
    }
}
