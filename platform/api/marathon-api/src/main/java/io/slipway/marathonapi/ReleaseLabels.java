package io.slipway.marathonapi;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The labels in which a release notes where a version comes from. A change of them alone replaces no task. */
public final class ReleaseLabels {
    public static final String COMMIT = "SLIPWAY_GIT_COMMIT";
    public static final String BUILD = "SLIPWAY_BUILD_URL";
    public static final String ARTIFACT = "SLIPWAY_ARTIFACT_SHA256";

    /** What the tags of the images meant at the release, as {@code name@digest} with spaces between them. */
    public static final String IMAGES = "SLIPWAY_RELEASE_IMAGES";

    /** The app whose hosts this one gets when that is removed, which is after the release. */
    public static final String REPLACES = "SLIPWAY_REPLACES";

    /** The labels that a build sets. */
    public static final Set<String> OF_BUILD = Set.of(COMMIT, BUILD, ARTIFACT, REPLACES);

    public static final Set<String> ALL = Set.of(COMMIT, BUILD, ARTIFACT, IMAGES, REPLACES);

    private ReleaseLabels() {}

    /** Whether the tasks of one definition also serve for the other. */
    public static boolean haveSameTasks(RunSpec one, RunSpec other) {
        return one.hasSameConfigAs(copied(ALL, one, other));
    }

    /** Returns {@code to} with the values that these labels have in {@code from}. */
    public static RunSpec copied(Set<String> names, RunSpec from, RunSpec to) {
        RunSpec result = to;
        for (String name : new TreeSet<>(names)) {
            result = with(result, name, from.labels().get(name));
        }
        return result;
    }

    /** Reads the value of {@link #IMAGES}: the digests by the names of their images. */
    public static Map<String, String> digests(String value) {
        Map<String, String> digests = new TreeMap<>();
        Stream.of(value.split(" ", -1))
                .map(word -> word.split("@", 2))
                .filter(parts -> parts.length == 2)
                .forEach(parts -> digests.put(parts[0], parts[1]));
        return digests;
    }

    /** The digests that a definition notes, by the names of their images. */
    public static Map<String, String> digests(RunSpec spec) {
        return digests(spec.labels().getOrDefault(IMAGES, ""));
    }

    /** Returns a copy that notes these digests and no others. */
    public static RunSpec withDigests(RunSpec spec, Map<String, String> digests) {
        String value = digests.entrySet().stream()
                .map(one -> one.getKey() + "@" + one.getValue())
                .sorted()
                .collect(Collectors.joining(" "));
        return with(spec, IMAGES, value.isEmpty() ? null : value);
    }

    /** Returns a copy with this label, or without it if the value is null. */
    public static RunSpec with(RunSpec spec, String name, @Nullable String value) {
        if (Objects.equals(spec.labels().get(name), value)) {
            return spec;
        }
        Map<String, String> labels = new LinkedHashMap<>(spec.labels());
        labels.compute(name, (any, old) -> value);
        return spec instanceof PodDefinition pod
                ? pod.withLabels(labels)
                : ((AppDefinition) spec).with().labels(labels).build();
    }
}
