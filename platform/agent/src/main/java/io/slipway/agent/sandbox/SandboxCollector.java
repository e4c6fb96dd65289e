package io.slipway.agent.sandbox;

import io.slipway.mesosapi.TaskOwner;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SecureDirectoryStream;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributeView;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes sandboxes of ended tasks: those above a maximum age, the oldest above a maximum number, and the oldest while
 * the disk is nearly full. Sandboxes that changed in the last minute always stay, because a new task may have started
 * there. Volumes are elsewhere, and links to them are not followed. Blocks.
 *
 * @param root the folder of all sandboxes
 * @param maxAge since the last change of the sandbox or its logs
 * @param maxNumber how many sandboxes of ended tasks are kept
 */
public record SandboxCollector(Path root, Duration maxAge, int maxNumber, Deletion deletion) {
    private static final Logger LOG = LoggerFactory.getLogger(SandboxCollector.class);
    private static final int RUN_DEPTH = 7;
    private static final Duration YOUNG = Duration.ofMinutes(1);

    private record Run(Path folder, Instant changed) {}

    /** Deletes a folder with its content. */
    public interface Deletion {
        void delete(Path folder) throws IOException;
    }

    /** With the rights of the agent alone. */
    public SandboxCollector(Path root, Duration maxAge, int maxNumber) {
        this(root, maxAge, maxNumber, SandboxCollector::deleteTree);
    }

    /**
     * Deletes what is due.
     *
     * @param inUse sandboxes that must stay
     * @param now the time
     * @param missingBytes the disk space that is missing at the moment; 0 when there is enough
     * @return how many were deleted
     */
    public int collect(Set<Path> inUse, Instant now, LongSupplier missingBytes) {
        List<Run> ended = new ArrayList<>();
        for (Path folder : runs()) {
            if (!inUse.contains(folder)) {
                ended.add(new Run(folder, changed(folder)));
            }
        }
        ended.sort(Comparator.comparing(Run::changed));
        int beyond = ended.size() - maxNumber;
        int deleted = 0;
        for (int i = 0; i < ended.size(); i++) {
            Run run = ended.get(i);
            if (run.changed().plus(YOUNG).isAfter(now)) {
                break;
            }
            boolean due = i < beyond || run.changed().plus(maxAge).isBefore(now) || missingBytes.getAsLong() > 0;
            if (due && delete(run.folder())) {
                deleted++;
            }
        }
        return deleted;
    }

    /**
     * Deletes the sandboxes that tasks of removed teams have got before the removal.
     *
     * @param removed the times by the names of the teams
     * @return how many of them stay
     */
    public long purge(Map<String, Instant> removed, Set<Path> inUse) {
        List<Path> old = runs().stream()
                .filter(run -> {
                    Instant end = removed.get(
                            teamOf(run.getName(run.getNameCount() - 3).toString()));
                    return end != null && changed(run.resolveSibling("")).isBefore(end);
                })
                .toList();
        return old.stream().filter(run -> inUse.contains(run) || !delete(run)).count();
    }

    /** A shortened name still begins with the path of its app. */
    private static String teamOf(String taskFolder) {
        return PathNames.decode(taskFolder)
                .map(task -> TaskOwner.pathOf(task).split("/", 3)[1])
                .orElseGet(() -> taskFolder.split("_", 2)[0]);
    }

    private List<Path> runs() {
        List<Path> level = List.of(root);
        for (int depth = 0; depth < RUN_DEPTH; depth++) {
            List<Path> below = new ArrayList<>();
            level.forEach(folder -> below.addAll(folders(folder)));
            level = below;
        }
        return level;
    }

    private static List<Path> folders(Path folder) {
        List<Path> children = new ArrayList<>();
        try (DirectoryStream<Path> stream =
                Files.newDirectoryStream(folder, child -> Files.isDirectory(child, LinkOption.NOFOLLOW_LINKS))) {
            stream.forEach(children::add);
        } catch (NoSuchFileException e) {
            return List.of(); // no task yet
        } catch (IOException e) {
            LOG.warn("cannot list {}: {}", folder, e.getMessage());
        }
        return List.copyOf(children);
    }

    private static Instant changed(Path folder) {
        Instant newest = Instant.EPOCH;
        for (Path path : List.of(folder, folder.resolve("stdout"), folder.resolve("stderr"))) {
            try {
                Instant time = Files.getLastModifiedTime(path, LinkOption.NOFOLLOW_LINKS)
                        .toInstant();
                newest = time.isAfter(newest) ? time : newest;
            } catch (IOException e) {
                LOG.trace("{} has no modification time", path, e); // it may never have been written
            }
        }
        return newest;
    }

    private boolean delete(Path run) {
        try {
            deletion.delete(run);
            deleteEmptyParents(run);
            LOG.info("deleted the old sandbox {}", run);
            return true;
        } catch (IOException e) {
            LOG.warn("cannot delete the old sandbox {}: {}", run, e.toString());
            return false;
        }
    }

    /**
     * Deletes a folder and everything in it. Links are deleted, not followed, even if a task replaces a folder by a
     * link at the same time.
     */
    public static void deleteTree(Path folder) throws IOException {
        Path parent = folder.toAbsolutePath().getParent();
        try (DirectoryStream<Path> above = Files.newDirectoryStream(parent == null ? folder : parent)) {
            if (above instanceof SecureDirectoryStream<Path> secure) {
                deleteTree(secure, folder.getFileName());
                return;
            }
        }
        walkAndDelete(folder); // this system does not support deleting relative to a folder
    }

    private static void deleteTree(SecureDirectoryStream<Path> parent, Path name) throws IOException {
        try (SecureDirectoryStream<Path> folder = parent.newDirectoryStream(name, LinkOption.NOFOLLOW_LINKS)) {
            for (Path path : folder) {
                Path child = path.getFileName();
                boolean isFolder = folder.getFileAttributeView(
                                child, BasicFileAttributeView.class, LinkOption.NOFOLLOW_LINKS)
                        .readAttributes()
                        .isDirectory();
                if (isFolder) {
                    deleteTree(folder, child);
                } else {
                    folder.deleteFile(child);
                }
            }
        }
        parent.deleteDirectory(name);
    }

    private static void walkAndDelete(Path folder) throws IOException {
        Files.walkFileTree(folder, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                Files.deleteIfExists(file);
                return FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult postVisitDirectory(Path directory, @Nullable IOException failure)
                    throws IOException {
                Files.deleteIfExists(directory);
                return FileVisitResult.CONTINUE;
            }
        });
    }

    /** When a task has no run left, deletes its folder of runs, the link to the latest, and its own folder. */
    private static void deleteEmptyParents(Path run) throws IOException {
        Path runs = run.resolveSibling("").normalize();
        if (folders(runs).isEmpty()) {
            Files.deleteIfExists(runs.resolve("latest"));
            Files.deleteIfExists(runs);
            Files.deleteIfExists(runs.resolveSibling("").normalize());
        }
    }
}
