package io.slipway.universe.edge.floating;

import io.slipway.runtime.files.WholeFile;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.process.Subprocess;
import io.slipway.runtime.text.VrrpConfig;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.universe.edge.Programs;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The process of keepalived. It ends with the thread that has started it. One thread changes it; any may ask. */
final class Keepalived {
    private static final Duration PATIENCE = Duration.ofSeconds(5);

    private final Path folder;
    private final Link link;
    private volatile @Nullable Process process;
    private volatile List<String> peers = List.of();
    private volatile boolean master;
    private final FileChannel lockFile;
    private @Nullable FileLock lock;

    /** @param folder private */
    Keepalived(Path folder, Link link) throws IOException, InterruptedException {
        this.folder = folder;
        this.link = link;
        this.lockFile = FileChannel.open(
                Path.of("/run/slipway-edge-" + link.addresses().get(0) + "-"
                        + link.own().get(0) + ".lock"),
                StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        Subprocess.Result made =
                Subprocess.of("mkfifo", states().toString()).timeout(PATIENCE).run();
        if (!made.ok()) {
            throw new IOException(made.errors().strip());
        }
        RandomAccessFile pipe = new RandomAccessFile(states().toFile(), "rw"); // opens without waiting for a writer
        var unused = Daemons.start("keepalived", () -> follow(pipe));
    }

    private Path states() {
        return folder.resolve("keepalived.fifo");
    }

    private void follow(RandomAccessFile pipe) {
        try (pipe) {
            for (String line = pipe.readLine(); line != null; line = pipe.readLine()) {
                if (line.matches("INSTANCE .* (MASTER|BACKUP|FAULT|STOP|DELETED) .*")) {
                    master = line.contains(" MASTER ");
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Whether this instance may run it. A second one on this host would remove the address from the first. */
    boolean claim() throws IOException {
        lock = lock == null ? lockFile.tryLock() : lock;
        return lock != null;
    }

    /** Lets another instance on this host {@link #claim} it. */
    void unclaim() throws IOException {
        if (lock != null) {
            lock.release();
            lock = null;
        }
    }

    boolean runs() {
        Process present = process;
        return present != null && present.isAlive();
    }

    /** Whether it was started and has ended by itself. */
    boolean hasFailed() {
        return process != null && !runs();
    }

    boolean holds() {
        return master && runs();
    }

    /** Those of the configuration that runs. */
    List<String> peers() {
        return runs() ? peers : List.of();
    }

    /** Starts it, or gives it other peers. It keeps the address meanwhile. */
    void run(List<String> others) throws IOException, InterruptedException {
        if (runs() && others.equals(peers)) {
            return;
        }
        Path config = folder.resolve("keepalived.conf");
        WholeFile.replacePrivate(
                config,
                new VrrpConfig(link.addresses(), link.device(), link.own().get(0), others)
                        .text("vrrp_notify_fifo " + states(), ""));
        Process present = process;
        if (present != null && present.isAlive()) {
            // Until it has written the pid of its child, this signal would end it.
            boolean unused = Retry.every(Duration.ofMillis(20))
                    .within(Clock.system(), PATIENCE)
                    .await(() -> Files.exists(folder.resolve("vrrp.pid")));
            Subprocess.Result sent = Subprocess.of("/bin/sh", "-c", "kill -HUP " + present.pid())
                    .timeout(PATIENCE)
                    .run();
            if (!sent.ok()) {
                throw new IOException("keepalived did not take its new peers: "
                        + sent.errors().strip());
            }
        } else {
            master = false;
            process = start(config);
        }
        peers = others;
    }

    private Process start(Path config) throws IOException {
        Files.deleteIfExists(folder.resolve("keepalived.pid"));
        Files.deleteIfExists(folder.resolve("vrrp.pid"));
        return new ProcessBuilder(Programs.daemon(List.of(
                        Programs.find("keepalived").orElse("keepalived"),
                        "--dont-fork",
                        "--vrrp",
                        "--log-console",
                        "--no-syslog",
                        "--use-file=" + config,
                        "--pid=" + folder.resolve("keepalived.pid"),
                        "--vrrp_pid=" + folder.resolve("vrrp.pid"))))
                .inheritIO()
                .start();
    }

    /** A holder tells the others, so that one takes over at once. Returns when the address is gone from this host. */
    void stop() throws IOException, InterruptedException {
        Process present = process;
        if (present != null) {
            present.destroy();
            boolean unused = Retry.every(Duration.ofMillis(20))
                    .within(Clock.system(), PATIENCE)
                    .await(() -> !present.isAlive());
            present.descendants().forEach(ProcessHandle::destroyForcibly);
            present.destroyForcibly();
            process = null;
            link.release();
        }
        unclaim();
    }
}
