package io.slipway.client;

import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.MayBeMissing;
import io.slipway.client.json.OmitEmpty;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The responses of a {@link StatefulService} about its nodes, and the reports that the nodes of packages give.
 */
public final class ServiceReports {
    private ServiceReports() {}

    /** The nodes that have a task, by their type. */
    public record Nodes(String service, List<NodeType> pods) implements JsonRecord {
        /** Returns the nodes of all types. */
        public List<NodeStatus> all() {
            return pods.stream().flatMap(type -> type.instances().stream()).toList();
        }
    }

    /** The nodes with one definition, such as the brokers. */
    public record NodeType(String name, List<NodeStatus> instances) {}

    /** A node with its tasks. */
    public record NodeStatus(String name, List<TaskStatus> tasks) implements JsonRecord {}

    /**
     * A task of a node. Schedulers of the DC/OS service SDK send neither its health nor its place.
     *
     * @param reason why it is not replaced although its agent is unreachable
     */
    public record TaskStatus(
            @MayBeMissing String id,
            String name,
            @MayBeMissing String status,
            Optional<Boolean> healthy,
            @MayBeMissing String host,
            Map<String, Integer> ports,
            @OmitEmpty String reason) {}

    /**
     * The health of a service.
     *
     * @param value the HTTP status of this response: 200 if all is well
     */
    public record Health(int value, List<String> reasons) implements JsonRecord {}

    /** Why no agent runs the missing nodes. */
    public record Offers(
            @MayBeMissing int missing, @MayBeMissing String reason, List<ServicePlan.Blocker> blockedBy)
            implements JsonRecord {}

    /**
     * The addresses of a port.
     *
     * @param names the fixed name of each node
     * @param vip the first of {@code vips}
     */
    public record Endpoint(
            List<String> address,
            List<String> dns,
            Optional<List<String>> names,
            Optional<String> vip,
            @OmitEmpty List<String> vips)
            implements JsonRecord {}

    /** Whether something is safe now, such as stopping the nodes on a host, and the reasons if it is not. */
    public record Verdict(boolean yes, List<String> reasons) implements JsonRecord {}

    /**
     * The report {@code warnings}.
     *
     * @param critical whether data is being lost
     * @param notes remarks that need no action
     * @param plan the remedy, which the leader may start
     */
    public record Warnings(
            @OmitEmpty boolean critical, List<String> warnings, Optional<List<String>> notes, Optional<DuePlan> plan)
            implements JsonRecord {
        /** Returns a report with only these warnings. */
        public static Warnings of(List<String> warnings) {
            return new Warnings(false, warnings, Optional.empty(), Optional.empty());
        }
    }

    /** A plan that a service needs, with its parameters. */
    public record DuePlan(String name, Map<String, String> parameters) {}

    /**
     * The report {@code deletions}. Each text names an amount of data that a change would delete or keep.
     *
     * @param deletes optional, so that a report without it cannot pass for one that deletes nothing
     */
    public record Deletions(Optional<List<String>> deletes, List<String> keeps) implements JsonRecord {
        /**
         * Returns what would be deleted.
         *
         * @throws IllegalStateException if the report does not say that
         */
        public List<String> losses() {
            return deletes.orElseThrow(() -> new IllegalStateException("its report has no list 'deletes'"));
        }
    }

    /**
     * The report {@code client}: what a client needs besides addresses. Kafka gives the first three fields.
     *
     * @param authorities certificates as PEM
     * @param secret the path of the user's password
     * @param variables of PostgreSQL's clients
     */
    public record ClientSettings(
            Optional<String> protocol,
            Optional<String> authorities,
            Optional<String> certificateExpires,
            Optional<String> secret,
            @OmitEmpty Map<String, String> variables)
            implements JsonRecord {}
}
