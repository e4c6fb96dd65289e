package io.slipway.universe.kafka.backup;

import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.time.Retry;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import org.apache.kafka.server.common.ApiMessageAndVersion;

/**
 * The first node's volume after the restore of a backup, which has a {@link CopyFolder} or all the files of an only
 * node. Each step can be repeated until the agent's mark is gone, which is before Kafka starts. Blocks.
 *
 * @param data the folder of the volume
 */
public record RestoredVolume(Path data) {
    private Path mark() {
        return data.resolve("slipway-restored");
    }

    /** Exists until the topics have the replicas of the service's present size. */
    private Path growing() {
        return data.resolve("slipway-growing");
    }

    /** No backup continues a copy of this name, whose files Kafka is going to change. */
    private Path copy() {
        return data.resolve("restoring");
    }

    /** Whether it was restored, and Kafka has not started since. */
    public boolean isPending() {
        return Files.exists(mark());
    }

    /** If it has a complete copy, deletes all else and returns true. */
    public boolean keepOnlyCopy() throws IOException {
        if (Files.exists(data.resolve(CopyFolder.NAME).resolve(CopyFolder.METADATA))) {
            FileTree.delete(copy());
            WholeFile.rename(data.resolve(CopyFolder.NAME), copy());
        }
        if (Files.notExists(copy())) {
            return false;
        }
        try (Stream<Path> all = Files.list(data)) {
            for (Path one : all.toList()) {
                if (!one.equals(mark()) && !one.equals(copy())) {
                    FileTree.delete(one);
                }
            }
        }
        CopyFolder.copyRetention(copy(), data);
        return true;
    }

    /**
     * Puts the copy into Kafka's newly formatted folder, and removes the mark.
     *
     * @param access as for {@link CopyFolder}
     */
    public void load(Path logs, int brokers, String access, Instant now) throws IOException {
        MetadataCopy metadata = MetadataCopy.ofFile(copy().resolve(CopyFolder.METADATA));
        link(metadata.partitions(), logs);
        boolean same = Files.readString(copy().resolve(CopyFolder.ACCESS)).equals(access);
        Path bootstrap = logs.resolve("bootstrap.checkpoint");
        List<ApiMessageAndVersion> records =
                new ArrayList<>(MetadataCopy.ofFile(bootstrap).records());
        records.addAll(new FirstRecords(brokers, same, now).of(metadata));
        new MetadataCopy(records).write(bootstrap);
        accept();
    }

    /** Removes the mark. */
    public void accept() throws IOException {
        WholeFile.rename(mark(), growing());
    }

    /** Kafka builds the indexes when it starts. */
    private void link(List<MetadataCopy.Partition> partitions, Path logs) throws IOException {
        StringBuilder starts = new StringBuilder("0\n" + partitions.size() + "\n");
        StringBuilder ends = new StringBuilder(starts);
        for (MetadataCopy.Partition one : partitions) {
            if (!PartitionFiles.exists(copy().resolve(one.folder()))) {
                throw new IOException("the restored copy lacks the partition " + one.name());
            }
            PartitionFiles files = new PartitionFiles(copy().resolve(one.folder()), () -> {});
            PartitionFiles.Reach reach = files.reach();
            files.extendTo(reach.end());
            files.save(reach);
            Path target = Files.createDirectories(logs.resolve(one.name().toString()));
            for (Path segment : files.segments()) {
                Files.createLink(target.resolve(segment.getFileName()), segment);
            }
            WholeFile.replace(target.resolve("partition.metadata"), "version: 0\ntopic_id: " + one.topicId());
            String name = one.name().topic() + " " + one.name().partition() + " ";
            starts.append(name).append(reach.start()).append('\n');
            ends.append(name).append(reach.end()).append('\n');
        }
        WholeFile.replace(logs.resolve("log-start-offset-checkpoint"), starts.toString());
        WholeFile.replace(logs.resolve("replication-offset-checkpoint"), ends.toString());
    }

    /**
     * Deletes the loaded copy, and adds replicas in the background. Call it at each start, after {@link #load}.
     *
     * @param growth fails until enough brokers run
     */
    public void finish(Callable<String> growth) throws IOException {
        FileTree.delete(copy());
        if (Files.exists(growing())) {
            Daemons.start("restored-replicas", () -> {
                Retry.Attempts attempts = Retry.every(Duration.ofSeconds(5)).start();
                do {
                    try {
                        System.out.println("after the restore: " + growth.call());
                        Files.delete(growing());
                        return;
                    } catch (Exception e) {
                        System.out.println("after the restore, replicas are added later: " + e.getMessage());
                    }
                } while (attempts.again());
            });
        }
    }
}
