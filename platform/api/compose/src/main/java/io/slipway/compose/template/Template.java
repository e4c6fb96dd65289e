package io.slipway.compose.template;

import io.slipway.compose.file.Project;
import io.slipway.runtime.text.SourceText;
import io.slipway.yaml.Yaml;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A Compose file that is installed as a package, in the format of Coolify's templates. Whoever may deploy can hand one
 * to a master, so nothing in it makes Slipway read a file. Not thread-safe.
 *
 * @see <a href="https://coolify.io/docs/knowledge-base/docker/compose">Coolify: Docker Compose</a>
 */
public final class Template {
    /** The field of a mount with the text of its file. Variables are not replaced in it. */
    static final String CONTENT = "content";

    private static final Pattern RELATIVE = Pattern.compile("\\./([^:$]+)(:.*)?");

    /** Copies the files. */
    private final Source source;

    private @Nullable Yaml document;

    /**
     * A template as a package stores it.
     *
     * @param file its name, for messages
     * @param files the texts that it mounts from its folder, by their paths there
     * @param refusal why those cannot be part of it
     */
    public record Source(String file, String text, Map<String, String> files, Optional<String> refusal) {
        /** Copies the files. */
        public Source {
            files = Collections.unmodifiableMap(new TreeMap<>(files));
        }
    }

    /** Parses nothing yet. */
    public Template(Source source) {
        this.source = source;
    }

    /** One that mounts no files from its folder. */
    public Template(String file, String text) {
        this(new Source(file, text, Map.of(), Optional.empty()));
    }

    public Source source() {
        return source;
    }

    /** The value of a comment such as {@code # port: 3000}. */
    public Optional<String> header(String key) {
        return Pattern.compile("(?m)^# *" + key + ":(.*)$")
                .matcher(source.text)
                .results()
                .map(found -> found.group(1).strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    /** The names of its services, with their images as they are written. */
    public Map<String, String> images() {
        Map<String, String> images = new LinkedHashMap<>();
        document()
                .get("services")
                .fields()
                .forEach(
                        (name, service) -> images.put(name, service.get("image").text()));
        return images;
    }

    /** The paths below its folder that it mounts. */
    public List<String> mounted() {
        Yaml document = document();
        return Stream.concat(
                        mounts(document).map(Template::sourceOf),
                        document.get("configs").fields().values().stream()
                                .map(config -> config.get("file").text()))
                .map(RELATIVE::matcher)
                .filter(Matcher::matches)
                .map(found -> found.group(1))
                .distinct()
                .toList();
    }

    /** The names of the volumes that it mounts. */
    public List<String> volumes() {
        return mounts(document())
                .map(Template::sourceOf)
                .map(TemplateMounts::volumeName)
                .filter(name -> name.matches("\\w[\\w.-]*"))
                .distinct()
                .toList();
    }

    /** The ports that it publishes under fixed numbers. */
    public List<String> published() {
        return document().get("services").fields().values().stream()
                .flatMap(service -> service.get("ports").items().stream())
                .map(port -> port.isMap()
                        ? port.get("published").text()
                        : port.text().replaceFirst("(.*:)?([0-9]+):[0-9]+(/\\w+)?$|.*", "$2"))
                .filter(port -> port.matches("[1-9][0-9]*"))
                .distinct()
                .toList();
    }

    private static Stream<Yaml> mounts(Yaml document) {
        return document.get("services").fields().values().stream()
                .flatMap(service -> service.get("volumes").items().stream())
                .filter(mount -> !mount.isMap() || !mount.has(CONTENT));
    }

    private static String sourceOf(Yaml mount) {
        return mount.isMap() ? mount.get("source").text() : mount.text().replaceFirst(":.*", "");
    }

    /** @throws io.slipway.runtime.text.TextException if it is no YAML, or needs other files */
    Yaml document() {
        if (document == null) {
            document = checked(Project.parse(new SourceText(source.file, source.text)));
        }
        return document;
    }

    private Yaml checked(Yaml document) {
        source.refusal.ifPresent(why -> {
            throw document.wrong(why);
        });
        refuse(document, "include", "put the services into this file");
        document.get("secrets")
                .fields()
                .values()
                .forEach(secret ->
                        refuse(secret, "file", "write 'environment: SERVICE_PASSWORD_NAME' or 'external: true'"));
        return document.change(
                "services",
                services -> services.mapFields((_, service) -> {
                    refuse(service, "build", "push the image to a registry, and name it in 'image'");
                    refuse(service, "env_file", "put the variables into 'environment'");
                    refuse(service, "label_file", "put them into 'labels'");
                    if (service.get("extends").isMap()) {
                        refuse(service.get("extends"), "file", "put the service into this file");
                    }
                    return service.change("volumes", mounts -> mounts.mapItems(Template::withLiteralContent));
                }));
    }

    private static Yaml withLiteralContent(Yaml mount) {
        return mount.isMap()
                ? mount.change(
                        CONTENT, content -> content.withText(content.text().replace("$", "$$")))
                : mount;
    }

    private static void refuse(Yaml holder, String field, String fix) {
        if (holder.has(field)) {
            throw holder.get(field).wrong("a package cannot have '" + field + "'; " + fix);
        }
    }
}
