package io.slipway.universe.discovery.operation;

import io.slipway.client.NodeOperations.Step;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Runs the operations of one node, one at a time, each on a thread of its own. Remembers how the last ones ended, until
 * the process ends. Thread-safe.
 */
final class Operations {
    private static final int MAX_REMEMBERED = 100;

    private final Map<String, NodeOperation> operations;
    private final Map<String, Run> runs = new LinkedHashMap<>();
    private @Nullable String current;
    private @Nullable Thread worker;

    Operations(Map<String, NodeOperation> operations) {
        Map<String, NodeOperation> work = new TreeMap<>(operations);
        work.keySet().removeIf(Questions::isQuestion);
        this.operations = Map.copyOf(work);
    }

    /** By name, in alphabetical order. */
    Map<String, NodeOperation> all() {
        return new TreeMap<>(operations);
    }

    synchronized Optional<Run> find(String step) {
        return Optional.ofNullable(runs.get(step));
    }

    /** The id of the step that runs now. */
    synchronized Optional<String> current() {
        return Optional.ofNullable(current);
    }

    /**
     * Starts a step that is wanted, unless it was started before, and interrupts one that is not.
     *
     * @return its run; empty if another step is running
     * @throws IllegalArgumentException if the node has no such operation
     */
    synchronized Optional<Run> follow(Step step) {
        Run known = runs.get(step.id());
        if (known != null || !step.wanted()) {
            if (!step.wanted() && step.id().equals(current) && worker != null) {
                worker.interrupt();
            }
            return Optional.of(known == null ? Run.started(step).ended(Run.Status.STOPPED, "not started") : known);
        }
        NodeOperation operation = operations.get(step.operation());
        if (operation == null) {
            throw new IllegalArgumentException("this node has no operation '" + step.operation() + "', only "
                    + all().keySet() + "; update the service if a newer version has it");
        }
        if (current != null) {
            return Optional.empty();
        }
        Run run = Run.started(step);
        remember(run);
        current = step.id();
        Thread thread = new Thread(() -> run(step, operation), "operation-" + step.operation());
        thread.setDaemon(true);
        worker = thread;
        thread.start();
        return Optional.of(run);
    }

    private void run(Step step, NodeOperation operation) {
        Run.Status status = Run.Status.FAILED;
        String result = "";
        try {
            result = operation.run(step.parameters(), (done, total, unit) -> advance(step.id(), done, total, unit));
            status = Run.Status.COMPLETE;
        } catch (InterruptedException e) {
            status = Run.Status.STOPPED;
            result = "stopped by the operator";
        } catch (RuntimeException | LinkageError e) {
            result = Objects.requireNonNullElse(e.getMessage(), e.toString());
        } finally {
            end(step.id(), status, result);
        }
    }

    private synchronized void advance(String step, long done, long total, String unit) {
        runs.computeIfPresent(step, (id, run) -> run.advanced(done, total, unit));
    }

    private synchronized void end(String step, Run.Status status, String result) {
        runs.computeIfPresent(step, (id, run) -> run.ended(status, result));
        current = null;
        worker = null;
    }

    private void remember(Run run) {
        if (runs.size() >= MAX_REMEMBERED) {
            runs.remove(runs.keySet().iterator().next());
        }
        runs.put(run.step(), run);
    }
}
