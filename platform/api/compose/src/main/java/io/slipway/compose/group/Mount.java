package io.slipway.compose.group;

import io.slipway.client.json.Json;
import io.slipway.compose.file.Quantities;
import io.slipway.yaml.Yaml;
import java.util.List;

/**
 * One mount of a service, which can be added to its definition.
 *
 * @param at its place in the file
 * @param uses the services that mount the same source, itself included, each with whether it writes
 */
record Mount(Service service, Yaml at, String path, boolean readOnly, List<Use> uses) {
    record Use(Service service, boolean writes) {}

    static Mount of(Service service, Yaml mount, List<Service> all) {
        List<Use> uses = !mount.has("source")
                ? List.of(new Use(service, !isReadOnly(mount)))
                : all.stream()
                        .flatMap(other -> other.get("volumes").items().stream()
                                .filter(one -> one.get("source")
                                        .text()
                                        .equals(mount.get("source").text()))
                                .map(one -> new Use(other, !isReadOnly(one))))
                        .toList();
        return new Mount(service, mount, mount.get("target").text(), isReadOnly(mount), uses);
    }

    private static boolean isReadOnly(Yaml mount) {
        return Quantities.flag(mount.get("read_only"));
    }

    boolean isNeverWritten() {
        return uses.stream().noneMatch(Use::writes);
    }

    /**
     * Two versions of a database must never have its folder at once. The file shows that a program allows this by the
     * order {@code start-first}, or by replicas that write to the same place.
     */
    boolean writesAlone() {
        return !readOnly
                && service.isSingle()
                && !service.get("deploy", "update_config", "order").text().equals("start-first")
                && uses.stream().noneMatch(use -> use.writes && !use.service.isJob() && !use.service.isSingle());
    }

    /** Whether it may also keep other services from writing. */
    boolean isExclusive() {
        return writesAlone()
                && !service.get(Service.EXTENSION).has("autoscale")
                && uses.stream()
                        .noneMatch(use -> use.writes
                                && !use.service.isJob()
                                && !use.service.id().equals(service.id()));
    }

    void addTo(Draft draft, String kind, Json source) {
        draft.add(
                "container/volumes",
                Json.object()
                        .with("containerPath", path)
                        .with("mode", readOnly ? "RO" : "RW")
                        .with(kind, source),
                at);
    }

    void keepOneWriter(Draft draft) {
        if (writesAlone()) {
            draft.stopBeforeStart(at);
        }
    }
}
