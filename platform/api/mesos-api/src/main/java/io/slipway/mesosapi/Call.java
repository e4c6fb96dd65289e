package io.slipway.mesosapi;

import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/** A call of a subscribed framework to the master. Names and meaning are those of {@code scheduler.proto}. */
public sealed interface Call {
    /** Ends the framework and all its tasks. */
    record Teardown() implements Call {}

    /**
     * Accepts offers of one agent.
     *
     * @param offerIds at least one, all of the same agent
     * @param operations executed in order
     * @param filters for the unused resources
     */
    record Accept(List<OfferId> offerIds, List<Operation> operations, Filters filters) implements Call {
        /** Copies the lists. */
        public Accept {
            offerIds = List.copyOf(offerIds);
            operations = List.copyOf(operations);
        }
    }

    /** Declines offers. */
    record Decline(List<OfferId> offerIds, Filters filters) implements Call {
        /** Copies the list. */
        public Decline {
            offerIds = List.copyOf(offerIds);
        }
    }

    /** Removes filters and suppression for these roles; an empty set means all. */
    record Revive(Set<String> roles) implements Call {
        /** Copies the set. */
        public Revive {
            roles = Set.copyOf(roles);
        }
    }

    /** Stops offers for these roles; an empty set means all. */
    record Suppress(Set<String> roles) implements Call {
        /** Copies the set. */
        public Suppress {
            roles = Set.copyOf(roles);
        }
    }

    /** Kills a task. */
    record Kill(
            TaskId taskId,
            @Nullable AgentId agentId,
            @Nullable KillPolicy killPolicy) implements Call {}

    /** Acknowledges a status update with a uuid. */
    record Acknowledge(AgentId agentId, TaskId taskId, UUID uuid) implements Call {}

    /** Requests the present state of tasks; an empty list means all tasks of the framework. */
    record Reconcile(List<TaskRef> tasks) implements Call {
        /** Copies the list. */
        public Reconcile {
            tasks = List.copyOf(tasks);
        }
    }

    /**
     * Changes the description of the framework, especially its roles, without affecting its subscription and tasks.
     * Offers for removed roles are rescinded.
     *
     * @param framework with the same id, user, principal and checkpointing as before
     * @param suppressedRoles the roles that get no offers from now on; all others do
     */
    record UpdateFramework(FrameworkInfo framework, Set<String> suppressedRoles) implements Call {
        /** Copies the set. */
        public UpdateFramework {
            suppressedRoles = Set.copyOf(suppressedRoles);
        }
    }

    /**
     * Deletes the data of the framework's own persistent volumes, without an offer.
     *
     * @param agentId the agent with the volumes
     * @param persistenceIds the ids of the volumes
     */
    record DestroyVolumes(AgentId agentId, List<String> persistenceIds) implements Call {
        /** Copies the list. */
        public DestroyVolumes {
            persistenceIds = List.copyOf(persistenceIds);
        }
    }

    /** A task and, if known, its agent. */
    record TaskRef(TaskId taskId, @Nullable AgentId agentId) {}

    /** An operation on accepted offers. */
    sealed interface Operation permits Operation.Launch, Operation.LaunchGroup, Conversion {
        /** Launches tasks. */
        record Launch(List<TaskInfo> tasks) implements Operation {
            /** Copies the list. */
            public Launch {
                tasks = List.copyOf(tasks);
            }
        }

        /** Launches the tasks of one {@link TaskGroup}, all or none. */
        record LaunchGroup(List<TaskInfo> tasks) implements Operation {
            /** Copies the list. */
            public LaunchGroup {
                tasks = List.copyOf(tasks);
            }
        }
    }

    /** Ends an executor, and with it its tasks. */
    record Shutdown(AgentId agentId, ExecutorId executorId) implements Call {}

    /** Data for an executor. It is dropped if the executor is not connected. */
    record Message(AgentId agentId, ExecutorId executorId, Bytes data) implements Call {}

    /**
     * Says whether the framework can give up its resources in time.
     *
     * @param filters when it is asked again
     */
    record AnswerInverseOffers(boolean accepted, List<OfferId> ids, Filters filters) implements Call {
        /** Copies the list. */
        public AnswerInverseOffers {
            ids = List.copyOf(ids);
        }
    }

    /**
     * Says which of its {@linkplain io.slipway.resources.Traits.Claim claims} the framework still needs. The others end
     * as soon as no task uses them; that deletes no data. Claims that it makes later stay until its next such call.
     *
     * @param names claims that stay as a whole
     * @param volumes ids of volumes that stay, without the other resources of their claim
     */
    record KeepClaims(Set<String> names, Set<String> volumes) implements Call {
        /** Copies the sets. */
        public KeepClaims {
            names = Set.copyOf(names);
            volumes = Set.copyOf(volumes);
        }
    }

    /** Requests the results of conversions again; an empty list means those that are not finished, so none. */
    record ReconcileOperations(List<String> ids) implements Call {
        /** Copies the list. */
        public ReconcileOperations {
            ids = List.copyOf(ids);
        }
    }

    /**
     * Says what waits with a priority. It holds until the next such call, or the end of the subscription.
     *
     * @param otherRoles the roles in which work without a priority waits too; they keep their turn for offers
     */
    record Waiting(List<Demand> demands, Set<String> otherRoles) implements Call {
        /** Nothing waits. */
        public static final Waiting NONE = new Waiting(List.of(), Set.of());

        /** Copies the collections. */
        public Waiting {
            demands = List.copyOf(demands);
            otherRoles = Set.copyOf(otherRoles);
        }
    }

    /**
     * Says which tasks with a {@link TaskPriority} may be preempted, and at what cost. It holds until the next such
     * call, or the next subscription.
     *
     * @param idle tasks that lose no work; they go first, and do not count against {@code spare}
     * @param workingSince when the work began that a task would lose; for other tasks their start
     * @param kept tasks that must stay. This withdraws a {@link PreemptionNotice} before its deadline
     * @param spare how many tasks or groups each workload can lose; any number if it is not named
     */
    record PreemptionTerms(
            Set<TaskId> idle, Map<TaskId, Instant> workingSince, Set<TaskId> kept, Map<String, Integer> spare)
            implements Call {
        /** Those of a framework that has stated none. */
        public static final PreemptionTerms NONE = new PreemptionTerms(Set.of(), Map.of(), Set.of(), Map.of());

        /** Copies the collections. */
        public PreemptionTerms {
            idle = Set.copyOf(idle);
            workingSince = Map.copyOf(workingSince);
            kept = Set.copyOf(kept);
            spare = Map.copyOf(spare);
        }
    }
}
