package io.slipway.mesosapi;

import io.slipway.resources.Resources;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** An event that the master sends to a framework. Names and meaning are those of {@code scheduler.proto}. */
public sealed interface Event {
    /**
     * The framework is subscribed. Always the first event.
     *
     * @param masterId the master's id and address, for messages
     */
    record Subscribed(FrameworkId frameworkId, Duration heartbeatInterval, String masterId) implements Event {}

    /** New offers. */
    record Offers(List<Offer> offers) implements Event {
        /** Copies the list. */
        public Offers {
            offers = List.copyOf(offers);
        }
    }

    /** An offer is no longer valid. */
    record Rescind(OfferId offerId) implements Event {}

    /** A status update of a task. If it has a uuid, it must be acknowledged. */
    record Update(TaskStatus status) implements Event {}

    /** An agent was removed, and its executors with it. */
    record Failure(@Nullable AgentId agentId, String message) implements Event {}

    /** Mesos: ERROR. The framework was refused or removed; no event follows. */
    record Refused(String message) implements Event {
        /** For a framework that has ended. Mesos has no error code for this, so the text is part of its API. */
        public static final Refused REMOVED = new Refused("Framework has been removed");

        /** Whether the framework has ended: it can only subscribe again as a new one. */
        public boolean isRemoved() {
            return message.toLowerCase(Locale.ROOT).contains("removed");
        }
    }

    /** Shows that the connection works. */
    record Heartbeat() implements Event {}

    /** Data from an executor. */
    record Message(AgentId agentId, ExecutorId executorId, Bytes data) implements Event {}

    /**
     * An executor has ended. In JSON it is a {@code FAILURE}.
     *
     * @param exitCode null if it is not known
     */
    record ExecutorEnded(
            AgentId agentId,
            ExecutorId executorId,
            @Nullable Integer exitCode,
            String message) implements Event {}

    /** Maintenance is planned for agents on which the framework has tasks. */
    record InverseOffers(List<InverseOffer> offers) implements Event {
        /** Copies the list. */
        public InverseOffers {
            offers = List.copyOf(offers);
        }
    }

    /** An inverse offer is no longer valid. */
    record RescindInverseOffer(OfferId id) implements Event {}

    /**
     * The result of a {@link Conversion} with an id. It is sent once and not acknowledged.
     *
     * @param converted what the resources have become; empty unless it has finished
     */
    record OperationUpdate(
            String id,
            State state,
            String message,
            @Nullable AgentId agentId,
            Resources converted) implements Event {
        /** Those states of Mesos that occur here. */
        public enum State {
            OPERATION_FINISHED,
            OPERATION_ERROR,
            OPERATION_UNKNOWN
        }
    }

    /**
     * What preemption does for the demands of {@link Call.Waiting}, or why it cannot help. Sent when that changes.
     *
     * @param reasons a sentence for users, by workload
     */
    record WaitingExplained(Map<String, String> reasons) implements Event {
        /** Copies the map. */
        public WaitingExplained {
            reasons = Map.copyOf(reasons);
        }
    }
}
