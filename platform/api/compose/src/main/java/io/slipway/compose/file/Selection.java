package io.slipway.compose.file;

import io.slipway.runtime.text.TextException;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What Compose reads when it runs in a folder without {@code -f}.
 *
 * @param files those of {@code COMPOSE_FILE}, else the usual ones; may be empty
 * @param envFiles as for {@link Project.Sources}
 */
public record Selection(List<Path> files, List<Path> envFiles) {
    /** @param envFiles those that the user has named */
    public static Selection in(Path folder, List<Path> envFiles, Map<String, String> environment) {
        Map<String, String> variables = ProjectReader.variables(folder, envFiles, environment, new Notes());
        String named = variables.get("COMPOSE_FILE");
        if (named == null) {
            return new Selection(Project.filesIn(folder), envFiles);
        }
        String separator = variables.getOrDefault("COMPOSE_PATH_SEPARATOR", "");
        List<Path> files = Stream.of(
                        named.split(Pattern.quote(separator.isEmpty() ? File.pathSeparator : separator), -1))
                .map(name -> existing(folder, name))
                .toList();
        // The folder of the first file is that of the project, but the variables that have led there win.
        return new Selection(
                files,
                envFiles.isEmpty()
                        ? Stream.of(files.get(0).resolveSibling(""), folder)
                                .flatMap(one -> ProjectReader.envFiles(one, environment).stream())
                                .map(Path::normalize)
                                .distinct()
                                .toList()
                        : envFiles);
    }

    private static Path existing(Path folder, String name) {
        Path file = folder.resolve(name).normalize();
        if (!Files.isRegularFile(file)) {
            throw new TextException(
                    "COMPOSE_FILE",
                    0,
                    0,
                    "'" + name + "' is no file in " + folder.toAbsolutePath().normalize()
                            + "; correct or unset the variable");
        }
        return file;
    }
}
