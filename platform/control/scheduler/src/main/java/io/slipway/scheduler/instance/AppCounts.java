package io.slipway.scheduler.instance;

/**
 * Counts an app's instances by state. Updated with each change, so that a deployment need not visit all instances.
 * Owner thread only.
 */
public final class AppCounts {
    /** The counts of an app without instances. */
    static final AppCounts NONE = new AppCounts();

    private int all;
    private int counting;
    private int waiting;
    private int running;
    private int leaving;
    private int unreachable;
    private int moving;
    private int ending;
    private int ended;

    AppCounts() {}

    void add(Instance instance, int more) {
        all += more;
        ended += instance.hasEnded() ? more : 0;
        counting += instance.counts() ? more : 0;
        waiting += instance.isWaiting() ? more : 0;
        running += instance.condition() == Condition.RUNNING ? more : 0;
        leaving += instance.goal().stays() ? 0 : more;
        unreachable += instance.condition().isUnreachable() ? more : 0;
        moving += instance.isMoving() ? more : 0;
        ending += instance.isToBeKilled() ? more : 0;
    }

    /** All instances. */
    public int all() {
        return all;
    }

    /** Instances for which {@link Instance#counts()} holds. */
    public int counting() {
        return counting;
    }

    /** Instances for which {@link Instance#isWaiting()} holds. */
    public int waiting() {
        return waiting;
    }

    /** Instances whose task is running. */
    public int running() {
        return running;
    }

    /** Instances for which {@link Instance#hasEnded()} holds. */
    public int ended() {
        return ended;
    }

    /** Instances that are being removed. */
    public int leaving() {
        return leaving;
    }

    /** Instances whose agent is unreachable. */
    public int unreachable() {
        return unreachable;
    }

    /** Instances for which {@link Instance#isToBeKilled()} holds. */
    public int ending() {
        return ending;
    }

    /** Instances for which {@link Instance#isMoving()} holds. */
    public int moving() {
        return moving;
    }
}
