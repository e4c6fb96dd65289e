package io.slipway.testrunner;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The jobs that have not started, for several threads. Only one job at a time gets the default ports of agents. */
final class JobQueue {
    private final List<Job> waiting;
    private boolean defaultPortsInUse;

    JobQueue(List<Job> jobs) {
        waiting = new ArrayList<>(jobs);
    }

    /** Returns the next job that can run now. Jobs that cannot are left to the thread that has the default ports. */
    synchronized Optional<Job> take() {
        Optional<Job> next = waiting.stream()
                .filter(job -> !(defaultPortsInUse && job.usesDefaultPorts()))
                .findFirst();
        next.ifPresent(job -> {
            waiting.remove(job);
            defaultPortsInUse |= job.usesDefaultPorts();
        });
        return next;
    }

    synchronized void finished(Job job) {
        if (job.usesDefaultPorts()) {
            defaultPortsInUse = false;
        }
    }
}
