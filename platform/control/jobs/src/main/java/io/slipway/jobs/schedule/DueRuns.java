package io.slipway.jobs.schedule;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * Decides what becomes of the runs of a schedule that are due. A pure function of the schedule, the last nominal time
 * that was decided, the present time, and the other runs of the job.
 */
public final class DueRuns {
    /** At most so many missed runs are started or recorded, the latest ones. */
    public static final int MISSED_MAX = 100;

    /** A run that is later than this was missed. A failover of the masters takes less. */
    public static final Duration ON_TIME = Duration.ofSeconds(60);

    private final Schedule schedule;
    private final Instant now;
    private final List<DueRun> decided = new ArrayList<>();
    private boolean active;
    private boolean waiting;

    /**
     * The other runs of the job.
     *
     * @param active whether one has been started and has not ended
     * @param waiting whether one waits for others to end
     */
    public record Others(boolean active, boolean waiting) {
        /** There are none. */
        public static final Others NONE = new Others(false, false);
    }

    private DueRuns(Schedule schedule, Instant now, Others others) {
        this.schedule = schedule;
        this.now = now;
        this.active = others.active;
        this.waiting = others.waiting;
    }

    /**
     * The nominal times after {@code lastNominal} that have come, in order, each with what becomes of it.
     *
     * @param job the id of the job
     * @param lastNominal the latest nominal time for which this was decided before
     */
    public static List<DueRun> decide(Schedule schedule, String job, Instant lastNominal, Instant now, Others others) {
        if (!schedule.enabled()) {
            return List.of();
        }
        Instant undelayed = now.minus(schedule.delay(job));
        List<Instant> due = schedule.times().last(lastNominal, undelayed, MISSED_MAX + 1);
        boolean more = due.size() > MISSED_MAX;
        DueRuns runs = new DueRuns(schedule, undelayed, others);
        List<Instant> listed = more ? due.subList(1, due.size()) : due;
        for (int i = 0; i < listed.size(); i++) {
            runs.decide(listed.get(i), i == listed.size() - 1, more && i == 0);
        }
        return runs.decided;
    }

    private void decide(Instant nominal, boolean latest, boolean first) {
        String missed = missed(nominal, latest);
        if (missed.isEmpty()) {
            start(nominal);
        } else {
            String unlisted = first ? "; earlier runs were missed too, but only " + MISSED_MAX + " are recorded" : "";
            decided.add(new DueRun(nominal, DueRun.Action.SKIP, missed + unlisted));
        }
    }

    /** Why a run is too late to start; empty if it is not. */
    private String missed(Instant nominal, boolean latest) {
        Duration late = Duration.between(nominal, now);
        if (late.compareTo(schedule.startingDeadline()) > 0) {
            return "missed by " + late.toSeconds() + " s, more than its startingDeadlineSeconds of "
                    + schedule.startingDeadline().toSeconds();
        }
        if (late.compareTo(ON_TIME) <= 0) {
            return "";
        }
        return switch (schedule.missed()) {
            case ALL -> "";
            case LATEST ->
                latest ? "" : "missed by " + late.toSeconds() + " s, and a later run is due (missed: LATEST)";
            case SKIP -> "missed by " + late.toSeconds() + " s (missed: SKIP)";
        };
    }

    private void start(Instant nominal) {
        if (!active && !waiting) {
            active = true;
            decided.add(new DueRun(nominal, DueRun.Action.START, ""));
            return;
        }
        switch (schedule.overlap()) {
            case ALLOW -> decided.add(new DueRun(nominal, DueRun.Action.START, ""));
            case FORBID ->
                decided.add(new DueRun(
                        nominal,
                        DueRun.Action.SKIP,
                        "another run of the job was still active (concurrencyPolicy: FORBID)"));
            case QUEUE -> {
                String reason = waiting
                        ? "another run of the job was waiting already (concurrencyPolicy: QUEUE)"
                        : "waits for the active run to end";
                decided.add(new DueRun(nominal, waiting ? DueRun.Action.SKIP : DueRun.Action.WAIT, reason));
                waiting = true;
            }
            case REPLACE -> {
                decided.add(new DueRun(nominal, DueRun.Action.REPLACE, "waits for the runs that it replaces"));
                waiting = true;
            }
        }
    }
}
