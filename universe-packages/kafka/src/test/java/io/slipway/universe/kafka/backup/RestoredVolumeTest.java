package io.slipway.universe.kafka.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slipway.universe.kafka.operation.KeptRetention;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.metadata.PartitionRecord;
import org.apache.kafka.common.metadata.TopicRecord;
import org.apache.kafka.common.metadata.UserScramCredentialRecord;
import org.apache.kafka.server.common.ApiMessageAndVersion;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RestoredVolumeTest {
    private static final Uuid TOPIC = new Uuid(7, 7);
    private static final Instant NOW = Instant.parse("2027-01-01T00:00:00Z");

    @TempDir
    Path data;

    private boolean room = true;
    private CopyFolder folder;
    private RestoredVolume volume;

    @BeforeEach
    void copy() throws IOException {
        List<ApiMessageAndVersion> records = new ArrayList<>();
        records.add(new ApiMessageAndVersion(new TopicRecord().setName("t").setTopicId(TOPIC), (short) 0));
        for (int i = 0; i < 3; i++) {
            PartitionRecord partition = new PartitionRecord().setTopicId(TOPIC).setPartitionId(i);
            records.add(new ApiMessageAndVersion(
                    partition.setReplicas(List.of(4, 5, 6)).setLeaderEpoch(9), (short) 0));
        }
        for (String user : List.of("admin", "alice")) {
            records.add(new ApiMessageAndVersion(new UserScramCredentialRecord().setName(user), (short) 0));
        }
        MetadataCopy metadata = new MetadataCopy(records);
        folder = new CopyFolder(data, "first", () -> room);
        folder.begin(Set.of());
        for (MetadataCopy.Partition one : metadata.partitions()) {
            PartitionFiles files = new PartitionFiles(folder.of(one), folder::requireRoom);
            files.clear(5);
            files.save(new PartitionFiles.Reach(5, 8, 8, 0, 0));
        }
        new KeptRetention(data).replace("/kafka", "first", 720, "");
        folder.complete(metadata);
        Files.delete(data.resolve(KeptRetention.FILE));
        Files.createFile(data.resolve("slipway-restored"));
        volume = new RestoredVolume(data);
    }

    private MetadataCopy load(int brokers, String access) throws IOException {
        assertThat(volume.keepOnlyCopy()).isTrue();
        Path bootstrap = Files.createDirectory(data.resolve("logs")).resolve("bootstrap.checkpoint");
        new MetadataCopy(List.of()).write(bootstrap);
        volume.load(data.resolve("logs"), brokers, access, NOW);
        return MetadataCopy.ofFile(bootstrap);
    }

    @Test
    void nodeZeroLeadsAllPartitionsWhoseReplicasAreSpreadOverThePresentBrokers() throws IOException {
        MetadataCopy first = load(4, "first");

        assertThat(first.all(PartitionRecord.class))
                .allMatch(one -> one.leader() == 0 && one.isr().equals(List.of(0)) && one.leaderEpoch() > 1_000_000)
                .map(PartitionRecord::replicas)
                .containsExactly(List.of(0, 2, 3), List.of(1, 0, 3), List.of(1, 2, 0));
        assertThat(first.all(UserScramCredentialRecord.class)).hasSize(2);
        assertThat(data.resolve("logs/log-start-offset-checkpoint")).content().contains("t 2 5");
        assertThat(volume.isPending()).isFalse();
    }

    @Test
    void anotherServiceWithOneNodeKeepsItsOwnAdministrator() throws IOException {
        MetadataCopy first = load(1, "other");

        assertThat(first.all(PartitionRecord.class))
                .allMatch(one -> one.replicas().equals(List.of(0)));
        assertThat(first.all(UserScramCredentialRecord.class))
                .map(UserScramCredentialRecord::name)
                .containsExactly("alice");
    }

    @Test
    void aLoadThatWasKilledBeforeItsEndIsRepeated() throws IOException {
        MetadataCopy first = load(3, "first");
        Files.move(data.resolve("slipway-growing"), data.resolve("slipway-restored"));

        assertThat(load(3, "first")).isEqualTo(first);
        assertThat(data.resolve("logs/t-1/00000000000000000005.log")).hasSize(61);
    }

    @Test
    void aServiceWithAShorterRetentionDoesNotStartFromTheCopy() throws IOException {
        volume.keepOnlyCopy();

        assertThatThrownBy(() -> new KeptRetention(data).replace("/other", "second", 168, ""))
                .hasMessageContaining("update kafka --app-id /other --yes --set kafka.retention-hours=720");
    }

    @Test
    void anIncompleteCopyIsNotLoaded() throws IOException {
        folder.begin(Set.of(TOPIC + "-0"));

        assertThat(volume.keepOnlyCopy()).isFalse();
        assertThat(data.resolve("copy").toFile().list()).containsExactly(TOPIC + "-0");
    }

    @Test
    void theCopyGivesWayWhenTheDiskFills() throws IOException {
        folder.yieldRoom();
        assertThat(data.resolve("copy")).isNotEmptyDirectory();

        room = false;
        folder.yieldRoom();
        assertThat(data.toFile().list()).containsExactly("slipway-restored");
        assertThatThrownBy(() -> folder.begin(Set.of())).hasMessageContaining("no room for a copy");
    }
}
