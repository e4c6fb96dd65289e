package io.slipway.scheduler.state;

import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.scheduler.journal.Entry.ImagePinned;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The digest that each stored version first ran for each of its images. Owner thread only. */
public final class PinnedImages {
    private final Map<PathId, List<ImagePinned>> byApp = new TreeMap<>();

    /** Adds one, unless that image of that version has a digest. */
    public void put(ImagePinned pin) {
        if (!digests(pin.app(), pin.configuredAt()).containsKey(pin.image())) {
            byApp.computeIfAbsent(pin.app(), any -> new ArrayList<>()).add(pin);
        }
    }

    /** The digests of a version, by the names of its images. */
    public Map<String, String> digests(RunSpec version) {
        return digests(version.id(), version.versionInfo().lastConfigChangeAt());
    }

    private Map<String, String> digests(PathId app, Instant configuredAt) {
        return byApp.getOrDefault(app, List.of()).stream()
                .filter(pin -> pin.configuredAt().equals(configuredAt))
                .collect(Collectors.toMap(ImagePinned::image, ImagePinned::digest));
    }

    /** Drops those of all other versions of an app. */
    public void keep(PathId app, Stream<RunSpec> versions) {
        byApp.computeIfPresent(app, (any, pins) -> {
            Set<Instant> stored =
                    versions.map(one -> one.versionInfo().lastConfigChangeAt()).collect(Collectors.toSet());
            pins.removeIf(pin -> !stored.contains(pin.configuredAt()));
            return pins.isEmpty() ? null : pins;
        });
    }

    /** All of them, for a snapshot. */
    public List<ImagePinned> all() {
        return byApp.values().stream().flatMap(List::stream).toList();
    }

    /** Removes all. */
    public void clear() {
        byApp.clear();
    }
}
