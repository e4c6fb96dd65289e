package io.slipway.agent.volume;

import io.slipway.agent.sandbox.PathNames;
import io.slipway.agent.staging.StagedVolume;
import io.slipway.runtime.files.Sha256;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The folders with data on an agent's disks, whether or not a master knows them: volumes, what restores have replaced
 * ({@code ID@TIME}), and the volumes of former agents of this machine ({@code ID@AGENT}). Every method blocks.
 */
record StoredVolumes(Volumes volumes) {
    /** Leaves room for a hash and a time in the name of a folder. */
    private static final int NAME_KEPT = 190;

    /** @param known ids to recognize although the names of their folders are shortened */
    Map<String, Path> of(String framework, List<String> known) throws IOException {
        Map<String, String> ids = new HashMap<>();
        known.forEach(id -> ids.put(PathNames.fit(id), id));
        String owner = PathNames.encode(framework);
        Map<String, Path> found = new TreeMap<>();
        for (Path root : roots()) {
            for (Path folder : folders(root.resolve("volumes").resolve(owner))) {
                found.put(ids.getOrDefault(name(folder), decoded(folder)), folder);
            }
            for (Path former : folders(root.resolve("volumes-lost"))) {
                folders(former.resolve(owner))
                        .forEach(folder -> found.put(decoded(folder) + "@" + decoded(former), folder));
            }
        }
        return found;
    }

    /** What an earlier agent process was unpacking when it ended. */
    List<Path> unfinished() throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path root : roots()) {
            for (Path owner : folders(root.resolve("volumes"))) {
                found.addAll(folders(owner.resolve(StagedVolume.STAGING)));
            }
        }
        return found;
    }

    /** For the volumes that an earlier release has created. */
    void enterInLedger() throws IOException {
        for (Path root : roots()) {
            for (Path owner : folders(root.resolve("volumes"))) {
                for (Path folder : folders(owner)) {
                    volumes.ledger().add(decoded(folder));
                }
            }
        }
    }

    private List<Path> roots() {
        return Stream.concat(Stream.of(volumes.work()), volumes.disks().stream().map(Path::of))
                .toList();
    }

    /** Where a restore keeps the earlier content of a volume. */
    static Path replaced(Path volume, String time) {
        String name = name(volume);
        String stem = name.length() <= NAME_KEPT
                ? name
                : name.substring(0, NAME_KEPT) + Sha256.of(name).substring(0, 16);
        return volume.resolveSibling(stem + "@" + PathNames.encode(time));
    }

    static boolean isReplaced(Path folder, Path volume) {
        String time = name(folder).substring(name(folder).lastIndexOf('@') + 1);
        return time.matches("\\d{8}T[\\d.]+Z") && folder.equals(replaced(volume, time));
    }

    /** The folders in one that may be missing, without the hidden ones. */
    static List<Path> folders(Path parent) throws IOException {
        try (Stream<Path> entries = Files.list(parent)) {
            return entries.filter(
                            one -> !name(one).startsWith(".") && Files.isDirectory(one, LinkOption.NOFOLLOW_LINKS))
                    .toList();
        } catch (NoSuchFileException e) {
            return List.of();
        }
    }

    private static String name(Path folder) {
        return folder.getFileName().toString();
    }

    private static String decoded(Path folder) {
        return PathNames.decode(name(folder)).orElse(name(folder));
    }
}
