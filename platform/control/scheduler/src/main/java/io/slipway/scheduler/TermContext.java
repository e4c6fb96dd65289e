package io.slipway.scheduler;

import io.slipway.endpoints.Proxies;
import io.slipway.marathonapi.ApiEvent;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.replication.Shell;
import io.slipway.runtime.component.ComponentContext;
import io.slipway.scheduler.decision.Effect;
import io.slipway.scheduler.journal.Entry;
import io.slipway.scheduler.launch.RestingPorts;
import io.slipway.scheduler.snapshot.SnapshotPublisher;
import io.slipway.scheduler.state.SchedulerCore;
import java.util.function.Consumer;

/** The parts of the scheduler that outlive a {@link Term}. */
record TermContext(
        SchedulerConfig config,
        ComponentContext component,
        SchedulerGateway gateway,
        SchedulerCore core,
        Shell<SchedulerCore, Entry, Effect> shell,
        SnapshotPublisher published,
        Proxies proxies,
        RestingPorts restingPorts,
        Connectors connectors,
        Consumer<ApiEvent> listeners) {}
