package io.slipway.agent.volume;

import io.slipway.agent.sandbox.PathNames;
import io.slipway.agent.staging.StagedVolume;
import io.slipway.agent.staging.Tar;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.agent.VolumeCalls;
import io.slipway.runtime.files.WholeFile;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The volumes of one framework whose data is in a volume of the engine. A file for each has its id and that volume's
 * name, so that a call to destroy an id reaches only what the masters have tied to it. Every method blocks.
 */
record EngineBacked(Volumes volumes, String framework) {
    private Path file(String id) {
        return folder().resolve(PathNames.fit(id));
    }

    private Path folder() {
        return volumes.work().resolve("meta/engine-volumes").resolve(PathNames.encode(framework));
    }

    /** The names in the engine, by id. */
    Map<String, String> all() throws IOException {
        Map<String, String> all = new TreeMap<>();
        synchronized (StagedVolume.CREATING) {
            try (Stream<Path> files = Files.isDirectory(folder()) ? Files.list(folder()) : Stream.empty()) {
                for (Path file : files.toList()) {
                    List<String> lines = Files.readAllLines(file);
                    if (lines.size() == 2 && file.equals(file(lines.get(0)))) {
                        all.put(lines.get(0), lines.get(1));
                    }
                }
            }
        }
        return all;
    }

    /** Ties an id to a volume of the engine, which earlier ids then no longer reach. */
    void tie(String id, String name) throws IOException {
        synchronized (StagedVolume.CREATING) {
            if (Files.exists(file(id))) {
                return;
            }
            for (Map.Entry<String, String> earlier : all().entrySet()) {
                if (earlier.getValue().equals(name)) {
                    Files.delete(file(earlier.getKey()));
                }
            }
            Files.createDirectories(folder());
            WholeFile.replace(file(id), id + "\n" + name + "\n");
        }
    }

    /** Empty if the id is not tied to a volume that the engine has. */
    Optional<VolumeCalls.EngineVolume> find(String id) throws IOException {
        String name = all().get(id);
        Optional<VolumeCalls.EngineVolume> found =
                name == null ? Optional.empty() : volumes.engine().find(name);
        if (found.isPresent()) {
            volumes.ledger().add(id);
        }
        return found;
    }

    /**
     * Moves the data of a volume from the engine into its folder, if it is there. A definition has then declared the
     * {@code VOLUME} of an image as a persistent volume. After a crash, a folder that exists is complete.
     */
    void moveToFolder(AgentId agent, Volumes.Place place) throws IOException {
        Optional<VolumeCalls.EngineVolume> source =
                Files.exists(file(place.id())) ? find(place.id()) : Optional.empty();
        if (source.isEmpty()) {
            return;
        }
        Path folder = volumes.folder(place);
        StagedVolume.finish(volumes.files(), folder);
        if (!Files.isDirectory(folder) || StagedVolume.isEmpty(folder)) {
            try (StagedVolume staged = new StagedVolume(volumes.files(), folder)) {
                volumes.engine().export(source.get().name(), tar -> staged.unpack(tar, true, true));
                Path empty = staged.content().resolveSibling("empty");
                synchronized (StagedVolume.CREATING) {
                    volumes.replace(agent, place, staged, empty);
                }
                Tar.flush(folder.resolveSibling(""));
            }
        }
        delete(place.id());
    }

    /** Returns false if the id is not tied to one. */
    boolean delete(String id) throws IOException {
        String name = all().get(id);
        if (name != null) {
            volumes.engine().delete(name);
            Files.deleteIfExists(file(id));
        }
        return name != null;
    }
}
