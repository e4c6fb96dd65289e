package io.slipway.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** The files of the checkout. Folders of builds are not entered: other tests create and delete files in them. */
public final class SourceTree {
    private static final Set<String> GENERATED = Set.of("target", ".git", "node_modules", ".vagrant");

    private SourceTree() {}

    /** Returns the files whose names end with this. */
    public static List<Path> files(String suffix) throws IOException {
        return below(Checkout.root(), suffix);
    }

    private static List<Path> below(Path folder, String suffix) throws IOException {
        List<Path> found = new ArrayList<>();
        try (Stream<Path> entries = Files.list(folder)) {
            for (Path entry : entries.sorted().toList()) {
                String name = entry.getFileName().toString();
                if (Files.isDirectory(entry) && !GENERATED.contains(name)) {
                    found.addAll(below(entry, suffix));
                } else if (name.endsWith(suffix)) {
                    found.add(entry);
                }
            }
        }
        return found;
    }
}
