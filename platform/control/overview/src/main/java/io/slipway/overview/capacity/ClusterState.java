package io.slipway.overview.capacity;

import io.slipway.jobs.state.JobsState;
import io.slipway.master.Prospect;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.Fleet;
import io.slipway.scheduler.operations.Outlook;

/** Snapshots of the components, taken at about the same time. The {@link Prospect} makes it good for one forecast. */
record ClusterState(Outlook scheduler, MasterView master, Fleet fleet, Prospect preemption, JobsState jobs) {}
