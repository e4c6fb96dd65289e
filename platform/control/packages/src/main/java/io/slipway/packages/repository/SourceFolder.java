package io.slipway.packages.repository;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.cosmosapi.PackageDefinition;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A folder of package sources in the Universe's layout: {@code <LETTER>/<name>/<release>/package.json}, with {@code
 * config.json}, {@code marathon.json.mustache}, {@code resource.json} and {@code command.json} next to it. The folder
 * of the letter is optional. Packages that are not valid are skipped, with a log message.
 */
public final class SourceFolder {
    private static final Logger LOG = LoggerFactory.getLogger(SourceFolder.class);
    private static final Pattern RELEASE = Pattern.compile("0|[1-9][0-9]{0,17}");
    private static final int DEPTH = 6;

    private final Path folder;

    /** Reads nothing yet. */
    public SourceFolder(Path folder) {
        this.folder = folder;
    }

    /** A string that changes whenever a file in the folder changes. */
    String fingerprint() throws IOException {
        StringBuilder text = new StringBuilder();
        try (Stream<Path> files = Files.walk(folder, DEPTH)) {
            for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                text.append(folder.relativize(file))
                        .append(' ')
                        .append(Files.size(file))
                        .append(' ')
                        .append(Files.getLastModifiedTime(file).toMillis())
                        .append('\n');
            }
        }
        return text.toString();
    }

    /**
     * All valid packages.
     *
     * @param sizes gets the size in memory of each one; can throw an exception to stop
     */
    List<StoredPackage> read(LongConsumer sizes) throws IOException {
        List<StoredPackage> packages = new ArrayList<>();
        for (Path release : releases()) {
            try {
                StoredPackage one = StoredPackage.of(definition(release));
                sizes.accept(one.size());
                packages.add(one);
            } catch (IllegalArgumentException e) {
                LOG.warn("package {} is left out: {}", release, e.getMessage());
            }
        }
        return packages;
    }

    /** The lock files next to the packages, by the SHA-256 of their content. */
    public Map<String, byte[]> locks() throws IOException {
        Map<String, byte[]> locks = new HashMap<>();
        try (Stream<Path> files = Files.walk(folder, DEPTH)) {
            for (Path file : files.filter(path -> path.toString().endsWith(".lock"))
                    .filter(Files::isRegularFile)
                    .toList()) {
                byte[] content = Files.readAllBytes(file);
                locks.put(Sha256.of(content), content);
            }
        }
        return locks;
    }

    /** The folders of all releases, sorted. */
    public List<Path> releases() throws IOException {
        try (Stream<Path> files = Files.walk(folder, DEPTH)) {
            return files.filter(file -> file.endsWith("package.json"))
                    .flatMap(file -> Stream.ofNullable(file.getParent()))
                    .filter(parent -> RELEASE.matcher(String.valueOf(parent.getFileName()))
                            .matches())
                    .sorted()
                    .toList();
        }
    }

    /** Reads one release. @throws IllegalArgumentException if it is not valid */
    public static PackageDefinition definition(Path release) throws IOException {
        ObjectNode json = object(release.resolve("package.json"));
        json.put("releaseVersion", Long.parseLong(String.valueOf(release.getFileName())));
        Path template = release.resolve("marathon.json.mustache");
        if (Files.exists(template)) {
            json.set("marathon", PackageDefinition.marathonField(TemplateFiles.inserted(bytes(template), release)));
        }
        for (String part : List.of("config", "resource", "command")) {
            Path file = release.resolve(part + ".json");
            if (Files.exists(file)) {
                json.set(part, object(file));
            }
        }
        String name = json.path("name").asText();
        Path parent = release.getParent();
        String inFolder = parent == null ? "" : String.valueOf(parent.getFileName());
        if (!name.equals(inFolder)) {
            throw new IllegalArgumentException(
                    "name is '" + name + "', expected '" + inFolder + "' as its folder is called");
        }
        return new PackageDefinition(json);
    }

    private static byte[] bytes(Path file) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IllegalArgumentException(file.getFileName() + " is not a regular file");
        }
        long size = Files.size(file);
        if (size > PackageParser.BYTES_MAX) {
            throw new IllegalArgumentException(file.getFileName() + " has " + (size >> 20) + " MiB, expected at most "
                    + (PackageParser.BYTES_MAX >> 20));
        }
        return Files.readAllBytes(file);
    }

    private static ObjectNode object(Path file) throws IOException {
        byte[] text = bytes(file);
        try {
            return PackageJson.object(text);
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException(file.getFileName() + ": " + e.getMessage(), e);
        }
    }
}
