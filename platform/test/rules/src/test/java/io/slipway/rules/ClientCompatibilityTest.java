package io.slipway.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.GeneratedFile;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.PreviousRelease;
import io.slipway.testing.SlowTest;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.filter.JavadocLikePackageFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiBehavior;
import japicmp.model.JApiClass;
import japicmp.model.JApiCompatibility;
import japicmp.model.JApiConstructor;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs for the Java client of the last release still link and compile, apart from the listed breaks. */
@Needs(Need.HISTORY)
@SlowTest
class ClientCompatibilityTest {
    private static final Path LIBRARIES = Checkout.path("distribution/target/slipway/lib");

    private static final String BREAKS = "platform/api/client/breaks.txt";
    private static final String HEADING =
            "# Removed or changed since the last release. The changelog must give the step to take for each.\n";

    @TempDir
    Path folder;

    @Test
    void keepsThePublicClassesOfTheLastRelease() throws IOException {
        String commit = PreviousRelease.LAST.commit();
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.getFilters().getIncludes().add(new JavadocLikePackageFilter("io.slipway.client", false));
        options.setAccessModifier(AccessModifier.PROTECTED);
        options.getClassPathEntries().addAll(find(LIBRARIES, ".*\\.jar"));

        File present = new File(find(LIBRARIES, ".*/slipway-client-[^/]*\\.jar").get(0));

        List<JApiClass> classes = new JarArchiveComparator(options)
                .compare(new JApiCmpArchive(clientOf(commit), commit), new JApiCmpArchive(present, "present"));

        assertThat(classes).filteredOn(type -> type.getOldClass().isPresent()).hasSizeGreaterThan(20);
        Set<String> broken = new TreeSet<>();
        for (JApiClass type : classes) {
            String name = type.getFullyQualifiedName()
                    .replace("io.slipway.client.", "")
                    .replace('$', '.');
            Stream.<JApiBehavior>concat(type.getConstructors().stream(), type.getMethods().stream())
                    .filter(ClientCompatibilityTest::breaks)
                    .forEach(member -> broken.add(name
                            + (member instanceof JApiConstructor ? "" : "#" + member.getName())
                            + member.getParameters().stream()
                                    .map(one -> one.getType().replaceFirst(".*[.$]", ""))
                                    .collect(Collectors.joining(", ", "(", ")"))));
            type.getFields().stream()
                    .filter(ClientCompatibilityTest::breaks)
                    .forEach(field -> broken.add(name + "#" + field.getName()));
            if (type.getCompatibilityChanges().stream()
                    .anyMatch(change -> !change.isBinaryCompatible() || !change.isSourceCompatible())) {
                broken.add(name);
            }
        }
        GeneratedFile.check(BREAKS, HEADING + String.join("\n", broken) + "\n");
    }

    private static boolean breaks(JApiCompatibility member) {
        return !member.isBinaryCompatible() || !member.isSourceCompatible();
    }

    /** Compiles the client of a commit, with the classes of that commit that it uses. */
    private File clientOf(String commit) throws IOException {
        String unpack = "git -C \"$0\" archive \"$1\" 'platform/*/src/main/java/*' | tar -xf - -C \"$2\"";
        Commands.run("sh", "-c", unpack, Checkout.root().toString(), commit, folder.toString());
        String classes = folder.resolve("classes").toString();
        List<String> javac =
                new ArrayList<>(List.of("--release", "25", "-proc:none", "-encoding", "UTF-8", "-d", classes));
        javac.addAll(List.of("-sourcepath", String.join(File.pathSeparator, find(folder, ".*/src/main/java"))));
        javac.addAll(List.of("-cp", String.join(File.pathSeparator, find(LIBRARIES, ".*/(?!slipway-)[^/]*\\.jar"))));
        javac.addAll(find(folder, ".*/io/slipway/client/.*\\.java"));
        run("javac", javac);
        File jar = folder.resolve("client.jar").toFile();
        run("jar", List.of("cf", jar.toString(), "-C", classes, "."));
        return jar;
    }

    private static void run(String tool, List<String> arguments) {
        StringWriter said = new StringWriter();
        PrintWriter out = new PrintWriter(said);
        int exitCode = ToolProvider.findFirst(tool).orElseThrow().run(out, out, arguments.toArray(String[]::new));
        assertThat(exitCode).as("%s", said).isZero();
    }

    private static List<String> find(Path below, String pattern) throws IOException {
        try (Stream<Path> files = Files.walk(below)) {
            return files.map(Path::toString)
                    .filter(file -> file.matches(pattern))
                    .toList();
        }
    }
}
