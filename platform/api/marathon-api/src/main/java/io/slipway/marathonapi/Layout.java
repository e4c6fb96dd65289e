package io.slipway.marathonapi;

/**
 * Where a definition with one task has its fields. Messages name a field by its path in what the user wrote.
 *
 * @param task the object with the command, the resources and the scheduling
 * @param container the object with {@code volumes} and {@code linuxInfo}
 * @param engine the object with {@code image}, {@code privileged} and {@code parameters}
 * @param fetch the list of downloads
 * @param constraints the list of constraints
 */
public record Layout(String task, String container, String engine, String fetch, String constraints) {
    public static final Layout APP = new Layout("", "/container", "/container/docker", "/fetch", "/constraints");
    public static final Layout JOB = job("/run/docker");
    public static final Layout UCR_JOB = job("/run/ucr");

    private static Layout job(String engine) {
        return new Layout("/run", "/run", engine, "/run/artifacts", "/run/placement/constraints");
    }

    /** The path for a problem that concerns several fields of the task. */
    String whole() {
        return task.isEmpty() ? "/" : task;
    }
}
