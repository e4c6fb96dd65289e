package io.slipway.agent.staging;

import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;

/**
 * A file beside a volume that was restored from a backup of some paths only. It has a line for each path: {@code -}
 * and the path until that is loaded, and then {@code +}. The file goes with the last load. Every method blocks.
 */
public record DumpMark(Path volume) {
    private Path file() {
        return StagedVolume.beside(volume, "dump");
    }

    private Path next() {
        return StagedVolume.beside(volume, "next-dump");
    }

    private List<String> lines() throws IOException {
        try {
            return Files.readAllLines(file());
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    /** Returns the paths that are not loaded yet; none for an ordinary volume. */
    public List<String> unloaded() throws IOException {
        return unloaded(List.of());
    }

    /** The same for a user that saves these paths. If the backup has none of them, all of it concerns that user. */
    public List<String> unloaded(List<String> own) throws IOException {
        List<String> all = lines();
        List<String> its =
                all.stream().filter(line -> own.contains(line.substring(1))).toList();
        return (its.isEmpty() ? all : its)
                .stream()
                        .filter(line -> line.startsWith("-"))
                        .map(line -> line.substring(1))
                        .toList();
    }

    /** Notes that what concerns a user with these paths is loaded, once the result is on the disk. */
    public void loaded(List<String> own) throws IOException {
        Tar.flush(volume.resolveSibling(""));
        synchronized (StagedVolume.CREATING) {
            List<String> done = unloaded(own);
            List<String> lines = lines().stream()
                    .map(line -> done.contains(line.substring(1)) ? "+" + line.substring(1) : line)
                    .toList();
            if (lines.stream().anyMatch(line -> line.startsWith("-"))) {
                WholeFile.replace(file(), String.join("\n", lines));
            } else {
                remove();
            }
        }
        Tar.flush(volume.resolveSibling("")); // a mark that returned would load the dump over newer data
    }

    /** Makes it an ordinary volume. */
    public void remove() throws IOException {
        Files.deleteIfExists(file());
        Files.deleteIfExists(next());
    }

    /** Writes down the paths of the next content, none if that is whole. The present content takes its mark aside. */
    void prepare(List<String> paths, Path aside) throws IOException {
        WholeFile.replace(next(), paths.stream().map(path -> "-" + path).collect(Collectors.joining("\n")));
        if (Files.exists(file())) {
            Files.copy(file(), new DumpMark(aside).file(), StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** Puts that in force. Call it between the two contents, so that none has the other's mark after a crash. */
    void commit() throws IOException {
        if (Files.exists(next()) && Files.size(next()) > 0) {
            WholeFile.replace(file(), Files.readString(next()));
            Files.delete(next());
        } else if (Files.exists(next())) {
            remove();
        }
    }
}
