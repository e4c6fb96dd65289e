package io.slipway.packages.source;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.packages.repository.SourceFolder;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;

/** Writes repositories into one file. The same sources result in the same bytes. */
public final class RepositoryFile {
    /** The earliest time of a ZIP entry, so that the result does not depend on the time of files. */
    private static final LocalDateTime FIXED_TIME = LocalDateTime.of(1980, 1, 1, 0, 0);

    private RepositoryFile() {}

    /**
     * The definitions of all releases below a folder, sorted by name and release.
     *
     * @throws IllegalArgumentException if one is not valid
     */
    public static List<PackageDefinition> definitions(Path folder) throws IOException {
        List<PackageDefinition> all = new ArrayList<>();
        for (Path release : new SourceFolder(folder).releases()) {
            try {
                all.add(SourceFolder.definition(release));
            } catch (IllegalArgumentException e) {
                throw new IllegalArgumentException(release + ": " + e.getMessage(), e);
            }
        }
        all.sort(Comparator.comparing(PackageDefinition::name).thenComparingLong(PackageDefinition::releaseVersion));
        return all;
    }

    /**
     * Writes the JSON that Cosmos serves, with the lock files in an additional field.
     *
     * @param locks the lock files by their SHA-256
     */
    public static void writeJson(List<PackageDefinition> packages, Map<String, byte[]> locks, OutputStream out)
            throws IOException {
        ObjectMapper mapper = new ObjectMapper();
        try (JsonGenerator json = new JsonFactory().createGenerator(out)) {
            json.disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
            json.writeStartObject();
            json.writeArrayFieldStart("packages");
            json.writeRaw('\n');
            for (PackageDefinition one : packages) {
                mapper.writeTree(json, one.json());
                json.writeRaw('\n');
            }
            json.writeEndArray();
            json.writeObjectFieldStart("locks");
            for (Map.Entry<String, byte[]> lock : new TreeMap<>(locks).entrySet()) {
                json.writeStringField(lock.getKey(), new String(lock.getValue(), StandardCharsets.UTF_8));
            }
            json.writeEndObject();
            json.writeEndObject();
            json.writeRaw('\n');
        }
    }

    /** Writes the sources as a ZIP archive: {@code <LETTER>/<name>/<release>/<file>}. */
    public static void writeZip(Path folder, OutputStream out) throws IOException {
        Map<String, Path> files = new TreeMap<>();
        for (Path release : new SourceFolder(folder).releases()) {
            PackageDefinition one = SourceFolder.definition(release);
            String prefix = SourceNames.path(one.name(), one.releaseVersion()) + "/";
            try (Stream<Path> found = Files.walk(release, 2)) {
                found.filter(Files::isRegularFile)
                        .map(release::relativize)
                        .filter(file -> SourceNames.isPart(file.getName(0).toString()))
                        .forEach(file -> files.put(prefix + file, release.resolve(file)));
            }
        }
        ZipOutputStream zip = new ZipOutputStream(out, StandardCharsets.UTF_8);
        for (Map.Entry<String, Path> file : files.entrySet()) {
            ZipEntry entry = new ZipEntry(file.getKey());
            entry.setTimeLocal(FIXED_TIME);
            zip.putNextEntry(entry);
            Files.copy(file.getValue(), zip);
            zip.closeEntry();
        }
        zip.finish();
    }
}
