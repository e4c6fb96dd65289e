package io.slipway.cli.deploy;

import io.slipway.client.App;
import io.slipway.client.json.Json;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The versions of an app, newest first. Pure.
 *
 * @param versions their definitions, at least one
 */
record VersionHistory(List<Json> versions) {
    /** Copies the list. */
    VersionHistory {
        versions = List.copyOf(versions);
    }

    /** The changes from the previous version to the one at {@code index}; empty for the oldest known version. */
    List<String> changes(int index) {
        return index + 1 < versions.size()
                ? DefinitionDiff.between(versions.get(index + 1), versions.get(index))
                : List.of();
    }

    /** The changed lines of config files, from the previous version to the one at {@code index}. */
    List<String> fileChanges(int index) {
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
            if (isSame(versions.get(0), versions.get(i))) {
                first = i;
            }
        }
        return first + 1 < versions.size() ? Optional.of(versions.get(first + 1)) : Optional.empty();
    }

    /** Whether two versions are the same except for the number of instances. */
    private static boolean isSame(Json one, Json other) {
        return content(one).equals(content(other));
    }

    private static Json content(Json version) {
        return version.with("version", Json.MISSING)
                .with("versionInfo", Json.MISSING)
                .with("instances", Json.MISSING)
                .with("scaling", Json.MISSING);
    }

    /** The versions whose name begins with this text. */
    List<Json> matching(String version) {
        List<Json> matches = new ArrayList<>();
        for (Json one : versions) {
            if (new App(one).version().startsWith(version)) {
                matches.add(one);
            }
        }
        return matches;
    }
}
