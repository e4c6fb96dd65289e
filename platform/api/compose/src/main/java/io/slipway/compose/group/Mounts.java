package io.slipway.compose.group;

import io.slipway.client.json.Json;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.file.Quantities;
import io.slipway.yaml.Yaml;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Chooses for each mount of a service among a volume, a host path and a copy. */
record Mounts(
        Service service, ImageFacts image, Draft draft, Copies copies, Project project, Target target, Notes notes) {
    static final String FIELDS = "volumes";

    /**
     * Below {@link Service#EXTENSION}: by its path in the container, what a folder of the project is on a cluster.
     */
    static final String CHOICES = "mounts";

    /** The paths at which an app has volumes for its image, which is not inspected again; separated by colons. */
    private static final String IMAGE_LABEL = "SLIPWAY_COMPOSE_IMAGE_VOLUMES";

    private static final String PLACEHOLDERS = "\\.(git)?keep|\\.gitignore";

    static boolean isExternal(Yaml declared) {
        return declared.get("external").isMap() || Quantities.flag(declared.get("external"));
    }

    static String name(Yaml declared, String otherwise) {
        return (declared.get("external").isMap() ? declared.get("external") : declared)
                .get("name")
                .text(otherwise);
    }

    private VolumeMounts volumes() {
        return new VolumeMounts(service, draft, project, target, notes);
    }

    void translate(List<Service> all) {
        service.get(Service.EXTENSION, CHOICES).fields().forEach((path, choice) -> {
            if (!choice.text().matches("volume|copy") || targets("bind").noneMatch(path::equals)) {
                throw choice.wrong(
                        "expected the path in the container of a mounted folder, with 'volume' or 'copy'; got '" + path
                                + ": " + choice.text() + "'");
            }
        });
        service.get(FIELDS).items().forEach(mount -> notes.attempt(() -> translate(Mount.of(service, mount, all))));
        if (!service.isJob()) {
            keepDataOfImage();
            keepHostName();
        }
    }

    private Stream<String> targets(String types) {
        return service.get(FIELDS).items().stream()
                .filter(mount -> mount.get("type").text().matches(types))
                .map(mount -> mount.get("target").text());
    }

    private void translate(Mount mount) {
        Yaml at = mount.at();
        notes.others(at, "type source target read_only consistency bind volume tmpfs");
        Yaml bind = at.get("bind");
        notes.others(
                bind.get("propagation").text().matches("r?private") ? bind.without("propagation") : bind,
                "create_host_path",
                "selinux");
        notes.others(at.get("volume"), "", "nocopy labels");
        switch (at.get("type").text()) {
            case "bind" -> bind(mount);
            case "tmpfs" -> tmpfs(mount);
            case "volume" -> {
                if (at.has("source")) {
                    volumes().declared(mount, project.declared(FIELDS, at.get("source")));
                } else {
                    anonymous(mount);
                }
            }
            default ->
                throw at.get("type")
                        .wrong("the type '" + at.get("type").text()
                                + "' is not supported; expected volume, bind or tmpfs");
        }
    }

    /**
     * Declares volumes for a new service, because known databases get one also where their image has no VOLUME. For
     * the other services, the cluster keeps each VOLUME by itself.
     */
    private void keepDataOfImage() {
        if (Quantities.flag(service.get(Service.EXTENSION, "movable"))) {
            return;
        }
        Optional<Json> present = new EarlierData(target.present()).app(service);
        boolean isNew = present.isEmpty();
        List<String> kept = present.flatMap(app -> app.at("labels", IMAGE_LABEL).text())
                .map(paths -> List.of(paths.split(":")))
                .orElse(List.of());
        List<String> mounted = Stream.of(
                        targets(".*"),
                        service.get("tmpfs").texts().stream().map(path -> path.split(":", 2)[0]),
                        Extension.list(service.get(Service.EXTENSION, "scratch")).stream())
                .flatMap(paths -> paths)
                .collect(Collectors.toCollection(ArrayList::new));
        for (String path : Stream.concat(kept.stream(), isNew ? target.dataFolders(image).stream() : Stream.empty())
                .toList()) {
            Mount mount = new Mount(service, service.yaml(), path, false, List.of(new Mount.Use(service, true)));
            if (kept.contains(path)
                    ? mounted.contains(path)
                    : mounted.stream().anyMatch(other -> ImageFacts.overlap(path, other))
                            || service.get("environment").has("PGDATA")) {
                continue;
            }
            mounted.add(path);
            boolean ofDatabase = ImageFacts.byName(image.name()).dataFolders().contains(path)
                    && !service.get(Service.EXTENSION).has("autoscale");
            if (kept.contains(path)
                    || ((mount.isExclusive() || ofDatabase)
                            && !draft.get("everyNode").flag(false))) {
                volumes().anonymous(mount);
                draft.label(
                        IMAGE_LABEL,
                        draft.get("labels/" + IMAGE_LABEL)
                                        .text()
                                        .map(others -> others + ":")
                                        .orElse("")
                                + path,
                        service.yaml());
            }
        }
    }

    /**
     * Some servers keep their data under the name of their host. A service that runs without one is not restarted.
     */
    private void keepHostName() {
        boolean hasData = draft.get("container/volumes").items().stream()
                .anyMatch(one -> one.get("persistent").isObject()
                        || (!one.at("named", "shared").flag(true)
                                && one.get("mode").text("").equals("RW")));
        boolean had = new EarlierData(target.present())
                .app(service)
                .map(app -> app.at("container", "docker", "parameters").items().stream()
                        .anyMatch(one -> one.get("key").text("").equals("hostname")))
                .orElse(true);
        if (hasData
                && had
                && service.isSingle()
                && Stream.of("hostname", "network_mode", "uts").noneMatch(service::has)) {
            draft.parameter("hostname", service.id().replaceFirst(".*/", ""), service.yaml());
        }
    }

    private void tmpfs(Mount mount) {
        Yaml options = mount.at().get("tmpfs");
        notes.others(options, "size mode");
        draft.parameter(
                "tmpfs",
                mount.path()
                        + (mount.readOnly() ? ":ro" : ":rw")
                        + (options.has("size") ? ",size=" + Quantities.mebibytes(options.get("size")) + "m" : "")
                        + (options.has("mode") ? ",mode=" + Quantities.mode(options.get("mode")) : ""),
                mount.at());
    }

    /** Below a bind mount, as for node_modules, it is to show the image's files. Copies leave those visible. */
    private void anonymous(Mount mount) {
        boolean uncovers = targets("bind").anyMatch(other -> mount.path().startsWith(other + "/"));
        if (uncovers && canMountOwnFiles()) {
            draft.parameter("volume", mount.path(), mount.at());
        } else if (!uncovers && !service.isJob()) {
            volumes().anonymous(mount);
        }
    }

    private void bind(Mount mount) {
        Yaml at = mount.at();
        Path source = Path.of(at.get("source").text());
        boolean own = Quantities.flag(at.get(Project.OWN_PATH));
        Yaml create = at.get("bind", "create_host_path");
        if (!create.isNull() && !Quantities.flag(create) && (own || target.isLocal()) && !Files.exists(source)) {
            throw at.wrong(source + " does not exist, and create_host_path is false");
        }
        if (target.isConfined() && source.toString().matches("/etc/(localtime|timezone)")) {
            notes.add(at, source + " is not mounted under a policy; the variable TZ sets a time zone");
        } else if (!own) {
            hostPath(mount, source);
            if (!target.isLocal()) {
                notes.add(at, source + " is the path on the node that runs the task, not on this machine");
            }
        } else if (!canMountOwnFiles()) {
            onCluster(mount, source);
        } else if (!(mount.isNeverWritten() && Files.isRegularFile(source) && copy(mount))) {
            hostPath(mount, source); // a copy is part of the version, so a change is released and can be rolled back
        }
    }

    /** What any service that mounts the source says that it is; empty if none does. */
    private static String choice(Mount mount) {
        return mount.uses().stream()
                .map(Mount.Use::service)
                .flatMap(user -> user.get(FIELDS).items().stream()
                        .filter(one -> one.get("source")
                                .text()
                                .equals(mount.at().get("source").text()))
                        .map(one -> user.get(
                                        Service.EXTENSION,
                                        CHOICES,
                                        one.get("target").text())
                                .text()))
                .max(String::compareTo)
                .orElse("");
    }

    private static String saying(Mount mount, String choice) {
        return "'x-slipway: {mounts: {" + mount.path() + ": " + choice + "}}'";
    }

    /** Unless the file says what it is, a folder stays what it was, and a write is either kept or refused. */
    private void onCluster(Mount mount, Path source) {
        String choice = choice(mount);
        // A data folder may be the one that has the Compose file.
        boolean mayBeProject = choice.isEmpty() && !mount.isNeverWritten() && Files.isDirectory(source);
        boolean empty = hasNoContent(source, PLACEHOLDERS + (mayBeProject ? "|(docker-)?compose\\.ya?ml|\\.env" : ""));
        if (choice.equals("volume")) {
            if (Files.isRegularFile(source)) {
                throw mount.at()
                        .wrong(source + " is a file, and a volume is a folder; put it into one, and mount that");
            }
            volumes().insteadOf(mount, source, !empty);
        } else if (choice.isEmpty()
                && !Files.isRegularFile(source)
                && (volumes().replaces(mount, source) || (empty && !mount.isNeverWritten()))) {
            notes.add(
                    mount.at(),
                    source + (empty ? " is missing or empty" : " has data that is not copied")
                            + ", so a volume in the cluster takes its place"
                            + (empty ? "" : "; " + saying(mount, "copy") + " deploys its files instead"));
            volumes().insteadOf(mount, source, false);
        } else if (empty) {
            notes.add(mount.at(), source + " is missing or empty, so an empty folder takes its place");
            tmpfs(mount);
        } else if (choice.isEmpty()
                && !mount.readOnly()
                && Files.isDirectory(source)
                && image.dataFolders().stream().anyMatch(folder -> ImageFacts.overlap(folder, mount.path()))) {
            throw mount.at()
                    .wrong("the image keeps data at " + mount.path() + ", and " + source + " has files. "
                            + saying(mount, "volume")
                            + " fills a volume with them once; with 'copy' each"
                            + " task gets them, and what it writes is dropped");
        } else {
            copyToCluster(mount, source, choice.isEmpty() && !mount.readOnly());
        }
    }

    private void copyToCluster(Mount mount, Path source, boolean mayWrite) {
        boolean built = service.has("build")
                && source.startsWith(service.get("build", "context").text());
        boolean code =
                (built && source.equals(Path.of(service.get("build", "context").text())))
                        || service.get(FIELDS).items().stream()
                                .anyMatch(other -> other.get("type").text().equals("volume")
                                        && !other.has("source")
                                        && other.get("target").text().startsWith(mount.path() + "/"));
        if (!copy(mount)) {
            String cause = source + " cannot be copied: it is unreadable, or exceeds " + Copies.LIMIT;
            if (!built || mayWrite) {
                throw mount.at()
                        .wrong(cause + "; use a named volume for data, or " + saying(mount, "volume")
                                + (built
                                        ? ". With 'copy' the service has the files of its build"
                                        : "; or build the files into the image"));
            }
            notes.add(mount.at(), cause + ". It is not mounted: the service has the files of its build");
        } else if (mayWrite && code) {
            throw mount.at()
                    .wrong(mount.path() + " would get a copy, and nothing written there would be kept; add :ro, use a"
                            + " named volume for data, or accept that with " + saying(mount, "copy"));
        } else if (mayWrite) {
            draft.parameter("label", Translation.READ_ONLY_LABEL + mount.path() + "=true", mount.at());
            if (Files.isDirectory(source)) {
                draft.parameter("tmpfs", mount.path() + ":ro,mode=0755", mount.at());
            }
            notes.add(
                    mount.at(),
                    mount.path() + " gets a copy that cannot be written; add :ro, or "
                            + saying(mount, Files.isDirectory(source) ? "volume" : "copy")
                            + (Files.isDirectory(source) ? " for data" : " if writes may be dropped"));
        }
    }

    private boolean canMountOwnFiles() {
        return target.isLocal() && !target.isConfined();
    }

    private static boolean hasNoContent(Path source, String ignored) {
        try {
            return LocalFiles.below(
                            source, path -> String.valueOf(path.getFileName()).matches(ignored), 1)
                    .isEmpty();
        } catch (UncheckedIOException e) {
            return false;
        }
    }

    private boolean copy(Mount mount) {
        return copies.addMount(
                mount.at(),
                Stream.of(FIELDS, "configs", "secrets")
                        .flatMap(field -> service.get(field).items().stream())
                        .map(other -> other.get("target").text())
                        .collect(Collectors.toSet()));
    }

    private void hostPath(Mount mount, Path source) {
        mount.addTo(draft, "hostPath", Json.of(source.toString()));
        if (!Files.isRegularFile(source)) {
            mount.keepOneWriter(draft);
        }
    }
}
