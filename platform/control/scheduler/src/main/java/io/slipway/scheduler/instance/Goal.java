package io.slipway.scheduler.instance;

/** The state that the scheduler wants for an instance. */
public enum Goal {
    /** It should run; when its task ends, another is launched. */
    RUNNING("Running"),
    /**
     * It should keep its place, volumes and ports, with an idle task instead of its own, so that somebody can look into
     * it.
     */
    PAUSED("Paused"),
    /** Its task should end, and the instance is removed. Its data is kept. */
    STOPPED("Stopped"),
    /** Its task should end, and the instance is removed with its data. */
    DECOMMISSIONED("Decommissioned"),
    /** Its task has finished, as its app allows. It keeps its index and data, and gets a task with the next version. */
    ENDED("Ended");

    private final String text;

    Goal(String text) {
        this.text = text;
    }

    /** Whether the instance stays in its app, and counts towards its number of instances. */
    public boolean stays() {
        return this == RUNNING || this == PAUSED || this == ENDED;
    }

    /** The name in Marathon's API. */
    public String text() {
        return text;
    }
}
