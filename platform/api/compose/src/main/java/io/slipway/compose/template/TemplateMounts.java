package io.slipway.compose.template;

import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.file.Quantities;
import io.slipway.compose.group.Ids;
import io.slipway.compose.group.Translation;
import io.slipway.yaml.Yaml;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Rewrites the mounts of a template as those of Compose. A package has no folder on any node, so its files become
 * configs and its other folders volumes. Volumes need no declaration. Used once.
 */
final class TemplateMounts {
    private final Project project;
    private final Map<String, Integer> sizes;
    private final Map<Path, String> files = new TreeMap<>();
    private final Map<String, Yaml> configs = new LinkedHashMap<>();
    private final Map<String, Yaml> volumes = new LinkedHashMap<>();

    /** @param sizes in MiB, by the names of volumes */
    TemplateMounts(Project project, Template template, Map<String, Integer> sizes) {
        this.project = project;
        this.sizes = sizes;
        template.source()
                .files()
                .forEach((path, text) -> files.put(project.folder().resolve(path), text));
        project.services().values().stream()
                .flatMap(service -> service.get("volumes").items().stream())
                .filter(mount -> mount.has(Template.CONTENT))
                .forEach(mount ->
                        files.put(source(mount), mount.get(Template.CONTENT).text()));
    }

    /** The name of the volume for the source of a mount. */
    static String volumeName(String source) {
        return source.startsWith("./") ? "folder-" + Ids.of(source) : source.replaceFirst("/+$", "");
    }

    /** The model of the project with the mounts of all services rewritten. */
    Yaml model() {
        Yaml model = project.model();
        model.get("configs")
                .fields()
                .forEach((name, config) -> configs.put(name, config.has("file") ? withContent(config) : config));
        volumes.putAll(model.get("volumes").fields());
        Yaml services = model.get("services").mapFields((_, service) -> rewrite(service));
        return model.with("services", services)
                .with("configs", model.withFields(configs))
                .with("volumes", model.withFields(volumes));
    }

    private Yaml withContent(Yaml config) {
        String text = files.get(Path.of(config.get("file").text()));
        if (text == null) {
            throw config.get("file")
                    .wrong("the package has no such file; put it beside the template, and begin its path with ./");
        }
        return config.without("file").with(Template.CONTENT, text);
    }

    private Yaml rewrite(Yaml service) {
        List<Yaml> mounts = new ArrayList<>();
        Map<String, Yaml> grants = new LinkedHashMap<>();
        for (Yaml mount : service.get("volumes").items()) {
            Yaml plain = mount.without(Template.CONTENT)
                    .without("is_directory")
                    .without("isDirectory")
                    .without("mode");
            if (mount.has(Template.CONTENT) || Quantities.flag(mount.get(Project.OWN_PATH))) {
                boolean hasFiles = addFiles(mount, grants);
                if (!files.containsKey(source(mount)) && !(hasFiles && Quantities.flag(mount.get("read_only")))) {
                    mounts.add(declared(asVolume(mount, plain)));
                }
            } else {
                mounts.add(
                        plain.get("type").text().equals("volume") && plain.has("source")
                                ? declared(plain.with(
                                        "source", volumeName(plain.get("source").text())))
                                : plain);
            }
        }
        Yaml labels = service.get("labels");
        for (String path : grants.keySet()) {
            labels = labels.with(Translation.READ_ONLY_LABEL + path, "true"); // a write is either kept or refused
        }
        List<Yaml> all = Stream.concat(service.get("configs").items().stream(), grants.values().stream())
                .toList();
        return service.with("volumes", service.withItems(mounts))
                .with("configs", service.withItems(all))
                .with("labels", labels);
    }

    private boolean addFiles(Yaml mount, Map<String, Yaml> grants) {
        List<Path> below = files.keySet().stream()
                .filter(file -> file.startsWith(source(mount)))
                .toList();
        for (Path file : below) {
            String target = Path.of(mount.get("target").text())
                    .resolve(source(mount).relativize(file))
                    .toString();
            Yaml empty = mount.withFields(Map.of());
            configs.put(file.toString(), empty.with(Template.CONTENT, files.getOrDefault(file, "")));
            grants.put(
                    target,
                    empty.with("source", file.toString())
                            .with("target", target)
                            .with("mode", mount.get("mode").text("0755")));
        }
        return !below.isEmpty();
    }

    private Yaml asVolume(Yaml mount, Yaml plain) {
        Path below = project.folder().relativize(source(mount));
        if (below.toString().isEmpty() || below.startsWith("..")) {
            throw mount.wrong("a package can only mount files and folders below its own folder; use a named volume");
        }
        if (Stream.of("is_directory", "isDirectory")
                .anyMatch(field -> mount.has(field) && !Quantities.flag(mount.get(field)))) {
            throw mount.wrong(below + " is a file without 'content', and only folders keep data; mount its folder");
        }
        return plain.without(Project.OWN_PATH)
                .without("bind")
                .with("type", "volume")
                .with("source", volumeName("./" + below));
    }

    private Yaml declared(Yaml mount) {
        String name = mount.get("source").text();
        Yaml volume = volumes.getOrDefault(name, Yaml.nothing(mount.place()));
        Yaml extension = volume.get(Notes.EXTENSION);
        String size = sizes.containsKey(name)
                ? sizes.get(name) + "m"
                : extension.get("size").text(TemplateTranslation.VOLUME_MIB + "m");
        volumes.put(name, volume.with(Notes.EXTENSION, extension.with("size", size)));
        return mount;
    }

    private static Path source(Yaml mount) {
        return Path.of(mount.get("source").text());
    }
}
