package io.slipway.client;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import io.slipway.client.json.JsonRecord;
import io.slipway.client.json.OmitEmpty;
import io.slipway.client.json.WriteNulls;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The reports of the package {@code kafka}, which {@link StatefulService#report} returns. */
public final class Kafka {
    private Kafka() {}

    /**
     * A topic.
     *
     * @param notInSync the number of partitions with a replica that is behind
     * @param bytes of all replicas
     * @param config its own settings
     * @param partitionList only in the report about one topic
     */
    public record Topic(
            String name,
            boolean internal,
            int partitions,
            int replicas,
            long notInSync,
            long bytes,
            Map<String, String> config,
            @OmitEmpty List<Partition> partitionList)
            implements JsonRecord {}

    /**
     * A partition with the ids of its brokers.
     *
     * @param leader -1 if it has none
     */
    public record Partition(int partition, int leader, List<Integer> replicas, List<Integer> inSync) {}

    /** The report {@code topics}. */
    public record Topics(List<Topic> topics) implements JsonRecord {}

    /** The offsets that a partition has. */
    public record Range(String topic, int partition, long start, long end) implements JsonRecord {}

    /** The report {@code topic-offsets}. */
    public record Offsets(List<Range> partitions) implements JsonRecord {}

    /** A consumer group. */
    public record Group(String name, String state, int members, List<String> topics, long lag) implements JsonRecord {}

    /** The report {@code groups}. */
    public record Groups(List<Group> groups) implements JsonRecord {}

    /** The report {@code group}. */
    public record GroupDetails(@JsonUnwrapped Group group, List<Member> memberList, List<Assignment> partitions)
            implements JsonRecord {}

    /** A consumer in a group. */
    public record Member(String id, String client, String host) {}

    /**
     * How far a group has read a partition.
     *
     * @param offset empty if it has committed none
     */
    @WriteNulls
    public record Position(@JsonUnwrapped Range range, Optional<Long> offset, long lag) {}

    /** A partition with the member that reads it. */
    @WriteNulls
    public record Assignment(@JsonUnwrapped Position position, Optional<Member> member) {}

    /** The report {@code group-reset}: what a reset would do. */
    public record ResetPlan(String name, String topic, int members, List<Move> partitions) implements JsonRecord {}

    /** The new offset of a partition, with the numbers of records that are skipped or read again. */
    public record Move(@JsonUnwrapped Position position, long newOffset, long skipped, long repeated) {}

    /**
     * The report {@code controllers}.
     *
     * @param quorum {@code dynamic}, or {@code static} if its members cannot change
     */
    public record Quorum(String quorum, int leader, List<Controller> controllers) implements JsonRecord {}

    /**
     * A node that has the metadata.
     *
     * @param role {@code leader}, {@code voter} or {@code observer}
     */
    public record Controller(int id, String role, long recordsBehind, long lagMs, String directory, String address) {}
}
