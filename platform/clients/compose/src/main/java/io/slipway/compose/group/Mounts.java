package io.slipway.compose.group;

import io.slipway.client.json.Json;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.file.Quantities;
import io.slipway.yaml.Yaml;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses for each mount of a service among a persistent volume, the engine's volume, a host path and a copy. */
record Mounts(
        Service service, ImageFacts image, Draft draft, Copies copies, Project project, Target target, Notes notes) {
    static final String FIELDS = "volumes";

    /** Only placement uses it. */
    private static final int DEFAULT_MIB = 256;

    static boolean isExternal(Yaml declared) {
        return declared.get("external").isMap() || Quantities.flag(declared.get("external"));
    }

    static String name(Yaml declared, String otherwise) {
        return (declared.get("external").isMap() ? declared.get("external") : declared)
                .get("name")
                .text(otherwise);
    }

    void translate() {
        noteUnkeptData();
        service.get("volumes").items().forEach(mount -> notes.attempt(() -> translate(mount)));
    }

    private void translate(Yaml mount) {
        notes.others(mount, "type source target read_only consistency bind volume tmpfs");
        notes.others(mount.get("bind"), "create_host_path");
        notes.others(mount.get("volume"), "");
        switch (mount.get("type").text()) {
            case "bind" -> bind(mount);
            case "tmpfs" -> tmpfs(mount);
            case "volume" -> {
                if (mount.has("source")) {
                    named(mount, project.declared("volumes", mount.get("source")));
                } else {
                    anonymous(mount);
                }
            }
            default ->
                throw mount.get("type")
                        .wrong("the type '" + mount.get("type").text()
                                + "' is not supported; expected volume, bind or tmpfs");
        }
    }

    /** Compose restarts the same container and hands its anonymous volumes on, but each task begins afresh. */
    private void noteUnkeptData() {
        boolean mounted = Stream.concat(
                        service.get("volumes").items().stream()
                                .map(mount -> mount.get("target").text()),
                        service.get("tmpfs").texts().stream().map(path -> path.split(":", 2)[0]))
                .anyMatch(image::hasDataAt);
        boolean cache = ImageFacts.shortName(image.name()).matches("redis|valkey")
                && !Service.commandLine(service.yaml()).contains("--appendonly yes");
        if (!mounted
                && !cache
                && !image.dataFolders().isEmpty()
                && !service.isJob()
                && !service.get("environment").has("PGDATA")) {
            notes.add(
                    service.yaml(),
                    "its data below " + image.dataFolders().get(0)
                            + " is lost whenever it restarts; a named volume keeps it");
        }
    }

    private EarlierData earlier() {
        return new EarlierData(target.present());
    }

    private void tmpfs(Yaml mount) {
        Yaml options = mount.get("tmpfs");
        notes.others(options, "size mode");
        draft.parameter(
                "tmpfs",
                mount.get("target").text()
                        + (isReadOnly(mount) ? ":ro" : ":rw")
                        + (options.has("size") ? ",size=" + Quantities.mebibytes(options.get("size")) + "m" : "")
                        + (options.has("mode") ? ",mode=" + Quantities.mode(options.get("mode")) : ""),
                mount);
    }

    /** Below a bind mount, as for node_modules, it is to show the image's files. Copies leave those visible. */
    private void anonymous(Yaml mount) {
        String path = mount.get("target").text();
        boolean uncovers = service.get("volumes").items().stream()
                .anyMatch(other -> other.get("type").text().equals("bind")
                        && path.startsWith(other.get("target").text() + "/"));
        if (uncovers && canMountOwnFiles()) {
            draft.parameter("volume", path, mount);
        } else if (!uncovers && !service.isJob()) {
            String name = virtualName(service.id().replaceFirst(".*/", "") + path.replaceAll("[^A-Za-z0-9-]", "."));
            if (service.isSingle() && (earlier().isInEngine(name) || isNewInVirtualEngine(mount))) {
                ofEngine(mount, name, Yaml.nothing(mount.place()));
            } else {
                persistent(mount, DEFAULT_MIB);
            }
        }
    }

    /** Not under a policy, which would have to allow the engine's volume. */
    private boolean isNewInVirtualEngine(Yaml mount) {
        return !target.isConfined()
                && !earlier().isPersistent(service, mount)
                && !earlier().isPersistent(mount.get("source").text())
                && target.virtualEngine()
                        .filter(engine -> !engine.mayHaveData(
                                service.id(), mount.get("target").text()))
                        .isPresent();
    }

    /** Not Compose's name for it: the same database may be running there. */
    private String virtualName(String volume) {
        return "slipway_" + engineName(volume);
    }

    private void named(Yaml mount, Yaml declared) {
        notes.others(declared, "name external driver driver_opts");
        notes.others(declared.get(Service.EXTENSION), "size");
        Yaml size = declared.get(Service.EXTENSION, "size");
        String source = mount.get("source").text();
        String name = name(declared, isExternal(declared) ? source : engineName(source));
        boolean ordinary = !isExternal(declared) && !declared.has("driver_opts") && isLocalDriver(declared);
        boolean ofEngine = !ordinary || isShared(mount) || earlier().isInEngine(name);
        if ((ordinary && earlier().isInEngine(virtualName(source))) || (!ofEngine && isNewInVirtualEngine(mount))) {
            ofEngine(mount, virtualName(source), declared);
            return;
        }
        earlier().requireSameData(service, mount, ofEngine);
        if (ofEngine) {
            ofEngine(mount, name, declared);
            return;
        }
        draft.label(EarlierData.LABEL + source, mount.get("target").text(), mount);
        if (declared.has("name")) {
            notes.add(
                    declared.get("name"),
                    "'name' has no effect: the volume belongs to its app; 'external: true' uses the engine's volume");
        }
        persistent(mount, size.isNull() ? DEFAULT_MIB : Quantities.mebibytes(size));
    }

    private boolean isShared(Yaml mount) {
        return !service.isSingle() || isReadOnly(mount) || uses(mount).count() > 1;
    }

    private Stream<Yaml> uses(Yaml mount) {
        return project.services().values().stream()
                .flatMap(other -> other.get("volumes").items().stream())
                .filter(other ->
                        other.get("source").text().equals(mount.get("source").text()));
    }

    private String engineName(String volume) {
        return target.group().substring(1).replace('/', '_') + "_" + volume;
    }

    private String engineName(Path folder) {
        return engineName(Ids.of(project.folder().relativize(folder).toString()));
    }

    private static boolean isLocalDriver(Yaml declared) {
        return declared.get("driver").text().matches("|local");
    }

    private void persistent(Yaml mount, long sizeMib) {
        add(mount, "persistent", Json.object().with("size", sizeMib));
    }

    private void ofEngine(Yaml mount, String name, Yaml declared) {
        Map<String, Json> options = new TreeMap<>();
        options.put("dvdi/driver", Json.of(declared.get("driver").text("local")));
        declared.get("driver_opts").fields().forEach((key, value) -> options.put("dvdi/" + key, Json.of(value.text())));
        if (draft.get("container/volumes").items().stream()
                .anyMatch(one -> one.at("external", "name").text("").equals(name))) {
            // An app can list a volume only once.
            draft.parameter(
                    "volume", name + ":" + mount.get("target").text() + (isReadOnly(mount) ? ":ro" : ""), mount);
        } else {
            add(
                    mount,
                    "external",
                    Json.object()
                            .with("provider", "dvdi")
                            .with("name", name)
                            .with("shared", true)
                            .with("options", Json.object(options)));
        }
        keepOneWriter(mount);
        String where = "";
        if (!target.isLocal()
                && isLocalDriver(declared)
                && !declared.get("driver_opts", "type").text().matches("nfs4?|cifs")) {
            Optional<String> node = service.get("deploy").has("placement") ? Optional.empty() : target.sharedNode();
            node.map(host -> Json.texts(List.of("hostname", "IS", host)))
                    .filter(rule -> !draft.get("constraints").items().contains(rule))
                    .ifPresent(rule -> draft.add("constraints", rule, mount));
            where = node.map(host -> "; all its users run on " + host)
                    .orElse("; each node has its own, so constrain its users to one");
        }
        notes.add(
                mount,
                "this is the engine's volume " + name + ", which 'slipway volume' and --wipe do not cover" + where);
    }

    private void bind(Yaml mount) {
        Path source = Path.of(mount.get("source").text());
        boolean own = Quantities.flag(mount.get(Project.OWN_PATH));
        Yaml create = mount.get("bind", "create_host_path");
        if (!create.isNull() && !Quantities.flag(create) && (own || target.isLocal()) && !Files.exists(source)) {
            throw mount.wrong(source + " does not exist, and create_host_path is false");
        }
        if (target.isConfined() && source.toString().matches("/etc/(localtime|timezone)")) {
            notes.add(mount, source + " is not mounted under a policy; the variable TZ sets a time zone");
        } else if (!own) {
            hostPath(mount);
            if (!target.isLocal()) {
                notes.add(mount, source + " is the path on the node that runs the task, not on this machine");
            }
        } else if (canMountOwnFiles()) {
            if (!isConfiguration(mount, source) || !copy(mount)) {
                hostPath(mount);
            }
        } else if (hasNoContent(source) || isData(mount, source)) {
            insteadOfFolder(mount, source);
        } else if (!copy(mount)) {
            String cause = source + " cannot be copied: it is unreadable, or exceeds " + Copies.LIMIT;
            if (!service.has("build")
                    || !source.startsWith(service.get("build", "context").text())) {
                throw mount.wrong(cause + "; use a named volume for data, or build the files into the image");
            }
            notes.add(
                    mount,
                    cause
                            + ". It is not mounted: the service has the files of its build, and"
                            + " what it writes there is not kept");
        }
    }

    /** A run on the laptop fills such a folder, which must not replace the cluster's data. */
    private boolean isData(Yaml mount, Path source) {
        return Files.isDirectory(source)
                && (earlier().isPersistent(service, mount)
                        || earlier().isInEngine(engineName(source))
                        || (image.isDatabase()
                                && !isReadOnly(mount)
                                && image.hasDataAt(mount.get("target").text())));
    }

    private void insteadOfFolder(Yaml mount, Path source) {
        notes.add(
                mount,
                source + (hasNoContent(source) ? " is missing or empty" : " has data that is not copied")
                        + ", so a volume in the cluster takes its place");
        if (earlier().isInEngine(engineName(source))) {
            ofEngine(mount, engineName(source), Yaml.nothing(mount.place()));
        } else if (uses(mount).allMatch(Mounts::isReadOnly)) {
            tmpfs(mount);
        } else if (isShared(mount)) {
            ofEngine(mount, engineName(source), Yaml.nothing(mount.place()));
        } else {
            persistent(mount, DEFAULT_MIB);
        }
    }

    private boolean canMountOwnFiles() {
        return target.isLocal() && !target.isConfined();
    }

    /** A copy is part of the version, so a change is released and can be rolled back. But writes to it are lost. */
    private boolean isConfiguration(Yaml mount, Path source) {
        return uses(mount).allMatch(Mounts::isReadOnly) && Files.isRegularFile(source);
    }

    private static boolean hasNoContent(Path source) {
        try {
            return LocalFiles.below(
                            source, path -> String.valueOf(path.getFileName()).matches("\\.(git)?keep|\\.gitignore"), 1)
                    .isEmpty();
        } catch (UncheckedIOException e) {
            return false;
        }
    }

    private boolean copy(Yaml mount) {
        boolean copied = copies.addMount(
                mount,
                Stream.of("volumes", "configs", "secrets")
                        .flatMap(field -> service.get(field).items().stream())
                        .map(other -> other.get("target").text())
                        .collect(Collectors.toSet()));
        if (copied && !isReadOnly(mount)) {
            notes.add(
                    mount,
                    mount.get("target").text()
                            + " gets a copy, and nothing written there is kept; add :ro,"
                            + " or use a named volume for data");
        }
        return copied;
    }

    private void hostPath(Yaml mount) {
        add(mount, "hostPath", Json.of(mount.get("source").text()));
        if (!Files.isRegularFile(Path.of(mount.get("source").text()))) {
            keepOneWriter(mount);
        }
    }

    /** Two versions of a database must never have its folder at once. */
    private void keepOneWriter(Yaml mount) {
        if (service.isSingle()
                && !isReadOnly(mount)
                && !service.get("deploy", "update_config").has("order")) {
            draft.stopBeforeStart(mount);
        }
    }

    private void add(Yaml mount, String kind, Json source) {
        draft.add(
                "container/volumes",
                Json.object()
                        .with("containerPath", mount.get("target").text())
                        .with("mode", isReadOnly(mount) ? "RO" : "RW")
                        .with(kind, source),
                mount);
    }

    private static boolean isReadOnly(Yaml mount) {
        return Quantities.flag(mount.get("read_only"));
    }
}
