package io.slipway.universe.jenkins.pool;

import java.time.Instant;

/**
 * An agent that waits to be launched.
 *
 * @param name the name of the agent, its node and its task
 * @param since when it was created
 */
public record PendingAgent(String name, String controller, Template template, Instant since) {
    /** Returns a copy with these Java versions, unless its template already has some. */
    public PendingAgent withDefaultJdk(String jdk) {
        return new PendingAgent(name, controller, template.withDefaultJdk(jdk), since);
    }

    /** The name under which it preempts and is preempted. */
    public String workload() {
        return controller + "/" + template.name();
    }
}
