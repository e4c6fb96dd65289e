package io.slipway.simulation;

import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.SchedulerGateway;
import io.slipway.mesosapi.agent.AgentGateway;
import java.util.concurrent.CompletableFuture;

/** A machine with a master. */
interface MasterEndpoint {
    boolean isUp();

    /** The gateway for agents. @throws IllegalStateException if it is down */
    AgentGateway agents();

    /** The gateway for frameworks. @throws IllegalStateException if it is down */
    SchedulerGateway frameworks();

    /** The state of its master; fails if it is down or does not lead. */
    CompletableFuture<MasterView> view();

    /** Whether a decision has ever thrown an exception. */
    boolean failed();
}
