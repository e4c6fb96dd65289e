package io.slipway.agent.volume;

import io.slipway.agent.backup.AgentBackups;
import io.slipway.agent.exec.ExecSessions;
import io.slipway.agent.staging.DumpMark;
import io.slipway.agent.staging.FileTools;
import io.slipway.agent.staging.StagedVolume;
import io.slipway.agent.staging.Tar;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.Router;
import io.slipway.json.JsonCodec;
import io.slipway.json.JsonException;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.TaskId;
import io.slipway.mesosapi.agent.BackupCalls;
import io.slipway.mesosapi.agent.VolumeCalls;
import io.slipway.runtime.time.Clock;
import java.io.BufferedOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;
import java.util.zip.ZipException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * {@code /volumes}, for masters: see {@link VolumeCalls}. Every request is a POST, which no master passes on for a
 * viewer. Thread-safe.
 */
public final class VolumeDataApi {
    private static final Logger LOG = LoggerFactory.getLogger(VolumeDataApi.class);
    private static final int BUFFER_BYTES = 1 << 16;

    private final Volumes volumes;
    private final StoredVolumes stored;
    private final VolumeUsage usage;
    private final ExecSessions sessions;
    private final Predicate<String> inUse;
    private final Supplier<AgentId> agent;
    private final Executor blocking;
    private final AgentBackups backups;

    /** By session; opened by {@code /volumes/install}. */
    private final Map<String, CountDownLatch> installs = new HashMap<>();

    /**
     * Starts to delete what an earlier process has left unfinished.
     *
     * @param inUse whether a task has the volume with this id, from before its folder is provided; may block
     */
    public VolumeDataApi(
            Volumes volumes,
            ExecSessions sessions,
            Predicate<String> inUse,
            Supplier<AgentId> agent,
            Executor blocking,
            Clock clock,
            AgentBackups backups) {
        this.backups = backups;
        this.volumes = volumes;
        this.stored = new StoredVolumes(volumes);
        this.usage = new VolumeUsage(clock, volumes.files());
        this.sessions = sessions;
        this.inUse = inUse;
        this.agent = agent;
        this.blocking = blocking;
        try {
            stored.unfinished().forEach(folder -> blocking.execute(() -> discard(folder)));
            stored.enterInLedger();
        } catch (IOException e) {
            LOG.warn("cannot look for unfinished copies of volumes: {}", e.toString());
        }
    }

    private void discard(Path folder) {
        try {
            volumes.files().delete(folder);
        } catch (IOException e) {
            LOG.warn("cannot delete the unfinished copy {}: {}", folder, e.toString());
        }
    }

    /** Adds its routes. */
    public void register(Router router) {
        on(router, "list", VolumeCalls.Search.class, this::list);
        on(router, "read", VolumeCalls.Read.class, this::read);
        on(router, "write", VolumeCalls.Write.class, this::write);
        on(router, "install", VolumeCalls.Session.class, this::install);
        on(
                router,
                "engine",
                VolumeCalls.EngineName.class,
                call -> new VolumeCalls.EngineListing(
                        volumes.engine().find(call.name()).stream().toList()));
        on(router, "export", VolumeCalls.EngineName.class, call -> export(call.name()));
        on(router, "create", VolumeCalls.Delete.class, this::create);
        on(router, "delete", VolumeCalls.Delete.class, this::delete);
        on(router, "accept", VolumeCalls.Delete.class, this::accept);
        on(router, "check", BackupCalls.Location.class, backups::check);
        on(router, "backup", BackupCalls.Take.class, this::backUp);
        on(router, "snapshots", BackupCalls.Repository.class, this::snapshots);
        on(router, "read-back", BackupCalls.ReadBack.class, this::readBack);
        on(router, "restore", BackupCalls.Restore.class, this::restore);
    }

    private VolumeCalls.Session backUp(BackupCalls.Take order) throws IOException {
        Path folder = folder(order.framework(), order.id());
        return start("back up the volume", session -> {
            session.output().write(JsonCodec.PLAIN.bytes(backups.take(order, folder)));
            return 0;
        });
    }

    private VolumeCalls.Session snapshots(BackupCalls.Repository repository) throws IOException {
        return start("list the backups", session -> {
            session.output().write(JsonCodec.PLAIN.bytes(backups.snapshots(repository)));
            return 0;
        });
    }

    private VolumeCalls.Session readBack(BackupCalls.ReadBack order) throws IOException {
        return start("read the backups back", session -> {
            session.output().write(JsonCodec.PLAIN.bytes(backups.readBack(order)));
            return 0;
        });
    }

    private VolumeCalls.Session restore(BackupCalls.Restore order) throws IOException {
        return stage(
                order.write(),
                "restore the backup",
                (input, staged) -> staged.hasOnly(backups.restore(order, staged.content())));
    }

    /** Where the new content of a volume comes from. */
    private interface Content {
        void fill(InputStream input, StagedVolume staged) throws IOException;
    }

    private interface Answer<T> {
        Object to(T call) throws IOException;
    }

    private <T> void on(Router router, String name, Class<T> type, Answer<T> answer) {
        router.on(
                "POST",
                "/volumes/" + name,
                (request, path) -> CompletableFuture.supplyAsync(() -> respond(request, type, answer), blocking));
    }

    private static <T> HttpResponse respond(HttpRequest request, Class<T> type, Answer<T> answer) {
        try {
            return HttpResponse.json(200, JsonCodec.PLAIN.bytes(answer.to(JsonCodec.PLAIN.read(request.body(), type))));
        } catch (JsonException e) {
            return HttpResponse.message(400, String.valueOf(e.getMessage()));
        } catch (IOException | IllegalArgumentException e) {
            return HttpResponse.message(
                    409, e instanceof FileSystemException ? e.toString() : String.valueOf(e.getMessage()));
        }
    }

    private VolumeCalls.Listing list(VolumeCalls.Search search) throws IOException {
        Map<String, Path> found = stored.of(search.framework(), search.known());
        Predicate<String> wanted =
                id -> id.startsWith(search.prefix()) || search.known().contains(id);
        found.keySet().removeIf(wanted.negate());
        EngineBacked backed = new EngineBacked(volumes, search.framework());
        for (Map.Entry<String, String> one : Objects.requireNonNullElse(search.engines(), Map.<String, String>of())
                .entrySet()) {
            backed.tie(one.getKey(), one.getValue());
        }
        Map<String, String> engines = backed.all();
        for (String id : engines.keySet().stream().filter(wanted).toList()) {
            backed.find(id).ifPresent(volume -> found.put(id, Path.of(volume.folder())));
        }
        Map<Path, Long> used = search.measure() ? usage.of(found.values()) : Map.of();
        List<VolumeCalls.Stored> all = new ArrayList<>();
        for (Map.Entry<String, Path> one : found.entrySet()) {
            String id = one.getKey();
            Path folder = one.getValue();
            all.add(new VolumeCalls.Stored(
                    id,
                    folder.toString(),
                    used.get(folder),
                    folder.toFile().getUsableSpace(),
                    volumes.disks().stream()
                            .filter(disk -> folder.startsWith(Path.of(disk, "volumes")))
                            .findFirst()
                            .orElse(null),
                    engines.get(id),
                    engines.containsKey(id) ? List.of() : new DumpMark(folder).unloaded()));
        }
        return new VolumeCalls.Listing(all);
    }

    private Path folder(String framework, String id) throws IOException {
        Path folder = new EngineBacked(volumes, framework)
                .find(id)
                .map(volume -> Path.of(volume.folder()))
                .orElse(stored.of(framework, List.of(id)).get(id));
        if (folder == null) {
            throw new IOException("there is no folder of volume " + id + "; check that its disk is mounted");
        }
        return folder;
    }

    private void requireUnused(String id) throws IOException {
        if (inUse.test(id)) {
            throw new IOException("a task uses volume " + id);
        }
    }

    private VolumeCalls.Session start(String what, ExecSessions.Work work) throws IOException {
        return new VolumeCalls.Session(sessions.start(new TaskId(VolumeCalls.TASK), what, work)
                .orElseThrow(() -> new IOException("too many commands and copies run there; try again later")));
    }

    private VolumeCalls.Session read(VolumeCalls.Read read) throws IOException {
        Path folder = folder(read.framework(), read.id());
        if (!read.live()) {
            requireUnused(read.id());
        }
        Optional<VolumeCalls.EngineVolume> engine = new EngineBacked(volumes, read.framework()).find(read.id());
        if (engine.isPresent()) {
            return export(engine.get().name());
        }
        return start("read volume " + read.id(), session -> {
            try (OutputStream archive = new FastGzip(new BufferedOutputStream(session.output(), BUFFER_BYTES))) {
                return Tar.pack(volumes.files().asRoot(false).orElse(FileTools.own()), folder, archive) ? 0 : 1;
            }
        });
    }

    /** The exit code is 1 if a container has it, so that its files may have changed. */
    private VolumeCalls.Session export(String name) throws IOException {
        return start("read the engine's volume " + name, session -> {
            try (OutputStream archive = new FastGzip(new BufferedOutputStream(session.output(), BUFFER_BYTES))) {
                volumes.engine().export(name, tar -> tar.transferTo(archive));
            }
            return volumes.engine()
                            .find(name)
                            .filter(volume -> volume.containers().isEmpty())
                            .isPresent()
                    ? 0
                    : 1;
        });
    }

    /** An instance may be down while its volume is packed. */
    private static final class FastGzip extends GZIPOutputStream {
        FastGzip(OutputStream out) throws IOException {
            super(out, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }
    }

    private VolumeCalls.Session write(VolumeCalls.Write write) throws IOException {
        return stage(write, "unpack the archive", (input, staged) -> unpack(input, staged, write));
    }

    private synchronized VolumeCalls.Session stage(VolumeCalls.Write write, String what, Content content)
            throws IOException {
        Volumes.Place place = new Volumes.Place(new FrameworkId(write.framework()), write.id(), write.disk());
        volumes.checkDisk(place);
        CountDownLatch install = new CountDownLatch(1);
        VolumeCalls.Session started = start(what, session -> {
            try (StagedVolume staged = new StagedVolume(volumes.files(), volumes.folder(place))) {
                content.fill(session.input(), staged);
                session.output().write('\n');
                install.await();
                replace(place, staged, write.keepAs());
                return 0;
            } finally {
                forget(install);
            }
        });
        installs.put(started.id(), install);
        return started;
    }

    private static void unpack(InputStream input, StagedVolume staged, VolumeCalls.Write write) throws IOException {
        try (InputStream archive = new GZIPInputStream(input, BUFFER_BYTES)) {
            staged.unpack(archive, write.forImage(), write.setuid());
        } catch (ZipException | EOFException e) {
            throw new IOException(
                    "it is damaged, incomplete or no tar.gz ("
                            + Objects.requireNonNullElse(e.getMessage(), "it ends early") + ")",
                    e);
        }
    }

    private void replace(Volumes.Place place, StagedVolume staged, String keepAs) throws IOException {
        Path aside = StoredVolumes.replaced(volumes.folder(place), keepAs);
        synchronized (StagedVolume.CREATING) {
            requireUnused(place.id());
            volumes.replace(agent.get(), place, staged, aside);
        }
        if (StagedVolume.isEmpty(aside)) {
            Files.delete(aside);
        }
        Tar.flush(aside.resolveSibling(""));
    }

    private synchronized void forget(CountDownLatch install) {
        installs.values().remove(install);
    }

    private synchronized VolumeCalls.Session install(VolumeCalls.Session session) throws IOException {
        CountDownLatch install = installs.get(session.id());
        if (install == null) {
            throw new IOException("the unpacked archive is gone, as after a restart of the agent");
        }
        install.countDown();
        return session;
    }

    private VolumeCalls.Delete delete(VolumeCalls.Delete delete) throws IOException {
        requireUnused(delete.id());
        if (!new EngineBacked(volumes, delete.framework()).delete(delete.id())) {
            volumes.delete(folder(delete.framework(), delete.id()));
        }
        return delete;
    }

    private VolumeCalls.Delete accept(VolumeCalls.Delete volume) throws IOException {
        new DumpMark(folder(volume.framework(), volume.id())).loaded(List.of());
        return volume;
    }

    private VolumeCalls.Delete create(VolumeCalls.Delete volume) throws IOException {
        volumes.provide(agent.get(), new Volumes.Place(new FrameworkId(volume.framework()), volume.id(), null));
        return volume;
    }
}
