package io.slipway.jobs.decision;

import io.slipway.jobs.state.Run;
import io.slipway.mesosapi.Call;

/** What happens outside the core when a decision is durable. */
public sealed interface Effect {
    /** Sends a call to the master. */
    record Send(Call call) implements Effect {}

    /** A task of a run was launched. */
    record Launched(Run run) implements Effect {}

    /** The task of a run is preempted or evicted. */
    record Preempted(Run run, String reason) implements Effect {}

    /** A run has ended. */
    record Ended(Run run) implements Effect {}
}
