package io.slipway.node.command;

import io.slipway.agent.backup.AgentBackups;
import io.slipway.agent.staging.ForeignFiles;
import io.slipway.backups.file.BackupException;
import io.slipway.backups.store.BackupLocation;
import io.slipway.cli.backup.Rehearsal;
import io.slipway.client.Backups;
import io.slipway.client.Node;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.mesosapi.agent.VolumeCalls;
import io.slipway.node.master.IsolatedMaster;
import io.slipway.node.process.NodeException;
import io.slipway.runtime.lifecycle.Closers;
import io.slipway.runtime.loop.Daemons;
import io.slipway.runtime.loop.Failures;
import io.slipway.runtime.time.Clock;
import io.slipway.volumes.DataVolumes;
import io.slipway.volumes.backups.DataNodes;
import io.slipway.volumes.backups.DataVolume;
import io.slipway.volumes.backups.VolumeBackups;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import picocli.CommandLine;

/** Rehearses on this machine, with the code of {@code slipway restore} and that of the agents. */
public final class LocalRehearsal implements Rehearsal {
    private static final long CLEAN_UP_SECONDS = 60;

    /** For the service loader. */
    public LocalRehearsal() {}

    @Override
    public Result run(
            byte[] backup, Path keyFile, Optional<BackupLocation> from, Path work, Consumer<String> progress) {
        try (Closers closers = new Closers()) {
            AtomicBoolean ending = endBeforeTheProcess(closers);
            Path folder = Files.createTempDirectory(work.toAbsolutePath(), "slipway-rehearsal-");
            closers.onClose("the folder " + folder, () -> delete(folder));
            restore(Files.write(folder.resolve("backup"), backup), keyFile, folder.resolve("home"));
            IsolatedMaster master = closers.add("master", IsolatedMaster.start(folder.resolve("home")));
            Machine machine = new Machine(
                    master,
                    from,
                    new AgentBackups(
                            folder.resolve("restic"),
                            System.getenv(),
                            ForeignFiles.NONE,
                            id -> List.of(),
                            Clock.system()));
            master.volumeBackups().workWith(machine);
            List<Volume> volumes = new ArrayList<>();
            for (Backups.DataVolume row :
                    master.volumeBackups().list(any -> true).join().volumes()) {
                if (!row.state().equals("removed")) {
                    volumes.add(machine.rehearse(row, folder.resolve("volume"), progress));
                }
                if (ending.get()) {
                    throw new BackupException("the rehearsal was interrupted");
                }
            }
            return master.result(volumes);
        } catch (IOException e) {
            throw new BackupException("cannot rehearse in " + work, e);
        } catch (NodeException e) {
            throw new BackupException("the state in the backup cannot be loaded: " + e.getMessage());
        }
    }

    /** The folder has secrets and data, so Ctrl-C must not leave it behind. Returns whether that has come. */
    private static AtomicBoolean endBeforeTheProcess(Closers closers) {
        AtomicBoolean ending = new AtomicBoolean();
        CompletableFuture<Boolean> ended = new CompletableFuture<>();
        Thread worker = Thread.currentThread();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            if (!ended.isDone()) {
                ending.set(true);
                worker.interrupt();
                ended.completeOnTimeout(false, CLEAN_UP_SECONDS, TimeUnit.SECONDS)
                        .join();
            }
        }));
        closers.onClose("the end", () -> ended.complete(true));
        return ending;
    }

    private static void restore(Path file, Path keyFile, Path home) {
        StringWriter errors = new StringWriter();
        int code = new CommandLine(new RestoreCommand(System.getenv()))
                .setOut(new PrintWriter(Writer.nullWriter()))
                .setErr(new PrintWriter(errors))
                .execute(file.toString(), "--key-file=" + keyFile, "--home=" + home);
        if (code != 0) {
            throw new BackupException(errors.toString().strip());
        }
    }

    /** Restored folders have the modes of their backup, which may forbid that. */
    private static void delete(Path path) throws IOException {
        if (Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString("rwx------"));
            try (DirectoryStream<Path> children = Files.newDirectoryStream(path)) {
                for (Path child : children) {
                    delete(child);
                }
            }
        }
        Files.deleteIfExists(path);
    }

    /** This machine in the place of all agents. It only reads backups. */
    private record Machine(IsolatedMaster master, Optional<BackupLocation> from, AgentBackups backups)
            implements DataNodes {
        private BackupCalls.Repository here(BackupCalls.Repository scheduled) {
            String series = scheduled.location().series();
            return from.map(at -> new BackupCalls.Location(
                            at.address(), at.endpoint(), at.region(), at.credentials(), at.authorities(), series))
                    .map(at -> new BackupCalls.Repository(at, scheduled.path(), scheduled.password()))
                    .orElse(scheduled);
        }

        Volume rehearse(Backups.DataVolume row, Path folder, Consumer<String> progress) throws IOException {
            String name = row.instance()
                    .map(index -> row.name() + " (instance " + index + ", " + row.path() + ")")
                    .orElse(row.name());
            if (row.skipped() && !row.state().equals("lost")) {
                return row.excluded().orElse(false)
                        ? new Volume(name, Outcome.EXEMPT, Optional.empty(), row.note())
                        : new Volume(
                                name,
                                Outcome.FAILED,
                                Optional.empty(),
                                row.note() + "; to accept that, set backup.off");
            }
            progress.accept("Restoring " + name + ".");
            Optional<Snapshot> newest = Optional.empty();
            try {
                VolumeBackups.Stored stored =
                        master.volumeBackups().find(row.app(), row.origin()).join();
                newest = stored.snapshots().stream()
                        .findFirst()
                        .map(one -> new Snapshot(one.number(), one.time(), one.bytes()));
                long number = newest.orElseThrow(() -> new IOException(
                                "the location has no backup of it;" + " see 'slipway backup volume status'"))
                        .number();
                VolumeCalls.Write write = new VolumeCalls.Write("", row.id(), null, false, false, "");
                List<String> only = backups.restore(
                        new BackupCalls.Restore(write, here(stored.repositoryOf(number)), number, false),
                        Files.createDirectory(folder));
                String note = only.isEmpty() ? "" : "it has only " + String.join(", ", only) + ", which was not loaded";
                return new Volume(name, Outcome.RESTORED, newest, note);
            } catch (IOException | CompletionException e) {
                return new Volume(
                        name,
                        Outcome.FAILED,
                        newest,
                        String.valueOf(Failures.cause(e).getMessage()));
            } finally {
                delete(folder);
            }
        }

        @Override
        public CompletableFuture<List<DataVolume>> volumes() {
            return DataVolumes.of(master.scheduler());
        }

        @Override
        public CompletableFuture<BackupCalls.Snapshots> snapshots(BackupCalls.Repository repository) {
            CompletableFuture<BackupCalls.Snapshots> result = new CompletableFuture<>();
            Daemons.start("rehearsal", () -> {
                try {
                    result.complete(backups.snapshots(here(repository)));
                } catch (IOException | RuntimeException e) {
                    result.completeExceptionally(new IOException("on this machine, " + e.getMessage(), e));
                }
            });
            return result;
        }

        @Override
        public CompletableFuture<List<Node>> nodes() {
            return refused();
        }

        @Override
        public CompletableFuture<?> check(Node node, BackupCalls.Location location) {
            return refused();
        }

        @Override
        public CompletableFuture<BackupCalls.Taken> take(Node node, BackupCalls.Take order) {
            return refused();
        }

        @Override
        public CompletableFuture<BackupCalls.Finding> readBack(Node node, BackupCalls.ReadBack order) {
            return refused();
        }

        private static <T> CompletableFuture<T> refused() {
            return CompletableFuture.failedFuture(new IllegalStateException("a rehearsal has no agents"));
        }
    }
}
