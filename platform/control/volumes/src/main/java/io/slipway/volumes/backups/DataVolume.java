package io.slipway.volumes.backups;

import io.slipway.marathonapi.catalogue.Label;
import io.slipway.marathonapi.catalogue.Labels;
import io.slipway.mesosapi.agent.BackupCalls;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A place where workloads have data, with what their labels say about its backups. Pure.
 *
 * @param origin its identity over moves, renames and restores
 * @param users the labels of each definition that mounts it
 * @param several whether one of those has further volumes
 */
public record DataVolume(
        String origin,
        String framework,
        String id,
        Title title,
        Kind kind,
        DataNodes.Node node,
        List<Map<String, String>> users,
        boolean several) {
    /** What it is now. */
    public enum Kind {
        PRESENT,
        LOST,
        HOST_PATH,
        EXTERNAL
    }

    /**
     * How people name a volume.
     *
     * @param app the path that decides who may see and restore it
     * @param name that of a shared volume, or else the app
     * @param instance -1 if it belongs to none
     */
    public record Title(String app, String name, int instance, String path) {
        String text() {
            return instance < 0 ? name : name + " (instance " + instance + ", " + path + ")";
        }
    }

    /**
     * Returns why it gets no backups; empty if it does.
     *
     * @param wasOff whether the last definition that had it switched them off
     */
    String exemption(boolean wasOff) {
        if (kind == Kind.HOST_PATH || kind == Kind.EXTERNAL) {
            return (kind == Kind.HOST_PATH ? "a host path" : "an external volume") + " is not backed up";
        }
        if (users.isEmpty()) {
            return wasOff ? "its last definition switched backups off" : "";
        }
        if (isExcluded(wasOff)) {
            return "its definition switches backups off";
        }
        return values("SINGLE").allMatch("true"::equals)
                ? "with several instances it gets no backups; update its package"
                : "";
    }

    /** Returns whether its owner has said that it needs no backups. */
    boolean isExcluded(boolean wasOff) {
        return users.isEmpty() ? wasOff : values("OFF").allMatch("true"::equals);
    }

    /** Returns where a package says that it keeps backups of its own. */
    Optional<String> ownBackups() {
        return values("OWN").filter(place -> !place.isEmpty()).findFirst();
    }

    /** Returns how its backups concern other volumes; empty if they do not. */
    String caveat() {
        if (isByFirst()) {
            return "it has the data of all instances, and a restore takes all of them back";
        }
        return several && values("ONLY").allMatch(String::isBlank)
                ? "saved at another moment than the other volumes of its app; if they must fit together, save a dump"
                : "";
    }

    /** Of a shared volume, a file is left out only if all its users leave it out. */
    BackupCalls.Rules rules() {
        List<List<String>> only = values("ONLY").map(DataVolume::paths).toList();
        List<List<String>> excluded = values("EXCLUDE").map(DataVolume::paths).toList();
        return new BackupCalls.Rules(
                only.contains(List.of())
                        ? List.of()
                        : only.stream().flatMap(List::stream).toList(),
                excluded.stream()
                        .limit(1)
                        .flatMap(List::stream)
                        .filter(path -> excluded.stream().allMatch(all -> all.contains(path)))
                        .toList(),
                values("BEFORE").anyMatch(command -> !command.isBlank()),
                several,
                Collections.min(seconds("PAUSE")),
                Collections.max(seconds("TIMEOUT")),
                isByFirst());
    }

    private boolean isByFirst() {
        return values("BY_FIRST").anyMatch("true"::equals);
    }

    private Stream<String> values(String name) {
        return users.stream().map(label(name)::in);
    }

    /** Returns the values that users give, or else the default. */
    private List<Duration> seconds(String name) {
        List<String> given = users.stream()
                .flatMap(labels -> label(name).given(labels).stream())
                .toList();
        return (given.isEmpty() ? List.of(label(name).usual()) : given)
                .stream().map(text -> Duration.ofSeconds(Long.parseLong(text))).toList();
    }

    private static Label label(String name) {
        return Labels.named("SLIPWAY_BACKUP_" + name);
    }

    private static List<String> paths(String list) {
        return Stream.of(list.split(","))
                .map(String::strip)
                .filter(path -> !path.isEmpty())
                .toList();
    }

    /** Returns whether both belong to one app, or one is shared in the group of the other. */
    boolean mayShareTasksWith(DataVolume other) {
        String own = title.app().replaceFirst("/?$", "/");
        String its = other.title.app().replaceFirst("/?$", "/");
        return own.equals(its) || (node.equals(other.node) && (own.startsWith(its) || its.startsWith(own)));
    }
}
