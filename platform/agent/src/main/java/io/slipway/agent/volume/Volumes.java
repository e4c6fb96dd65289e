package io.slipway.agent.volume;

import io.slipway.agent.sandbox.PathNames;
import io.slipway.agent.sandbox.Sandboxes;
import io.slipway.agent.staging.DumpMark;
import io.slipway.agent.staging.EngineStore;
import io.slipway.agent.staging.ForeignFiles;
import io.slipway.agent.staging.SharedFolder;
import io.slipway.agent.staging.StagedVolume;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.FrameworkId;
import io.slipway.mesosapi.ImageVolume;
import io.slipway.mesosapi.PersistentVolume;
import io.slipway.resources.Resource;
import io.slipway.resources.Resources;
import io.slipway.resources.Traits;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The persistent volumes of an agent: {@code volumes/OWNER/ID} in its work folder or on a further disk. The owner is a
 * framework, or a name that the master gave the volume. Every method blocks.
 *
 * <p>A volume belongs to the agent id for which it was created; a file beside it has this id. When an agent is declared
 * gone, its volumes are abandoned, and their data may live on elsewhere. If the machine then gets a volume of the same
 * name under its new agent id, the old volume is moved away and the new one starts empty.
 *
 * @param work the agent's work folder
 * @param disks the roots of its further disks
 */
public record Volumes(Path work, List<String> disks, ForeignFiles files) {

    private static final Logger LOG = LoggerFactory.getLogger(Volumes.class);

    /** With the rights of the agent alone. */
    public Volumes(Path work, List<String> disks) {
        this(work, disks, ForeignFiles.NONE);
    }

    /** Without further disks. */
    public Volumes(Path work) {
        this(work, List.of());
    }

    /** The same with this access to the files of containers. */
    public Volumes with(ForeignFiles access) {
        return new Volumes(work, disks, access);
    }

    /** Those of an agent with these resources. */
    public static Volumes of(Path work, @Nullable Resources resources) {
        return new Volumes(
                work,
                Objects.requireNonNullElse(resources, Resources.EMPTY).entries().stream()
                        .flatMap(resource -> Stream.ofNullable(resource.traits().disk()))
                        .map(Traits.Disk::root)
                        .toList());
    }

    /**
     * Where a volume is.
     *
     * @param disk the root of a further disk; null for the work folder
     */
    public record Place(
            FrameworkId owner, String id, @Nullable String disk) {
        /** Of a volume of a task with these resources. */
        public static Place of(FrameworkId framework, PersistentVolume volume, Resources resources) {
            Resource created = volume.in(resources);
            Traits traits = created == null ? Traits.NONE : created.traits();
            String folder = traits.volume() == null ? "" : traits.volume().folder();
            return new Place(
                    folder.isEmpty() ? framework : new FrameworkId(folder),
                    volume.persistenceId(),
                    traits.disk() == null ? null : traits.disk().root());
        }
    }

    /** Creates the folders for volumes on the further disks, so that they can be hidden from the first task on. */
    public List<Path> foldersOnDisks() {
        List<Path> folders = disks.stream()
                .flatMap(disk -> Stream.of(Path.of(disk, "volumes"), Path.of(disk, "volumes-lost")))
                .toList();
        folders.forEach(folder -> folder.toFile().mkdir()); // a missing disk is reported to the task that needs it
        return folders;
    }

    /** The folder of a volume. */
    public Path folder(Place place) {
        return root(place)
                .resolve("volumes")
                .resolve(PathNames.encode(place.owner.value()))
                .resolve(PathNames.fit(place.id));
    }

    /** The folder of the volume with this id, whoever owns it. */
    public Optional<Path> find(String persistenceId) throws IOException {
        List<Path> folders = Stream.concat(Stream.of(work), disks.stream().map(Path::of))
                .map(root -> root.resolve("volumes"))
                .filter(Files::isDirectory)
                .toList();
        for (Path folder : folders) {
            try (Stream<Path> owners = Files.list(folder)) {
                Optional<Path> found = owners.map(owner -> owner.resolve(PathNames.fit(persistenceId)))
                        .filter(volume -> Files.isDirectory(volume, LinkOption.NOFOLLOW_LINKS))
                        .findFirst();
                if (found.isPresent()) {
                    return found;
                }
            }
        }
        return Optional.empty();
    }

    private Path root(Place place) {
        return place.disk == null ? work : Path.of(place.disk);
    }

    /**
     * Creates the volume unless it exists, and links it into a sandbox.
     *
     * @param agent the agent to which the volume belongs
     * @return its folder
     * @throws IllegalArgumentException for an invalid container path; the message is for the task's owner
     */
    public Path link(AgentId agent, Place place, PersistentVolume volume, Path sandbox) throws IOException {
        String name = volume.containerPath();
        if (name.isEmpty() || name.contains("/") || name.equals(".") || name.equals("..") || name.contains("\0")) {
            throw new IllegalArgumentException("volume '" + volume.persistenceId() + "': containerPath '" + name
                    + "' must be one folder name, relative to the sandbox and without slashes");
        }
        Path folder = provide(agent, place);
        Path link = sandbox.resolve(name);
        if (Files.exists(link, LinkOption.NOFOLLOW_LINKS)) {
            if (Files.isSymbolicLink(link) && Files.readSymbolicLink(link).equals(folder)) {
                return folder;
            }
            throw new IllegalArgumentException("volume '" + volume.persistenceId() + "': containerPath '" + name
                    + "' exists already in the sandbox; give each volume its own containerPath");
        }
        Files.createSymbolicLink(link, folder);
        return folder;
    }

    /**
     * Creates the volume unless it exists, and returns its folder.
     *
     * @throws IllegalArgumentException if its disk or its data is missing; the message is for the task's owner
     */
    Path provide(AgentId agent, Place place) throws IOException {
        checkDisk(place);
        new EngineBacked(this, place.owner.value()).moveToFolder(agent, place);
        synchronized (StagedVolume.CREATING) { // the tasks of a group start at the same time
            StagedVolume.finish(files, folder(place));
            if (!Files.isDirectory(folder(place))) {
                ledger().requireNew(place.id, folder(place));
            }
            Path folder = make(agent, root(place), folder(place));
            ledger().add(place.id);
            return folder;
        }
    }

    /** Makes staged content the volume, whose folder may be missing. The caller holds the lock for creating. */
    void replace(AgentId agent, Place place, StagedVolume staged, Path aside) throws IOException {
        checkDisk(place);
        make(agent, root(place), folder(place));
        staged.replace(aside);
        ledger().add(place.id);
    }

    /** Lets the id of a volume that was created for an image reach its data. */
    public void tie(FrameworkId owner, ImageVolume volume) throws IOException {
        new EngineBacked(this, owner.value()).tie(volume.id(), volume.engine());
        ledger().add(volume.id());
    }

    VolumeLedger ledger() {
        return new VolumeLedger(work);
    }

    EngineStore engine() throws IOException {
        return files.store().orElseThrow(() -> new IOException("this agent has no container engine"));
    }

    /** @throws IllegalArgumentException if the disk is missing; the message is for users */
    void checkDisk(Place place) {
        if (place.disk != null && !(disks.contains(place.disk) && Files.isDirectory(root(place)))) {
            throw new IllegalArgumentException("volume '" + place.id + "' is on the disk " + place.disk + ", which "
                    + (disks.contains(place.disk)
                            ? "is not a folder on this agent; mount or create it"
                            : "is not in this agent's setting resources; add it again"));
        }
    }

    private Path make(AgentId agent, Path root, Path folder) throws IOException {
        StagedVolume.finish(files, folder);
        Path owner = owner(folder);
        String madeFor = Files.exists(owner) ? Files.readString(owner).strip() : "";
        if (Files.isDirectory(folder) && !madeFor.isEmpty() && !madeFor.equals(agent.value())) {
            Path aside = root.resolve("volumes-lost")
                    .resolve(PathNames.encode(madeFor))
                    .resolve(root.resolve("volumes").relativize(folder));
            Files.createDirectories(aside.getParent());
            files.move(root, folder, aside);
            LOG.warn("moved volume {} to {}: it belongs to the former agent {}", folder, aside, madeFor);
        }
        if (!Files.isDirectory(folder)) { // the task can change the mode of an existing one
            Files.createDirectories(folder.getParent());
            new DumpMark(folder).remove();
            Files.createDirectory(
                    folder, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
            Sandboxes.closeToOthers(folder);
        }
        if (!madeFor.equals(agent.value())) {
            WholeFile.replace(owner, agent.value() + "\n");
        }
        return folder;
    }

    /** The file with the id of the volume's agent; volumes of earlier versions have none. */
    private static Path owner(Path folder) {
        return StagedVolume.beside(folder, "agent");
    }

    /** Deletes a volume with all its data and what restores have replaced, if it exists. */
    public void destroy(FrameworkId framework, String persistenceId) throws IOException {
        new EngineBacked(this, framework.value()).delete(persistenceId);
        destroy(new Place(framework, persistenceId, null));
        for (String disk : disks) {
            destroy(new Place(framework, persistenceId, disk));
        }
    }

    private void destroy(Place place) throws IOException {
        Path folder = folder(place);
        StagedVolume.finish(files, folder);
        for (Path one : StoredVolumes.folders(folder.resolveSibling(""))) {
            if (one.equals(folder) || StoredVolumes.isReplaced(one, folder)) {
                delete(one);
            }
        }
    }

    void delete(Path folder) throws IOException {
        files.delete(folder);
        Files.deleteIfExists(owner(folder));
        new DumpMark(folder).remove();
        Files.deleteIfExists(SharedFolder.marker(folder));
        LOG.info("deleted volume {}", folder);
    }
}
