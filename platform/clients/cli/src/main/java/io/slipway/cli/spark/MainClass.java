package io.slipway.cli.spark;

import io.slipway.cli.command.CommandException;
import io.slipway.runtime.words.Suggestions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarEntry;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import org.jspecify.annotations.Nullable;

/** Finds the main class of a program, so that a wrong name is reported before anything is sent. */
final class MainClass {
    private static final String CLASS = ".class";

    private MainClass() {}

    /**
     * The given class, or that of the first jar's manifest.
     *
     * @param jars the jars on this machine; the program is the first
     * @param complete whether these are all jars, so that a class that is in none of them does not exist
     * @throws CommandException if there is no such class
     */
    static String of(@Nullable String given, List<Path> jars, boolean complete) {
        if (jars.isEmpty()) {
            return Optional.ofNullable(given)
                    .orElseThrow(() -> CommandException.usage(
                            "the main class is missing; name it with --class, such as --class com.example.Main."));
        }
        TreeSet<String> classes = new TreeSet<>();
        List<String> declared = new ArrayList<>();
        for (Path jar : jars) {
            read(jar, classes, declared);
        }
        String name = given != null
                ? given
                : declared.stream()
                        .findFirst()
                        .orElseThrow(() -> CommandException.usage("the main class is missing: the manifest of "
                                + jars.get(0) + " names none. Name it with --class, such as --class "
                                + classes.stream().findFirst().orElse("com.example.Main") + "."));
        if (complete && !classes.contains(name)) {
            throw CommandException.usage("there is no class '" + name + "' in " + jars.get(0) + "."
                    + nearest(name, classes)
                            .map(other -> " Did you mean '" + other + "'?")
                            .orElse(" Check --class."));
        }
        return name;
    }

    /** The class with the same simple name, else the one with the most similar name. */
    private static Optional<String> nearest(String name, Set<String> classes) {
        String simple = name.substring(name.lastIndexOf('.') + 1);
        return classes.stream()
                .filter(one -> one.substring(one.lastIndexOf('.') + 1).equals(simple))
                .findFirst()
                .or(() -> Suggestions.nearest(name, classes));
    }

    private static void read(Path jar, Set<String> classes, List<String> declared) {
        try (JarFile file = new JarFile(jar.toFile())) {
            Manifest manifest = file.getManifest();
            String main = manifest == null ? null : manifest.getMainAttributes().getValue("Main-Class");
            if (main != null) {
                declared.add(main.strip());
            }
            file.stream()
                    .map(JarEntry::getName)
                    .filter(name -> name.endsWith(CLASS) && !name.startsWith("META-INF/"))
                    .forEach(name -> classes.add(
                            name.substring(0, name.length() - CLASS.length()).replace('/', '.')));
        } catch (IOException e) {
            throw CommandException.usage("cannot read the jar " + jar + ": " + e.getMessage() + ".");
        }
    }
}
