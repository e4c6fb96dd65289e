package io.slipway.installer.state;

import io.slipway.runtime.files.FileTree;
import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.time.Clock;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * The state of a cluster in {@code .slipway-install/<cluster>/}, next to {@code cluster.yaml}: its id and secrets, a
 * journal of all steps, and a log for each host. Only the owner can read it (0700, files 0600). While it is locked, no
 * other installer can change the cluster. Thread-safe.
 */
public final class StateFolder implements AutoCloseable {
    /** The file that tells whether this copy of the state is stale. It is no part of the state. */
    public static final String GENERATIONS = "generations";

    /** The file with the masters of the last deployment; a new cluster has none. */
    public static final String MASTERS = "masters";

    private static final String CLUSTER_ID = "cluster-id";

    private final Path folder;
    private final Clock clock;
    private @Nullable FileLock lock;
    private volatile boolean written;

    private StateFolder(Path folder, Clock clock) {
        this.folder = folder;
        this.clock = clock;
    }

    /** The folder for a file and cluster; it need not exist. */
    public static StateFolder of(Path clusterYaml, String clusterName, Clock clock) {
        Path parent = clusterYaml.toAbsolutePath().normalize().getParent();
        Path base = parent == null ? Path.of("/") : parent;
        return new StateFolder(base.resolve(".slipway-install").resolve(clusterName), clock);
    }

    /** Creates the folder if necessary, and locks it until {@link #close}. */
    public StateFolder locked() {
        try {
            makeFolders();
            Path file = folder.resolve("lock");
            FileChannel channel = FileChannel.open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            owner(file);
            lock = channel.tryLock();
            if (lock == null) {
                channel.close();
                throw busy();
            }
            return this;
        } catch (OverlappingFileLockException e) {
            throw busy();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    private StateException busy() {
        return new StateException("another installer is working on this cluster: it has locked "
                + folder.resolve("lock") + ". Wait until it has finished, then run the command again.");
    }

    private StateException failure(IOException e) {
        return new StateException(
                "cannot use the folder " + folder + ": " + e + ". Make sure that you can write to it.");
    }

    private void makeFolders() throws IOException {
        Path logs = folder.resolve("logs");
        Files.createDirectories(logs);
        for (Path one : new Path[] {folder.resolveSibling("."), folder, logs}) {
            Files.setPosixFilePermissions(one.normalize(), PosixFilePermissions.fromString("rwx------"));
        }
        // People keep cluster.yaml in git, and this folder lies beside it.
        if (!Files.exists(folder.resolveSibling(".gitignore"))) {
            WholeFile.replacePrivate(folder.resolveSibling(".gitignore"), "*\n");
        }
    }

    private static void owner(Path file) throws IOException {
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
    }

    /** The folder. */
    public Path path() {
        return folder;
    }

    /** The cluster's id; empty before its first deployment. */
    public Optional<String> clusterId() {
        return read(CLUSTER_ID);
    }

    /** The cluster's id; generated if there is none. */
    public String clusterId(String clusterName, Ids ids) {
        return clusterId().orElseGet(() -> {
            String id = clusterName.toLowerCase(Locale.ROOT) + "-" + ids.hex(4);
            write(CLUSTER_ID, id);
            return id;
        });
    }

    /** The content of a file without surrounding white space; empty if it does not exist. */
    public Optional<String> read(String name) {
        Path file = folder.resolve(name);
        try {
            return Files.exists(file)
                    ? Optional.of(Files.readString(file, StandardCharsets.UTF_8).strip())
                    : Optional.empty();
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Writes a file completely or not at all. Only the owner can read it. */
    public void write(String name, String content) {
        try {
            WholeFile.replacePrivate(folder.resolve(name), content);
            if (!name.equals(GENERATIONS)) {
                written = true;
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Whether this run of the installer has changed the state by {@link #write}. */
    public boolean wasWritten() {
        return written;
    }

    /** The content of a file with a secret; generated if it does not exist. */
    public String secret(String name, Ids ids, int bytes) {
        return read(name).orElseGet(() -> {
            String secret = ids.hex(bytes);
            write(name, secret);
            return secret;
        });
    }

    /** Writes a line to the log of a host. */
    public void log(String host, String text) {
        append(logOf(host), text);
    }

    /** The log file of a host; it need not exist. */
    public Path logOf(String host) {
        return folder.resolve("logs").resolve(host.replace(':', '_') + ".log");
    }

    /** Writes a line to the journal. */
    public void journal(String text) {
        append(folder.resolve("journal.log"), text);
    }

    private synchronized void append(Path file, String text) {
        try {
            boolean fresh = !Files.exists(file);
            Files.writeString(
                    file,
                    clock.now() + " " + text + "\n",
                    StandardCharsets.UTF_8,
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
            if (fresh) {
                owner(file);
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    /** Deletes everything except the logs. */
    public void forget() {
        try {
            Path logs = folder.resolve("logs");
            for (Path file : FileTree.deepestFirst(folder)) {
                boolean kept = file.equals(folder) || file.startsWith(logs) || file.endsWith("lock");
                if (!kept) {
                    Files.delete(file);
                }
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }

    @Override
    public void close() {
        try {
            FileLock held = lock;
            if (held != null) {
                held.acquiredBy().close();
                lock = null;
            }
        } catch (IOException e) {
            throw failure(e);
        }
    }
}
