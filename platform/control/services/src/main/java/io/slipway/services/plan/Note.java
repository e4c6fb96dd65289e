package io.slipway.services.plan;

import java.util.List;

/**
 * What a step that is not over does or waits for. Not recorded: the leader finds it out again.
 *
 * @param reason in words, for people
 * @param delayed whether it waits for something else than its own work
 * @param done finished units of work
 * @param total all units; 0 if that is unknown
 * @param unit what is counted; empty for none
 * @param blockers why agents cannot run its next task
 */
public record Note(String reason, boolean delayed, long done, long total, String unit, List<Blocker> blockers) {
    /** Copies the list. */
    public Note {
        blockers = List.copyOf(blockers);
    }

    static Note working(String reason) {
        return new Note(reason, false, 0, 0, "", List.of());
    }

    static Note delayed(String reason, List<Blocker> blockers) {
        return new Note(reason, true, 0, 0, "", blockers);
    }
}
