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
    DECOMMISSIONED("Decommissioned");

    private final String text;

    Goal(String text) {
        this.text = text;
    }

    /** Whether the instance stays in its app: when its task ends, another is launched. */
    public boolean stays() {
        return this == RUNNING || this == PAUSED;
    }

    /** The name in Marathon's API. */
    public String text() {
        return text;
    }
}
