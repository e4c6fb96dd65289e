package io.slipway.deploy.apply.source;

import io.slipway.definitions.DeployException;
import io.slipway.definitions.Finding;
import io.slipway.runtime.text.Format;
import io.slipway.runtime.text.WrittenId;
import java.io.IOException;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.PathMatcher;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads all files of a folder, and finds all mistakes that need no cluster. Used once. */
public final class FolderReader {
    private static final int DEPTH_MAX = 30;

    private final Path folder;
    private final Map<String, String> values;
    private final List<String> errors = new ArrayList<>();
    private final Set<String> used = new HashSet<>();

    /** Takes the values of the variables. */
    public FolderReader(Path folder, Map<String, String> values) {
        this.folder = folder;
        this.values = values;
    }

    /**
     * Reads it.
     *
     * @param others files that are no part of it, such as those with variables
     * @throws DeployException (invalid) with all mistakes
     */
    public Source read(Collection<Path> others) {
        if (!Files.isDirectory(folder)) {
            throw DeployException.invalid("'" + folder + "' is not a folder; 'slipway deploy -f' takes a single file.");
        }
        List<Path> paths = new ArrayList<>();
        collect(folder, 0, paths);
        List<OneFile> all = paths.parallelStream()
                .map(path -> new OneFile(
                                path,
                                absolute(folder).relativize(absolute(path)).toString(),
                                values)
                        .read())
                .toList();
        List<OneFile> files = withoutIgnored(all, others);
        files.forEach(file -> errors.addAll(file.errors));
        all.forEach(file -> used.addAll(file.used));
        List<OneFile> heads =
                files.stream().filter(file -> file.head.isObject()).toList();
        if (heads.isEmpty() && errors.isEmpty()) {
            errors.add(folder + " has no file with the field 'folder'; add folder.yaml with a line such as"
                    + " 'folder: {name: shop, path: /shop}'");
        } else if (heads.size() > 1) {
            errors.add("only one file can have the field 'folder', but these have: "
                    + heads.stream().map(file -> file.name).collect(Collectors.joining(", ")));
        }
        List<Declared> objects =
                files.stream().flatMap(file -> file.objects.stream()).toList();
        checkUnique(objects);
        if (heads.size() == 1) {
            checkIdentity(heads.get(0), files);
        }
        refuse(errors);
        return new Source(heads.get(0).head, objects, values);
    }

    /** The mistakes that one file has by itself. While a variable has no value, only unknown fields are. */
    public static List<String> mistakes(Path path, Map<String, String> values) {
        OneFile file = new OneFile(path, path.toString(), values).read();
        return file.missing.isEmpty() ? file.errors : file.misspelt;
    }

    /** Whether a file has the variable. Only after {@link #read}. */
    public boolean uses(String variable) {
        return used.contains(variable);
    }

    /** Throws a usage error with these errors, if there are any. */
    public static void refuse(List<String> errors) {
        List<String> distinct = errors.stream().distinct().toList();
        if (!distinct.isEmpty()) {
            throw DeployException.invalid("the folder has " + Format.count(distinct.size(), "error")
                            + ", and nothing was changed:\n  " + String.join("\n  ", distinct))
                    .with(distinct.stream()
                            .map(error -> Finding.parse("", true, error))
                            .toList());
        }
    }

    private static void collect(Path path, int depth, List<Path> found) {
        if (depth > DEPTH_MAX) {
            throw DeployException.invalid(path + " is too deep; does a link lead to its own folder?");
        }
        if (!Files.isDirectory(path)) {
            if (path.toString().matches("(?is).*\\.(ya?ml|json)")) {
                found.add(path.normalize());
            }
            return;
        }
        try (Stream<Path> inside = Files.list(path)) {
            inside.filter(one -> !String.valueOf(one.getFileName()).matches("\\..*|node_modules"))
                    .sorted()
                    .forEach(one -> collect(one, depth + 1, found));
        } catch (IOException e) {
            throw DeployException.invalid("cannot read " + path + ": " + e + ".");
        }
    }

    private List<OneFile> withoutIgnored(List<OneFile> all, Collection<Path> others) {
        List<PathMatcher> ignored = new ArrayList<>();
        for (OneFile file : all) {
            for (String pattern : file.head.get("ignore").texts()) {
                try {
                    String plain = pattern.replaceAll("^\\./|/$", "");
                    ignored.add(FileSystems.getDefault().getPathMatcher("glob:" + plain));
                    ignored.add(FileSystems.getDefault().getPathMatcher("glob:" + plain + "/**"));
                } catch (PatternSyntaxException e) {
                    errors.add(file.path + ": '" + pattern + "' of 'ignore' is no pattern: " + e.getDescription());
                }
            }
        }
        List<OneFile> kept = all.stream()
                .filter(file -> ignored.stream().noneMatch(pattern -> pattern.matches(Path.of(file.name))))
                .toList();
        Set<Path> named = new HashSet<>();
        others.forEach(other -> named.add(absolute(other)));
        kept.forEach(file -> file.named.stream()
                .map(FolderReader::absolute)
                .filter(one -> !absolute(file.path).startsWith(one))
                .forEach(named::add));
        return kept.stream().filter(file -> !isIn(absolute(file.path), named)).toList();
    }

    private static boolean isIn(@Nullable Path path, Set<Path> named) {
        return path != null && (named.contains(path) || isIn(path.getParent(), named));
    }

    private static Path absolute(Path path) {
        return path.toAbsolutePath().normalize();
    }

    private void checkUnique(List<Declared> objects) {
        Map<String, Declared> seen = new HashMap<>();
        for (Declared one : objects) {

            Declared other = seen.putIfAbsent(one.type().runs() ? one.id() : one.key(), one);
            if (other != null) {
                errors.add(one.placed(other.file().name() + " has " + other.key() + " too; keep one"));
            }
        }
    }

    /** Otherwise the objects of one value would be orphans for the next, and be pruned. */
    private void checkIdentity(OneFile head, List<OneFile> files) {
        String path = head.head.get("path").text("/");
        if (WrittenId.emptyPart(path).isPresent()) {
            errors.add(head.path + ": the path '" + path + "' has an empty part; is a variable empty?");
        }
        for (OneFile file : files) {
            file.inIds.stream()
                    .filter(variable -> !head.inHead.contains(variable))
                    .forEach(variable -> errors.add(file.path + ": an id has ${" + variable + "}, so each of its values"
                            + " needs a folder of its own; use it in the name or path of 'folder' too"));
        }
    }
}
