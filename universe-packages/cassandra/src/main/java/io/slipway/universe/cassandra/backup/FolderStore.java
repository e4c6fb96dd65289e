package io.slipway.universe.cassandra.backup;

import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.Map;
import java.util.TreeMap;

/** A folder that all nodes see, such as a mounted network file system. */
public final class FolderStore implements BackupStore {
    private static final String UNFINISHED = ".unfinished";

    private final Path root;

    /** @throws StoreException if the folder does not exist: a missing mount would otherwise fill the node's own disk */
    public FolderStore(Path root) {
        this.root = root;
        if (!Files.isDirectory(root)) {
            throw new StoreException(
                    "the backup folder " + root + " does not exist on this machine: create or mount it on all agents",
                    null);
        }
    }

    /** Work on a file. */
    private interface Action<T> {
        T run(Path file) throws IOException;
    }

    private <T> T at(String key, String verb, Action<T> action) {
        Path file = root.resolve(key).normalize();
        if (!file.startsWith(root)) {
            throw new StoreException("the key '" + key + "' is outside of " + root, null);
        }
        try {
            return action.run(file);
        } catch (IOException e) {
            String reason = e instanceof FileSystemException known && known.getReason() != null
                    ? known.getReason()
                    : e.toString();
            throw new StoreException("cannot " + verb + " " + file + ": " + reason, e);
        }
    }

    @Override
    public Map<String, Long> list(String prefix) {
        // Only whole folders are listed, so that a large store is not searched for one backup.
        String folder = prefix.substring(0, prefix.lastIndexOf('/') + 1);
        return at(folder, "list", top -> {
            Map<String, Long> sizes = new TreeMap<>();
            Files.walkFileTree(top, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    String key = root.relativize(file).toString();
                    if (key.startsWith(prefix)) {
                        sizes.put(key, attributes.size());
                    }
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                    if (e instanceof NoSuchFileException) { // other nodes rename and delete files meanwhile
                        return FileVisitResult.CONTINUE;
                    }
                    throw e;
                }
            });
            return sizes;
        });
    }

    @Override
    public void put(String key, Path source) {
        write(key, target -> Files.copy(source, target, StandardCopyOption.REPLACE_EXISTING));
    }

    @Override
    public void put(String key, byte[] content) {
        write(key, target -> Files.write(target, content));
    }

    private void write(String key, Action<Path> writer) {
        Path unused = at(key, "write", file -> {
            Files.createDirectories(file.resolveSibling("."));
            Path unfinished = file.resolveSibling(file.getFileName() + UNFINISHED);
            try {
                WholeFile.commit(writer.run(unfinished), file);
                return file;
            } finally {
                Files.deleteIfExists(unfinished);
            }
        });
    }

    @Override
    public byte[] get(String key) {
        return at(key, "read", Files::readAllBytes);
    }

    @Override
    public void fetch(String key, Path target) {
        Path unused = at(key, "read", file -> Files.copy(file, target, StandardCopyOption.REPLACE_EXISTING));
    }

    @Override
    public void delete(String key) {
        boolean unused = at(key, "delete", Files::deleteIfExists);
    }

    @Override
    public void close() {
        // nothing is open
    }
}
