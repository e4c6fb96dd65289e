package io.slipway.agent.logs;

import io.slipway.runtime.files.FileTree;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A file such as {@code stdout} with {@code stdout.1} and so on. The task can replace them, so only regular files
 * count, and links are not followed. Blocks.
 *
 * @param kept how many rotated files there can be
 */
record RotatedFiles(Path newest, int kept) {
    private static final int ATTEMPTS = 20;

    record State(Path path, long inode, long size, Instant changed) {}

    record Open(State state, FileChannel channel) {}

    /** Empty unless it is a regular file with content. */
    static Optional<State> state(Path file) throws IOException {
        try {
            Map<String, Object> all = Files.readAttributes(
                    file, "unix:ino,size,lastModifiedTime,isRegularFile", LinkOption.NOFOLLOW_LINKS);
            return Boolean.TRUE.equals(all.get("isRegularFile"))
                            && all.get("ino") instanceof Long inode
                            && all.get("size") instanceof Long size
                            && size > 0
                            && all.get("lastModifiedTime") instanceof FileTime time
                    ? Optional.of(new State(file, inode, size, Instant.ofEpochMilli(time.toMillis())))
                    : Optional.empty();
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /** Opens all as they are at one moment, oldest first. The caller closes them. */
    List<Open> open() throws IOException {
        IOException failure = new IOException("its files are renamed faster than they can be opened");
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            List<State> before = list();
            List<Open> opened = new ArrayList<>();
            try {
                for (State file : before) {
                    opened.add(new Open(file, channel(file.path())));
                }
                if (inodes(before).equals(inodes(list()))) {
                    return opened;
                }
            } catch (IOException e) {
                failure = e;
            }
            close(opened);
        }
        throw failure;
    }

    static void close(List<Open> files) throws IOException {
        for (Open file : files) {
            file.channel().close();
        }
    }

    /** Looks in the direction in which files move, so that none is missed. */
    private List<State> list() throws IOException {
        List<State> all = new ArrayList<>();
        for (int number = 0; number <= kept; number++) {
            state(FileTree.rotated(newest, number)).ifPresent(file -> all.add(0, file));
        }
        return all;
    }

    private static Map<Path, Long> inodes(List<State> files) {
        return files.stream().collect(Collectors.toMap(State::path, State::inode));
    }

    /** Nothing is written. But if the file has just become a named pipe, opening it only to read would never return. */
    private static FileChannel channel(Path file) throws IOException {
        try {
            return FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE, LinkOption.NOFOLLOW_LINKS);
        } catch (java.nio.file.AccessDeniedException e) { // the agent is not root, so its tasks have its own rights
            return FileChannel.open(file, StandardOpenOption.READ, LinkOption.NOFOLLOW_LINKS);
        }
    }
}
