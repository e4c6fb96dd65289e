package io.slipway.artifacts;

import com.fasterxml.jackson.core.JacksonException;
import com.fasterxml.jackson.core.util.DefaultIndenter;
import com.fasterxml.jackson.core.util.DefaultPrettyPrinter;
import com.fasterxml.jackson.core.util.Separators;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slipway.artifacts.maven.LockFile;
import io.slipway.artifacts.maven.MavenUri;
import io.slipway.artifacts.transfer.ArtifactException;
import io.slipway.artifacts.transfer.ArtifactException.Code;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Creates the lock files of a package source: each {@code mvn:} address in the {@code assets.uris} of its {@code
 * resource.json} gets a lock file {@code <alias>.lock} in the same folder, and its address gets the lock.
 */
public final class PackageLocks {
    private static final JsonMapper JSON = new JsonMapper();

    private PackageLocks() {}

    /**
     * Resolves all addresses and writes the lock files.
     *
     * @return the lock files by alias; empty if the package has no {@code mvn:} address
     * @throws ArtifactException NOT_FOUND if {@code resource.json} cannot be read, and as {@link Fetcher#lock}
     */
    public static Map<String, LockFile> write(
            Path folder, Fetcher fetcher, FetchListener listener, Cancellation cancellation) {
        Path file = folder.resolve("resource.json");
        JsonNode resource = read(file);
        Map<String, LockFile> locks = new LinkedHashMap<>();
        if (!(resource.at("/assets/uris") instanceof ObjectNode uris)) {
            return locks;
        }
        for (Map.Entry<String, JsonNode> entry : uris.properties()) {
            String uri = entry.getValue().asText();
            if (MavenUri.isOne(uri)) {
                LockFile lock = fetcher.lock(MavenUri.parse(uri), listener, cancellation);
                write(folder.resolve(entry.getKey() + ".lock"), lock.toText());
                entry.setValue(uris.textNode(lock.request().lockedBy(lock).toString()));
                locks.put(entry.getKey(), lock);
            }
        }
        write(file, pretty(resource));
        return locks;
    }

    /**
     * The lock file of an address in a package source.
     *
     * @throws ArtifactException BAD_LOCK if the folder does not have it
     */
    public static LockFile of(Path folder, MavenUri uri) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "*.lock")) {
            for (Path file : files) {
                String text = Files.readString(file);
                if (Sha256.of(text).equals(uri.lock())) {
                    return LockFile.parse(text);
                }
            }
        } catch (IOException e) {
            throw ArtifactException.local("read the lock files in", folder, e);
        }
        throw new ArtifactException(
                Code.BAD_LOCK, "there is no lock file for " + uri + " in " + folder + "; run 'slipway package lock'");
    }

    /** Whether a package has a later release than the one in {@code folder}. */
    static boolean isSuperseded(Path folder) {
        long own = release(folder);
        try (Stream<Path> others = Files.list(folder.resolve(".."))) {
            return own >= 0 && others.anyMatch(other -> release(other) > own);
        } catch (IOException e) {
            throw ArtifactException.local("list the releases beside", folder, e);
        }
    }

    /** Whether {@code folder} is an earlier release with all its locks, which installed apps may name. */
    public static boolean isFrozen(Path folder) {
        return isSuperseded(folder)
                && read(folder.resolve("resource.json"))
                        .at("/assets/uris")
                        .valueStream()
                        .map(JsonNode::asText)
                        .filter(MavenUri::isOne)
                        .allMatch(uri -> MavenUri.parse(uri).lock() != null);
    }

    /** The number of the release in {@code folder}; -1 if it is none. */
    static long release(Path folder) {
        String name = String.valueOf(folder.getFileName());
        return name.matches("[0-9]{1,18}") ? Long.parseLong(name) : -1;
    }

    private static JsonNode read(Path file) {
        try {
            return JSON.readTree(Files.readAllBytes(file));
        } catch (JacksonException e) {
            throw new ArtifactException(Code.NOT_FOUND, file + " is not JSON: " + e.getOriginalMessage(), e);
        } catch (IOException e) {
            throw new ArtifactException(
                    Code.NOT_FOUND,
                    "cannot read " + file + ": expected a package source folder, such as packages/K/kafka/0",
                    e);
        }
    }

    private static String pretty(JsonNode node) {
        DefaultIndenter indenter = new DefaultIndenter("  ", "\n");
        DefaultPrettyPrinter printer = new DefaultPrettyPrinter(
                Separators.createDefaultInstance().withObjectFieldValueSpacing(Separators.Spacing.AFTER));
        printer.indentObjectsWith(indenter);
        printer.indentArraysWith(indenter);
        try {
            return JSON.writer(printer).writeValueAsString(node) + "\n";
        } catch (JacksonException e) {
            throw new IllegalStateException("cannot write a JSON tree", e);
        }
    }

    private static void write(Path file, String text) {
        try {
            Files.writeString(file, text);
        } catch (IOException e) {
            throw ArtifactException.local("write", file, e);
        }
    }
}
