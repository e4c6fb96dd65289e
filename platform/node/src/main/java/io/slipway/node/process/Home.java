package io.slipway.node.process;

import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The folder with all data of a process. A file lock, which ends with the process, keeps others out. {@code up.json}
 * contains process id and URL while the process runs.
 */
public final class Home implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Home.class);
    private static final int PROBE_BYTES = 64 * 1024;
    private static final Pattern URL = Pattern.compile("\"url\"\\s*:\\s*\"([^\"]+)\"");
    private static final Pattern PID = Pattern.compile("\"pid\"\\s*:\\s*(\\d+)");

    private final Path folder;
    private final FileChannel channel;

    private Home(Path folder, FileChannel channel) {
        this.folder = folder;
        this.channel = channel;
    }

    /**
     * Locks the folder; creates it if it does not exist.
     *
     * @throws NodeException when another process uses it, or it is not writable; nothing in it was changed
     */
    public static Home open(Path folder) {
        return open(folder, false);
    }

    /**
     * The same for an agent. If the home is in use already, the agent starts even when the disk is full, because only
     * the agent can free space there.
     *
     * @throws NodeException as {@link #open}
     */
    public static Home openExisting(Path folder) {
        return open(folder, Files.exists(folder.resolve("agents")));
    }

    private static Home open(Path folder, boolean evenFull) {
        try {
            Files.createDirectories(folder);
        } catch (IOException e) {
            throw new NodeException(
                    "cannot create the home folder " + folder + ": " + describe(e)
                            + ". Choose another with --home, or fix this one.",
                    e);
        }
        FileChannel channel = lock(folder);
        try {
            probe(folder);
        } catch (IOException e) {
            if (evenFull) {
                LOG.warn("cannot write to the home folder {}: {}; starting nevertheless", folder, describe(e));
                return new Home(folder, channel);
            }
            closeQuietly(channel);
            throw new NodeException(
                    "cannot write to the home folder " + folder + ": " + describe(e)
                            + ". Free some space or fix its permissions, or choose another with --home.",
                    e);
        }
        return new Home(folder, channel);
    }

    private static FileChannel lock(Path folder) {
        Path file = folder.resolve("lock");
        FileChannel channel;
        try {
            channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
        } catch (IOException e) {
            throw new NodeException(
                    "cannot open " + file + ": " + describe(e)
                            + ". Fix the permissions of the home folder, or choose another with --home.",
                    e);
        }
        try {
            FileLock lock = channel.tryLock();
            if (lock != null) {
                return channel;
            }
        } catch (OverlappingFileLockException e) {
            LOG.debug("{} is locked by this process", file, e);
        } catch (IOException e) {
            closeQuietly(channel);
            throw new NodeException("cannot lock " + file + ": " + describe(e), e);
        }
        closeQuietly(channel);
        throw new NodeException("Slipway is already running on " + folder + owner(folder)
                + ". Use that one, stop it first, or choose another folder with --home (and another --port).");
    }

    private static String owner(Path folder) {
        Optional<String> pid = find(folder, PID);
        Optional<String> url = find(folder, URL);
        return pid.map(p -> " (process " + p + url.map(u -> ", serving " + u).orElse("") + ")")
                .orElse("");
    }

    /** The URL of the process that uses {@code folder}; empty if none does, or it is not ready. */
    static Optional<String> url(Path folder) {
        return find(folder, URL);
    }

    private static Optional<String> find(Path folder, Pattern pattern) {
        try {
            Matcher matcher = pattern.matcher(Files.readString(folder.resolve("up.json")));
            return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** On a full disk small files can be created, and only writing fails, so this writes. */
    private static void probe(Path folder) throws IOException {
        Path probe = folder.resolve("probe");
        try (FileChannel out = FileChannel.open(
                probe, StandardOpenOption.CREATE, StandardOpenOption.WRITE, StandardOpenOption.TRUNCATE_EXISTING)) {
            ByteBuffer bytes = ByteBuffer.allocate(PROBE_BYTES);
            while (bytes.hasRemaining()) {
                out.write(bytes);
            }
            out.force(true);
        } finally {
            Files.deleteIfExists(probe);
        }
    }

    /** Writes process id and URL into {@code up.json}. */
    void announce(String url, Clock clock) throws IOException {
        String json = "{\"pid\":" + ProcessHandle.current().pid() + ",\"url\":\"" + url + "\",\"startedAt\":\""
                + clock.now() + "\"}\n";
        WholeFile.replace(folder.resolve("up.json"), json);
    }

    /** A path in this folder. */
    public Path resolve(String name) {
        return folder.resolve(name);
    }

    @Override
    public void close() throws IOException {
        Files.deleteIfExists(folder.resolve("up.json"));
        channel.close();
    }

    private static void closeQuietly(FileChannel channel) {
        try {
            channel.close();
        } catch (IOException e) {
            throw new NodeException("cannot close the lock file: " + describe(e), e);
        }
    }

    /** Describes an exception of the JDK, whose message is often only the path. */
    public static String describe(Exception e) {
        String kind = e.getClass().getSimpleName().replace("Exception", "");
        String message = e.getMessage();
        return switch (kind) {
            case "AccessDenied" -> "access denied" + (message == null ? "" : " (" + message + ")");
            case "FileAlreadyExists", "NotDirectory" -> message + " is a file, not a folder";
            case "FileSystem", "IO" -> message == null ? "input/output error" : message;
            default -> kind + (message == null ? "" : ": " + message);
        };
    }
}
