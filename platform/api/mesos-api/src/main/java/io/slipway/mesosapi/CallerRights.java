package io.slipway.mesosapi;

import java.util.List;

/** What the sender of a request may do with frameworks and tasks. Attached to requests on clusters with logins. */
public interface CallerRights {
    /**
     * Returns the description with which the caller's framework is registered. It says to which path that belongs.
     *
     * @throws Unauthorized if the caller may not run such a framework
     */
    FrameworkInfo register(FrameworkInfo asked);

    /** @throws Unauthorized if the caller may not act for this framework, or end it */
    void checkControl(FrameworkInfo framework);

    /**
     * @param tasks a running task, and the others of its group
     * @throws Unauthorized if the caller may not run commands in it
     */
    void checkExec(List<TaskInfo> tasks);
}
