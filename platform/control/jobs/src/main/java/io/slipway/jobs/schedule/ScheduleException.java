package io.slipway.jobs.schedule;

/** A schedule that is refused. The message has the value, what is wrong with it, and what to write instead. */
public final class ScheduleException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    private final String field;

    /** @param field the field of the schedule, such as {@code cron} */
    public ScheduleException(String field, String message) {
        super(message);
        this.field = field;
    }

    /** The field of the schedule, such as {@code cron}. */
    public String field() {
        return field;
    }
}
