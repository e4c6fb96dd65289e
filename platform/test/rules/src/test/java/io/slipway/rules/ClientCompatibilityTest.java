package io.slipway.rules;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.PreviousRelease;
import io.slipway.testing.SlowTest;
import japicmp.cmp.JApiCmpArchive;
import japicmp.cmp.JarArchiveComparator;
import japicmp.cmp.JarArchiveComparatorOptions;
import japicmp.config.Options;
import japicmp.filter.JavadocLikeBehaviorFilter;
import japicmp.filter.JavadocLikePackageFilter;
import japicmp.model.AccessModifier;
import japicmp.model.JApiClass;
import japicmp.output.OutputFilter;
import japicmp.output.stdout.StdoutOutputGenerator;
import java.io.File;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Programs that were written for the Java client of the last release still link and compile, as japicmp judges it. */
@Needs(Need.HISTORY)
@SlowTest
class ClientCompatibilityTest {
    private static final Path LIBRARIES = Checkout.path("distribution/target/slipway/lib");

    @TempDir
    Path folder;

    @Test
    void keepsThePublicClassesOfTheLastRelease() throws IOException {
        String commit = PreviousRelease.LAST.commit();
        JarArchiveComparatorOptions options = new JarArchiveComparatorOptions();
        options.getFilters().getIncludes().add(new JavadocLikePackageFilter("io.slipway.client", false));
        options.getClassPathEntries().addAll(find(LIBRARIES, ".*\\.jar"));
        // The changelog names each with the step to take.
        Stream.of(
                        "ReleasePlan$CodedWarning#ofOlderMasters(java.lang.String)",
                        "ReleasePolicy#strict()",
                        "Volumes$Listing#hasNames()",
                        "Releases#checkJobs(java.util.List,io.slipway.client.ReleasePolicy,java.util.function.BooleanSupplier)")
                .forEach(method -> options.getFilters()
                        .getExcludes()
                        .add(new JavadocLikeBehaviorFilter("io.slipway.client." + method)));
        File present = new File(find(LIBRARIES, ".*/slipway-client-[^/]*\\.jar").get(0));

        List<JApiClass> classes = new JarArchiveComparator(options)
                .compare(new JApiCmpArchive(clientOf(commit), commit), new JApiCmpArchive(present, "present"));

        assertThat(classes).filteredOn(type -> type.getOldClass().isPresent()).hasSizeGreaterThan(20);
        List<JApiClass> broken = new ArrayList<>(classes);
        Options visible = Options.newDefault();
        visible.setAccessModifier(AccessModifier.PROTECTED);
        visible.setOutputOnlyModifications(true);
        new OutputFilter(visible).filter(broken);
        broken.removeIf(type -> type.isBinaryCompatible() && type.isSourceCompatible());
        assertThat(broken)
                .withFailMessage(() -> new StdoutOutputGenerator(visible, broken).generate())
                .isEmpty();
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
