package io.slipway.universe.kafka.operation;

import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The retention with which a volume's records were kept, and by which installation. Only an update asks before a
 * shorter one, so another installation has to begin with this one. Blocks.
 *
 * @param data the folder of the volume
 */
public record KeptRetention(Path data) {
    /** The name of its file, which has the form of {@code server.properties}. */
    public static final String FILE = "slipway-retention";

    private static final String INSTALLATION = "installation";
    private static final String HOURS = "log.retention.hours";

    /**
     * Records the retention of a node that starts.
     *
     * @param more the user's lines for {@code server.properties}
     * @throws IllegalStateException if it would delete records that another installation has kept
     */
    public void replace(String app, String installation, int hours, String more) throws IOException {
        Path file = data.resolve(FILE);
        Map<String, String> next =
                settings(HOURS + "=" + hours + "\n" + more + "\n" + INSTALLATION + "=" + installation);
        Map<String, String> kept = Files.exists(file) ? settings(Files.readString(file)) : Map.of();
        if (!kept.isEmpty() && !installation.equals(kept.get(INSTALLATION))) {
            Retention before = Retention.of(kept);
            Retention after = Retention.of(next);
            if (after.shorterThan(before).isPresent() || after.thinsOut(before, Long.MAX_VALUE)) {
                throw new IllegalStateException(advice(app, kept));
            }
        }
        if (!next.equals(kept)) {
            Files.createDirectories(data);
            WholeFile.replace(file, String.join("\n", lines(next)));
        }
    }

    private static String advice(String app, Map<String, String> kept) {
        List<String> others = lines(kept).stream()
                .filter(line -> !line.startsWith(HOURS) && !line.startsWith(INSTALLATION))
                .toList();
        return "an earlier installation kept the records in this volume for longer, and this one would delete them."
                + " Start with its retention, and shorten that afterwards if you wish:"
                + " slipway package update kafka --app-id " + app
                + " --yes --set kafka.retention-hours=" + kept.get(HOURS) + ", with "
                + (others.isEmpty() ? "no retention" : String.join(" and ", others)) + " in kafka.server-properties";
    }

    private static List<String> lines(Map<String, String> settings) {
        return settings.entrySet().stream()
                .map(one -> one.getKey() + "=" + one.getValue())
                .toList();
    }

    private static Map<String, String> settings(String text) throws IOException {
        Properties all = new Properties();
        all.load(new StringReader(text));
        return all.stringPropertyNames().stream()
                .filter(name ->
                        name.matches(INSTALLATION + "|log[.](retention[.](ms|minutes|hours|bytes)|cleanup[.]policy)"))
                .collect(Collectors.toMap(name -> name, all::getProperty, (one, other) -> other, TreeMap::new));
    }
}
