package io.slipway.runtime.component;

import io.slipway.runtime.events.EventLog;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.loop.EventLoop;
import io.slipway.runtime.metrics.Metrics;
import io.slipway.runtime.time.Clock;

/**
 * What every component of a process is started with. Components with state in the log get the log beside it.
 *
 * @param loop runs the component; its clock is the component's clock
 * @param ids generates ids and secrets
 * @param metrics the metrics of the process
 * @param events where the component reports what it has decided
 */
public record ComponentContext(EventLoop loop, Ids ids, Metrics metrics, EventLog events) {
    /** A context without an event log. */
    public ComponentContext(EventLoop loop, Ids ids, Metrics metrics) {
        this(loop, ids, metrics, EventLog.NONE);
    }

    /** The clock of the loop. */
    public Clock clock() {
        return loop.clock();
    }
}
