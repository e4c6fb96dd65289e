package io.slipway.compose.group;

import io.slipway.client.json.Json;
import io.slipway.compose.file.Notes;
import io.slipway.compose.file.Project;
import io.slipway.compose.file.Quantities;
import io.slipway.marathonapi.ConfigFile;
import io.slipway.yaml.Yaml;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/** Puts the configs, secrets and mounted files of one service into its definition. */
final class Copies {
    static final String FIELDS = "secrets configs";
    static final String LIMIT =
            ConfigFile.MAX_FILES + " files and " + ConfigFile.MAX_BYTES / 1024 + " KiB for each service";

    private static final Pattern PRIVATE_KEY = Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY-----");

    private final Draft draft;
    private final Target target;
    private final Notes notes;
    private int room = ConfigFile.MAX_BYTES;

    Copies(Draft draft, Target target, Notes notes) {
        this.target = target;
        this.draft = draft;
        this.notes = notes;
    }

    void addGrants(Service service, Project project) {
        for (String section : FIELDS.split(" ")) {
            service.get(section).items().forEach(grant -> notes.attempt(() -> addGrant(section, grant, project)));
        }
    }

    private void addGrant(String section, Yaml grant, Project project) {
        notes.others(grant, "source target uid gid mode");
        Yaml source = project.declared(section, grant.get("source"));

        Json file = attributes(grant, source);
        if (section.equals("secrets") || Mounts.isExternal(source)) {
            String name = grant.get("source").text();
            draft.put("secrets", name, Json.object().with("source", secret(name, source, project)), grant);
            draft.add("files", file.with("secret", name), grant);
        } else {
            byte[] content = content(source, project);
            room -= content.length;
            add(with(file, content), grant);
        }
    }

    private static Json attributes(Yaml grant, Yaml source) {
        String usual = source.has("file")
                        && Files.isExecutable(Path.of(source.get("file").text()))
                ? "0555"
                : "0444";
        Json file = Json.object()
                .with("path", grant.get("target").text())
                .with("mode", grant.has("mode") ? Quantities.mode(grant.get("mode")) : usual);
        return grant.has("uid") || grant.has("gid")
                ? file.with(
                        "owner",
                        grant.get("uid").text("0") + ":" + grant.get("gid").text("0"))
                : file;
    }

    private String secret(String name, Yaml source, Project project) {
        String folder = target.group().substring(1) + "/";
        if (Mounts.isExternal(source)) {
            String given = Mounts.name(source, name);
            return given.contains("/") ? given.replaceFirst("^/", "") : folder + given;
        }
        return target.secret(
                folder + name,
                LocalFiles.asText(content(source, project))
                        .orElseThrow(() -> source.wrong(
                                "the secret '" + name + "' is not UTF-8 text; encode it, for example as Base64")));
    }

    private static byte[] content(Yaml source, Project project) {
        if (source.has("file")) {
            Path file = Path.of(source.get("file").text());
            if (!Files.isReadable(file) || Files.isDirectory(file)) {
                throw source.get("file").wrong("there is no readable file " + file);
            }
            byte[] bytes = LocalFiles.read(file, ConfigFile.MAX_BYTES + 1);
            if (bytes.length > ConfigFile.MAX_BYTES) {
                throw source.get("file").wrong(file + " is too large; the limit is " + LIMIT);
            }
            return bytes;
        }
        Yaml variable = source.get("environment");
        String text = source.has("content")
                ? source.get("content").text()
                : project.variables().get(variable.text());
        if (text == null) {
            throw variable.wrong(
                    variable.isNull()
                            ? "expected 'file', 'environment', 'content' or 'external'"
                            : "the variable " + variable.text() + " is not set; set it in .env or with --var");
        }
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /**
     * Copies the source of a bind mount.
     *
     * @param covered the targets of all mounts, which hide what is below them
     * @return false, with nothing added, if it is too large, unreadable or without files
     */
    boolean addMount(Yaml mount, Set<String> covered) {
        Path source = Path.of(mount.get("source").text());
        Function<Path, String> inside = file -> Path.of(mount.get("target").text())
                .resolve(source.relativize(file))
                .toString();
        List<Path> left = new ArrayList<>();
        List<Json> files = new ArrayList<>();
        int free = room;
        try {
            Predicate<Path> skipped =
                    path -> covered.contains(inside.apply(path)) || (isPrivate(path, source) && left.add(path));
            for (Path file : LocalFiles.below(source, skipped, ConfigFile.MAX_FILES + 1)) {
                byte[] content = LocalFiles.read(file, Math.max(0, free + 1));
                free -= content.length;
                Json entry = Json.object().with("path", inside.apply(file));
                files.add(with(Files.isExecutable(file) ? entry.with("mode", "0755") : entry, content));
            }
        } catch (UncheckedIOException e) {
            return false;
        }
        if (files.isEmpty()
                || free < 0
                || files.size() + draft.get("files").items().size() > ConfigFile.MAX_FILES) {
            return false;
        }
        room = free;
        files.forEach(file -> add(file, mount));
        left.forEach(path ->
                notes.add(mount, path + " may be private and is not copied; mount it by its own name if it is needed"));
        return true;
    }

    /** Others can read a definition, so keys and passwords go into the secret store. */
    private void add(Json file, Yaml from) {
        String path = file.get("path").text("");
        String text = file.get("content").text("");
        if (text.isBlank()
                || !(path.matches(".*/\\.env(\\.[^/]*)?")
                        || PRIVATE_KEY.matcher(text).find())) {
            draft.add("files", file, from);
            return;
        }
        String name = "file-" + Ids.of(path.replaceFirst(".*/", "")) + "-" + Integer.toHexString(path.hashCode());
        String stored = target.secret(draft.get("id").text("").substring(1) + "-" + name, text);
        draft.put("secrets", name, Json.object().with("source", stored), from);
        draft.add(
                "files",
                file.with("content", Json.MISSING)
                        .with("secret", name)
                        .with("mode", file.get("mode").text("0644")),
                from);
    }

    /** A link that leaves the folder would not lead to this machine's file in a container, either. */
    private static boolean isPrivate(Path path, Path top) {
        try {
            return path.endsWith(".git")
                    || path.endsWith(".env")
                    || (Files.isSymbolicLink(path) && !path.toRealPath().startsWith(top.toRealPath()));
        } catch (IOException e) {
            return true;
        }
    }

    private static Json with(Json file, byte[] content) {
        return LocalFiles.asText(content)
                .map(text -> file.with("content", text))
                .orElseGet(() -> file.with("base64", Base64.getEncoder().encodeToString(content)));
    }
}
