package io.slipway.universe.kafka.backup;

import io.slipway.universe.kafka.access.Security;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.apache.kafka.common.DirectoryId;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.ProducerIdsRecord;
import org.apache.kafka.common.metadata.UserScramCredentialRecord;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/**
 * The metadata with which node 0 founds a cluster from a copy. It leads every partition, and the other replicas fetch
 * from it as after the loss of their disks. Pure.
 *
 * @param brokers how many the service has now
 * @param sameAccess whether the copy is of a service with this name and first password, whose {@code admin} then stays
 */
record FirstRecords(int brokers, boolean sameAccess, Instant now) {
    private static final long FIRST_SECOND = 1_700_000_000;
    private static final short PARTITION_VERSION = 2;
    private static final int IDS_PER_SECOND = 1 << 20;

    /**
     * Clients that have run since before the restore know epochs and producer ids that are newer than the copy's. The
     * new ones follow the clock, so that they are higher still.
     */
    List<ApiMessageAndVersion> of(MetadataCopy copy) {
        int seconds = Math.toIntExact(Math.max(1, now.getEpochSecond() - FIRST_SECOND));
        long nextProducer = (long) seconds * IDS_PER_SECOND;
        List<ApiMessageAndVersion> records = new ArrayList<>();
        int turn = 0;
        for (ApiMessageAndVersion record : copy.records()) {
            ApiMessage message = record.message();
            if (message instanceof PartitionRecord partition) {
                records.add(new ApiMessageAndVersion(placed(partition, turn++, seconds), PARTITION_VERSION));
            } else if (message instanceof ProducerIdsRecord ids) {
                nextProducer = Math.max(nextProducer, ids.nextProducerId());
            } else if (sameAccess
                    || !(message instanceof UserScramCredentialRecord user
                            && user.name().equals(Security.ADMIN))) {
                records.add(record);
            }
        }
        records.add(new ApiMessageAndVersion(new ProducerIdsRecord().setNextProducerId(nextProducer), (short) 0));
        return records;
    }

    private PartitionRecord placed(PartitionRecord old, int turn, int epoch) {
        int count =
                Math.min(brokers, old.replicas().size() - old.removingReplicas().size());
        List<Integer> replicas = new ArrayList<>(List.of(0));
        while (replicas.size() < count) {
            replicas.add(1 + (turn + replicas.size()) % (brokers - 1));
        }
        Collections.rotate(replicas, turn); // the first is the preferred leader
        return new PartitionRecord()
                .setTopicId(old.topicId())
                .setPartitionId(old.partitionId())
                .setReplicas(replicas)
                .setDirectories(Collections.nCopies(replicas.size(), DirectoryId.UNASSIGNED))
                .setIsr(List.of(0))
                .setLeader(0)
                .setLeaderEpoch(Math.max(epoch, old.leaderEpoch() + 1))
                .setPartitionEpoch(0);
    }
}
