package io.slipway.testrunner;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The jobs that have not started, for several threads. What is scarce goes to one job at a time. */
final class JobQueue {
    private static final int SMALL_MACHINE_PROCESSORS = 3;

    private final List<Job> waiting;
    private final Predicate<Job> fits;
    private final Set<Job.Scarce> inUse = EnumSet.noneOf(Job.Scarce.class);

    JobQueue(List<Job> jobs) {
        this(jobs, job -> true);
    }

    /** @param fits whether there is still time for a job */
    private JobQueue(List<Job> jobs, Predicate<Job> fits) {
        this.fits = fits;
        waiting = new ArrayList<>(jobs);
    }

    /** Queues to empty one after the other. On a small machine, nothing runs beside a job that fills it. */
    static List<JobQueue> inTurn(List<Job> jobs, int processors, Predicate<Job> fits) {
        Predicate<Job> alone =
                job -> processors <= SMALL_MACHINE_PROCESSORS && job.needs().contains(Job.Scarce.PROCESSORS);
        return Stream.of(alone.negate(), alone)
                .map(turn -> new JobQueue(jobs.stream().filter(turn).toList(), fits))
                .toList();
    }

    /** Returns the next job that can run now. Jobs that cannot are left to the thread that has what they need. */
    synchronized Optional<Job> take() {
        Optional<Job> next = waiting.stream()
                .filter(job -> Collections.disjoint(inUse, job.needs()) && fits.test(job))
                .findFirst();
        next.ifPresent(job -> {
            waiting.remove(job);
            inUse.addAll(job.needs());
        });
        return next;
    }

    synchronized void finished(Job job) {
        inUse.removeAll(job.needs());
    }
}
