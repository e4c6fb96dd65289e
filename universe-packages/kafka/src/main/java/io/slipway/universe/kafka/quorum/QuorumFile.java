package io.slipway.universe.kafka.quorum;

import io.slipway.runtime.files.WholeFile;
import io.slipway.universe.kafka.quorum.QuorumState.Stage;
import io.slipway.universe.kafka.quorum.StartRule.Storage;
import java.io.IOException;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Properties;
import java.util.stream.Collectors;

/**
 * What a node remembers about the quorum, beside Kafka's data:
 *
 * <pre>
 * stage=dynamic
 * format=found
 * controller=true
 * controllers=0@10.0.0.4:31001,1@10.0.0.5:31001,2@10.0.0.6:31001
 * </pre>
 *
 * <p>Data without this file has a static quorum: that of an earlier version of the package. Thread-safe.
 */
public final class QuorumFile {
    static final String NAME = "slipway-quorum";

    private final Path data;

    /** @param data the folder of the node's volume */
    public QuorumFile(Path data) {
        this.data = data;
    }

    /**
     * The content.
     *
     * @param format what is to be done before Kafka starts; {@link Storage#KEEP} once it is done
     * @param controller whether the node is a controller, or was one and might still be a member
     */
    record Content(Stage stage, Storage format, boolean controller, List<Voter> controllers) {}

    synchronized Content read() {
        boolean formatted = Files.exists(data.resolve("logs").resolve("meta.properties"));
        Path file = data.resolve(NAME);
        Properties properties = new Properties();
        try {
            if (Files.exists(file)) {
                properties.load(new StringReader(Files.readString(file)));
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file.toAbsolutePath() + ": " + e.getMessage(), e);
        }
        Stage stage = value(Stage.class, properties.getProperty("stage", "static"), file);
        Storage format = value(Storage.class, properties.getProperty("format", "keep"), file);
        // Without Kafka's data, only a node that was going to format it knows more than an empty one.
        return !formatted && stage != Stage.FOUNDING && format == Storage.KEEP
                ? new Content(Stage.EMPTY, Storage.KEEP, false, List.of())
                : new Content(
                        stage,
                        formatted ? Storage.KEEP : format,
                        Boolean.parseBoolean(properties.getProperty("controller")),
                        Arrays.stream(properties.getProperty("controllers", "").split(","))
                                .filter(voter -> !voter.isEmpty())
                                .map(Voter::parse)
                                .toList());
    }

    private static <T extends Enum<T>> T value(Class<T> type, String text, Path file) {
        try {
            return Enum.valueOf(type, text.toUpperCase(Locale.ROOT));
        } catch (IllegalArgumentException e) {
            throw new IllegalStateException(
                    file.toAbsolutePath() + " has the unknown value '" + text
                            + "': it was written by a later version of"
                            + " the package. Update the service to that version",
                    e);
        }
    }

    synchronized void write(Content content) {
        String text = "stage=" + content.stage().name().toLowerCase(Locale.ROOT) + "\nformat="
                + content.format().name().toLowerCase(Locale.ROOT) + "\ncontroller=" + content.controller()
                + "\ncontrollers="
                + content.controllers().stream().map(Voter::toString).collect(Collectors.joining(",")) + "\n";
        try {
            Files.createDirectories(data);
            WholeFile.replace(data.resolve(NAME), text);
        } catch (IOException e) {
            throw new UncheckedIOException(
                    "cannot write " + data.resolve(NAME).toAbsolutePath() + ": " + e.getMessage(), e);
        }
    }

    /** What other nodes may know. */
    public QuorumState state() {
        Content content = read();
        return new QuorumState(content.stage(), content.controllers(), new History(data).number());
    }

    /** Whether the members of the quorum can change. */
    public boolean isDynamic() {
        return read().stage() == Stage.DYNAMIC;
    }

    /**
     * Records that the cluster has changed from a static to a dynamic quorum, for the next start.
     *
     * @param quorum as this node was started
     */
    public void becameDynamic(Quorum quorum) {
        write(new Content(Stage.DYNAMIC, Storage.KEEP, quorum.controller(), quorum.controllers()));
    }

    /** Records that the node has left the quorum: it will start as a broker only. */
    public void leftQuorum() {
        Content old = read();
        write(new Content(old.stage(), old.format(), false, old.controllers()));
    }

    /** Records that Kafka's storage is ready. */
    public void formatted() {
        Content old = read();
        write(new Content(old.stage(), Storage.KEEP, old.controller(), old.controllers()));
    }

    /**
     * The options with which Kafka formats the storage of this node, besides its cluster id.
     *
     * @param clusterId from which the founders derive the ids of their directories, so that all write the same
     */
    public List<String> formatOptions(String clusterId) {
        Content content = read();
        if (content.stage() != Stage.DYNAMIC || !content.controller()) {
            return List.of();
        }
        return content.format() == Storage.FOUND
                ? List.of(
                        "--initial-controllers",
                        content.controllers().stream()
                                .map(voter -> voter + ":" + KafkaIds.directory(clusterId, voter.id()))
                                .collect(Collectors.joining(",")))
                : List.of("--no-initial-controllers");
    }
}
