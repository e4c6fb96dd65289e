package io.slipway.compose.file;

import io.slipway.runtime.text.SourceText;
import io.slipway.yaml.Yaml;
import io.slipway.yaml.YamlReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A Compose application after variables, overrides, {@code include}, {@code extends}, profiles and {@code env_file}.
 *
 * @param folder absolute; that of its first file
 * @param model in the long syntax, with absolute paths
 * @param inactive the names of the services of other profiles
 */
public record Project(String name, Path folder, Yaml model, Map<String, String> variables, Set<String> inactive) {
    /**
     * The field of a bind mount that says whether its source is the user's, and not a path that each machine has.
     */
    public static final String OWN_PATH = "x-own-path";

    /**
     * What to read.
     *
     * @param files at least one; later ones override earlier ones
     * @param envFiles read instead of {@code .env}
     * @param environment wins over those files
     */
    public record Sources(
            List<SourceText> files,
            Path folder,
            List<Path> envFiles,
            Map<String, String> environment,
            List<String> profiles) {}

    /** @throws io.slipway.runtime.text.TextException with the file and the line of the first error */
    public static Project read(Sources sources, Notes notes) {
        return ProjectReader.read(sources, notes);
    }

    /** Reads one document with exactly these variables. */
    public static Project read(Yaml document, Path folder, Map<String, String> variables, Notes notes) {
        return ProjectReader.read(List.of(document), folder, new HashMap<>(variables), List.of(), notes);
    }

    /** Parses YAML that may have the tags of Compose. */
    public static Yaml parse(SourceText text) {
        return YamlReader.read(text, Merge.RESET, Merge.OVERRIDE);
    }

    /** The files that Compose reads in a folder: none, the main one, or that and its override. */
    public static List<Path> filesIn(Path folder) {
        return Stream.of("compose.yaml", "compose.yml", "docker-compose.yml", "docker-compose.yaml")
                .map(folder::resolve)
                .filter(Files::isRegularFile)
                .limit(1)
                .flatMap(main -> Stream.concat(
                        Stream.of(main),
                        Stream.of(
                                        "compose.override.yml",
                                        "compose.override.yaml",
                                        "docker-compose.override.yml",
                                        "docker-compose.override.yaml")
                                .map(folder::resolve)
                                .filter(Files::isRegularFile)
                                .limit(1)))
                .toList();
    }

    /** The services of the chosen profiles, by name. */
    public Map<String, Yaml> services() {
        return model.get("services").fields();
    }

    /** What a service refers to in a section such as {@code volumes}. It is an error if that lacks it. */
    public Yaml declared(String section, Yaml reference) {
        Yaml declared = model.get(section).fields().get(reference.text());
        if (declared == null) {
            throw reference.wrong("'" + reference.text() + "' is not in the file's '" + section + "'; add it there"
                    + Notes.nearest(
                            reference.text(), model.get(section).fields().keySet()));
        }
        return declared;
    }
}
