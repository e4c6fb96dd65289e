package io.slipway.definitions.comparison;

import io.slipway.client.App;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import io.slipway.marathonapi.ReleaseLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The versions of an app, newest first. Pure.
 *
 * @param versions their definitions, at least one
 */
public record VersionHistory(List<Json> versions) {
    /** Reads the last ones, and one more: changes are shown relative to the previous version. */
    public static VersionHistory read(SlipwayClient client, App app, int last) {
        String id = app.id();
        List<String> names =
                app.isPod() ? client.pods().versions(id) : client.apps().versions(id);
        return new VersionHistory(names.stream()
                .limit(last + 1L)
                .map(name -> app.isPod()
                        ? client.pods().version(id, name)
                        : client.apps().version(id, name))
                .toList());
    }

    /** Copies the list. */
    public VersionHistory {
        versions = List.copyOf(versions);
    }

    /** The changes from the previous version to the one at {@code index}; empty for the oldest known version. */
    public List<String> changes(int index) {
        if (index + 1 >= versions.size()) {
            return List.of();
        }
        List<String> changes = new ArrayList<>(ChangeSummary.between(versions.get(index + 1), versions.get(index)));
        Map<String, String> earlier = digests(index + 1);
        digests(index).forEach((image, digest) -> {
            if (!digest.equals(earlier.getOrDefault(image, digest))) {
                changes.add("image " + image + " is now sha256:" + BuildInfo.shortened(digest.replace("sha256:", "")));
            }
        });
        return List.copyOf(changes);
    }

    private Map<String, String> digests(int index) {
        return ReleaseLabels.digests(
                versions.get(index).at("labels", ReleaseLabels.IMAGES).text(""));
    }

    /**
     * The build that has made a version. A manual change inherits the labels of the version before it, and has none.
     *
     * @param released the versions that are known to come from a release
     */
    public BuildInfo build(int index, Set<String> released) {
        App version = new App(versions.get(index));
        BuildInfo own = BuildInfo.of(version.labels());
        boolean inherited =
                index + 1 < versions.size() && own.equals(BuildInfo.of(new App(versions.get(index + 1)).labels()));
        return inherited && !released.contains(version.version()) ? BuildInfo.of(Map.of()) : own;
    }

    /** The changed lines of config files, from the previous version to the one at {@code index}. */
    public List<String> fileChanges(int index) {
        Json version = versions.get(index);
        return index + 1 < versions.size()
                ? FileDiff.between(versions.get(index + 1), version)
                        .lines(version.get("id").text(""))
                : List.of();
    }

    /**
     * The default version for a rollback: the newest one before the current definition was first deployed. Two
     * rollbacks therefore go back two versions instead of returning to the one that was just left.
     */
    Optional<Json> rollbackTarget() {
        int first = 0;
        for (int i = 1; i < versions.size(); i++) {
            if (isSame(versions.get(0), versions.get(i))
                    || isSame(versions.get(first), versions.get(i))
                    || isRelabelled(versions.get(first), versions.get(i))) {
                first = i;
            }
        }
        return first + 1 < versions.size() ? Optional.of(versions.get(first + 1)) : Optional.empty();
    }

    /** Whether two versions are the same except for the number of instances. */
    private static boolean isSame(Json one, Json other) {
        return content(one).equals(content(other));
    }

    /** Whether two versions have had the same tasks, and differ only by the build that has released them. */
    private static boolean isRelabelled(Json one, Json other) {
        String configured = configuredAt(one);
        // The versions of a pod do not say when it was configured.
        Set<String> ignored =
                configured.isEmpty() ? Set.of(ReleaseLabels.COMMIT, ReleaseLabels.BUILD) : ReleaseLabels.OF_BUILD;
        return configured.equals(configuredAt(other)) && isSame(without(ignored, one), without(ignored, other));
    }

    private static Json without(Set<String> labels, Json version) {
        Map<String, Json> rest = new TreeMap<>(version.get("labels").fields());
        rest.keySet().removeAll(labels);
        return version.with("labels", Json.object(rest));
    }

    private static Json content(Json version) {
        return version.with("version", Json.MISSING)
                .with("versionInfo", Json.MISSING)
                .with("instances", Json.MISSING)
                .with("scaling", Json.MISSING);
    }

    /** When the configuration was last changed, except for the number of instances, ISO-8601; empty if unknown. */
    public static String configuredAt(Json version) {
        return version.at("versionInfo", "lastConfigChangeAt").text("");
    }

    /**
     * The version that a rollback goes to.
     *
     * @param to the beginning of its name; empty for {@link #rollbackTarget}
     * @throws DeployException if there is no such version, or more than one
     */
    public Json target(String to) {
        App app = new App(versions.get(0));
        if (to.isEmpty()) {
            return rollbackTarget()
                    .orElseThrow(() -> new DeployException(app.id() + " has no previous version. 'slipway "
                            + (app.isPod() ? "pod" : "app") + " history " + app.id() + "' lists its versions."));
        }
        List<Json> matches = versions.stream()
                .filter(one -> new App(one).version().startsWith(to))
                .toList();
        if (matches.size() == 1) {
            return matches.get(0);
        }
        List<Json> shown = matches.isEmpty() ? versions : matches;
        throw DeployException.invalid((matches.isEmpty() ? "there is no version '" : "several versions begin with '")
                + to + "' of " + app.id() + "; there " + (shown.size() == 1 ? "is " : "are ")
                + shown.stream().limit(10).map(one -> new App(one).version()).collect(Collectors.joining(", ")) + ".");
    }
}
