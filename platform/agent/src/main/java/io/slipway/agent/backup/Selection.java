package io.slipway.agent.backup;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The files of a volume that a backup saves. Restic always gets the whole folder with patterns, because it would follow
 * a task's symbolic link in a path that is named to it. Pure.
 *
 * @param only empty for all
 */
record Selection(Path folder, List<String> only, List<String> exclude) {
    /** @throws IllegalArgumentException for a path that leaves the volume */
    Selection {
        only = normalized(only);
        exclude = normalized(exclude);
    }

    private static List<String> normalized(List<String> given) {
        List<Path> paths =
                given.stream().map(one -> Path.of(one).normalize()).distinct().toList();
        for (Path path : paths) {
            if (path.isAbsolute() || path.startsWith("..") || path.toString().isEmpty()) {
                throw new IllegalArgumentException(
                        "the path '" + path + "' in the field backup is not inside the volume");
            }
        }
        return paths.stream()
                .filter(path -> paths.stream().noneMatch(other -> !other.equals(path) && path.startsWith(other)))
                .map(Path::toString)
                .toList();
    }

    /** Returns the options for restic, where the last matching pattern counts. */
    List<String> resticOptions() {
        Set<String> patterns = new LinkedHashSet<>();
        for (String path : only) {
            Path at = folder;
            for (Path name : Path.of(path)) {
                patterns.add(literal(at) + "/*");
                at = at.resolve(name);
                patterns.add("!" + literal(at));
            }
        }
        exclude.forEach(path -> patterns.add(literal(folder.resolve(path))));
        return patterns.stream().map(pattern -> "--exclude=" + pattern).toList();
    }

    /** Returns the paths of {@link #only} from the patterns that restic keeps in a snapshot. */
    static List<String> onlyOf(List<String> patterns) {
        return patterns.stream()
                .filter(one -> one.startsWith("!") && !patterns.contains(one.substring(1) + "/*"))
                .map(one -> one.substring(patterns.get(0).length())) // the first is the folder and a star
                .map(path -> path.replaceAll("\\\\(.)", "$1"))
                .toList();
    }

    /** Returns the arguments with which {@code find} visits the same files from within the folder. */
    List<String> findArguments() {
        List<String> words = new ArrayList<>(
                only.isEmpty()
                        ? List.of(".")
                        : only.stream().map(path -> "./" + path).toList());
        exclude.forEach(path -> words.addAll(List.of("-path", "./" + literal(Path.of(path)), "-prune", "-o")));
        return words;
    }

    /** Returns the folders that lead to {@link #only}, relative to the volume. */
    List<String> parents() {
        return only.stream()
                .map(Path::of)
                .flatMap(path -> IntStream.range(1, path.getNameCount()).mapToObj(end -> "./" + path.subpath(0, end)))
                .distinct()
                .toList();
    }

    private static String literal(Path path) {
        return path.toString().replaceAll("[\\\\*?\\[\\]]", "\\\\$0");
    }
}
