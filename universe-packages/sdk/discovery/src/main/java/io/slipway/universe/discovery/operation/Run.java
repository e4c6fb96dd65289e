package io.slipway.universe.discovery.operation;

import io.slipway.client.NodeOperations;
import io.slipway.client.NodeOperations.Step;
import io.slipway.client.ServicePlan;
import java.util.Optional;

/**
 * How far a node is with a step. Immutable.
 *
 * @param step the id of the step
 * @param operation its operation
 * @param status whether it has ended, and how
 * @param result what it achieved or why it failed; empty while it runs
 * @param done finished units of work
 * @param total all units; 0 if that is unknown
 * @param unit what is counted; empty before the first report
 */
record Run(String step, String operation, Status status, String result, long done, long total, String unit) {
    /** Only {@link #RUNNING} changes. */
    enum Status {
        RUNNING,
        COMPLETE,
        FAILED,
        STOPPED
    }

    static Run started(Step step) {
        return new Run(step.id(), step.operation(), Status.RUNNING, "", 0, 0, "");
    }

    Run ended(Status how, String why) {
        return new Run(step, operation, how, why, done, total, unit);
    }

    Run advanced(long nowDone, long nowTotal, String nowUnit) {
        return new Run(step, operation, status, result, nowDone, nowTotal, nowUnit);
    }

    NodeOperations.Run report() {
        return new NodeOperations.Run(
                step,
                operation,
                status.name(),
                result,
                unit.isEmpty() ? Optional.empty() : Optional.of(new ServicePlan.Progress(done, total, unit)));
    }
}
