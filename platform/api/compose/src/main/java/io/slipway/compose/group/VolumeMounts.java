package io.slipway.compose.group;

import io.slipway.client.Volumes.Volume;
import io.slipway.client.json.Json;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.file.Quantities;
import io.slipway.marathonapi.DataUse;
import io.slipway.yaml.Yaml;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Mounts the volumes of one service. The cluster knows each by its name in the group. A service that is the first and
 * only user of one has it as its persistent volume, which also reserves its resources; all others mount it by name.
 */
record VolumeMounts(Service service, Draft draft, Project project, Target target, Notes notes) {
    private static final String FOLDER = "folder.";

    /** Only placement and quotas use it. */
    private static final int DEFAULT_MIB = 256;

    /**
     * A volume of the group.
     *
     * @param declared its entry in the file; null for one that has no name there
     */
    private record Source(String name, @Nullable Yaml declared, List<String> engines, Optional<Path> folder) {
        /** Whether the file calls it the same wherever it is mounted. */
        boolean hasName() {
            return declared != null || name.startsWith(FOLDER);
        }

        long size() {
            return declared == null || declared.get(Service.EXTENSION, "size").isNull()
                    ? DEFAULT_MIB
                    : Quantities.mebibytes(declared.get(Service.EXTENSION, "size"));
        }
    }

    private EarlierData earlier() {
        return new EarlierData(target.present());
    }

    private String fullName(String name) {
        return target.group() + "/" + name;
    }

    private String engineName(String volume) {
        return target.group().substring(1).replace('/', '_') + "_" + volume;
    }

    void declared(Mount mount, Yaml declared) {

        String key = mount.at().get("source").text();
        String engine = Mounts.name(declared, Mounts.isExternal(declared) ? key : engineName(key));
        if (Mounts.isExternal(declared)
                || declared.has("driver_opts")
                || !declared.get("driver").text().matches("|local")) {
            if (earlier().isPersistent(key)) {
                throw mount.at()
                        .wrong("'" + key + "' would be empty here: its data is the volume " + fullName(key)
                                + ". Save it with 'slipway volume export', remove its"
                                + " service, and unpack it into the engine's volume");
            }
            ofEngine(mount, engine, declared);
            return;
        }
        // Another group, such as one for staging, is not the project that Compose has run.
        Stream<String> ofCompose = Stream.of(project.name() + "_" + key)
                .filter(any -> !declared.has("name") && target.group().endsWith("/" + Ids.of(project.name())));
        mount(
                mount,
                new Source(
                        key,
                        declared,
                        Stream.concat(Stream.of("slipway_" + engineName(key), engine), ofCompose)
                                .distinct()
                                .toList(),
                        Optional.empty()));
    }

    /** Each replica has its own. */
    void anonymous(Mount mount) {
        String name = anonymousName(mount.path());
        if (mount.isExclusive()) {
            mount(
                    mount,
                    new Source(
                            name,
                            null,
                            target.volumes().inLima() ? List.of("slipway_" + engineName(name)) : List.of(),
                            Optional.empty()));
        } else {
            mount.addTo(draft, "persistent", Json.object().with("size", DEFAULT_MIB));
        }
    }

    private String anonymousName(String path) {
        return service.id().replaceFirst(".*/", "") + path.replaceAll("[^A-Za-z0-9-]", ".");
    }

    private String folderName(Path folder) {
        return Ids.of(project.folder().relativize(folder).toString());
    }

    /** Whether an earlier deployment has made a volume for this folder. */
    boolean replaces(Mount mount, Path folder) {
        return earlier().persistent(service).containsKey(mount.path())
                || target.volumes().own(service.id(), mount.path()).isPresent()
                || earlier().isInEngine(engineName(folderName(folder)))
                || target.volumes().has(fullName(FOLDER + folderName(folder)));
    }

    /** @param fill whether a new volume gets the content of the folder */
    void insteadOf(Mount mount, Path folder, boolean fill) {
        mount(
                mount,
                new Source(
                        FOLDER + folderName(folder),
                        null,
                        List.of(engineName(folderName(folder))),
                        Optional.of(folder).filter(any -> fill)));
    }

    private void mount(Mount mount, Source source) {
        GroupVolumes volumes = target.volumes();
        String name = fullName(source.name);
        Optional<String> inEngine = source.engines.stream()
                .filter(engine -> !volumes.has(name) && earlier().isInEngine(engine))
                .findFirst();
        boolean owns = inEngine.isEmpty() && owns(mount, source);
        if (!volumes.has(name)
                && !(owns && volumes.own(service.id(), mount.path()).isPresent())) {
            draft.want(new WantedVolume(
                    name,
                    service.id(),
                    mount.path(),
                    source.engines,
                    source.folder,
                    mount.at().place()));
        }
        if (owns) {
            // The folder of an earlier release has no label, and does not restart for one.
            if (source.declared != null
                    || (source.hasName()
                            && !"".equals(earlier().persistent(service).get(mount.path())))) {
                draft.label(DataUse.NAME_LABEL + source.name, mount.path(), mount.at());
            }
            mount.addTo(draft, "persistent", Json.object().with("size", source.size()));
        } else if (inEngine.isEmpty()) {
            mount.addTo(
                    draft,
                    "named",
                    Json.object()
                            .with("name", source.name)
                            .with("size", source.size())
                            .with("shared", !mount.readOnly() && !mount.isExclusive()));
            mount.keepOneWriter(draft);
        } else if (earlier().isPersistent(source.name)
                || earlier().persistent(service).containsKey(mount.path())) {
            throw mount.at()
                    .wrong("'" + source.name + "' has data both in a persistent volume and in the engine's volume "
                            + inEngine.get() + "; give the one that you want the name " + name
                            + " with 'slipway volume name'");
        } else {
            ofEngine(mount, inEngine.get(), Yaml.nothing(mount.at().place()));
        }
    }

    /** Whether the volume is, or will be, the persistent one that the service has at this path. */
    private boolean owns(Mount mount, Source source) {
        GroupVolumes volumes = target.volumes();
        String name = fullName(source.name);
        Optional<Volume> own = volumes.own(service.id(), mount.path());
        String had = earlier().persistent(service).get(mount.path());
        if (!mount.writesAlone() || volumes.has(name)) {
            return mount.writesAlone()
                    && own.filter(one -> one.names().contains(name)).isPresent()
                    && (had != null || earlier().app(service).isEmpty());
        }
        if (source.name.equals(had) || earlier().isPersistent(source.name)) {
            return source.name.equals(had);
        }
        boolean otherName = (had != null && !had.isEmpty())
                || own.filter(one -> !one.names().isEmpty()).isPresent();
        return mount.uses().size() == 1
                && !(otherName && source.hasName())
                && (had != null || own.isPresent() || !volumes.inLima());
    }

    private void ofEngine(Mount mount, String name, Yaml declared) {
        Map<String, Json> options = new TreeMap<>();
        options.put("dvdi/driver", Json.of(declared.get("driver").text("local")));
        declared.get("driver_opts").fields().forEach((key, value) -> options.put("dvdi/" + key, Json.of(value.text())));
        boolean onOneNode = declared.get("driver").text().matches("|local")
                && !declared.get("driver_opts", "type").text().matches("nfs4?|cifs");
        if (draft.get("container/volumes").items().stream()
                .anyMatch(one -> one.at("external", "name").text("").equals(name))) {
            // An app can list a volume only once.
            draft.parameter("volume", name + ":" + mount.path() + (mount.readOnly() ? ":ro" : ""), mount.at());
        } else {
            mount.addTo(
                    draft,
                    "external",
                    Json.object()
                            .with("provider", "dvdi")
                            .with("name", name)
                            .with("shared", onOneNode || !mount.isExclusive())
                            .with("options", Json.object(options)));
        }
        mount.keepOneWriter(draft);
        String where = "";
        if (!target.isLocal() && onOneNode) {
            Optional<String> node = service.get("deploy").has("placement") ? Optional.empty() : target.sharedNode(name);
            node.map(host -> Json.texts(List.of("hostname", "IS", host)))
                    .filter(rule -> !draft.get("constraints").items().contains(rule))
                    .ifPresent(rule -> draft.add("constraints", rule, mount.at()));
            where = node.map(host -> "; all its users run on " + host)
                    .orElse("; each node has its own, so constrain its users to one");
        }
        notes.add(
                mount.at(),
                "this is the engine's volume " + name + ", which 'slipway volume move' and --wipe do not cover"
                        + where);
    }
}
