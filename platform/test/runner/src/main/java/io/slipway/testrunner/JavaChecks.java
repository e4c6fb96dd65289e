package io.slipway.testrunner;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import javax.tools.Diagnostic;
import javax.tools.DiagnosticCollector;
import javax.tools.JavaCompiler;
import javax.tools.JavaFileObject;
import javax.tools.StandardJavaFileManager;
import javax.tools.StandardLocation;
import javax.tools.ToolProvider;

/**
 * Compiles files of a built checkout once more, with all warnings, Error Prone and NullAway. It writes to
 * {@code target/checks}, so no earlier build can make it skip a file. {@code .ci/lint-java} starts it with Error Prone
 * on its class path, which is then loaded once and not for each module.
 */
public final class JavaChecks {
    private static final List<String> OPTIONS = List.of(
            "-parameters",
            "-proc:none",
            "-implicit:none",
            "-Xlint:all,-processing,-serial,-classfile,-path",
            "-XDcompilePolicy=simple",
            "--should-stop=ifError=FLOW");

    /** Each JDK adds warnings. CI has 25 and does not see them, so they must not fail the check elsewhere. */
    private static final boolean WARNINGS_FAIL = Runtime.version().feature() == 25;

    private static final String FOR_MAIN = "-Xplugin:ErrorProne -XepOpt:NullAway:OnlyNullMarked=true"
            + " -Xep:NullAway:ERROR -Xep:MissingSummary:OFF -Xep:StatementSwitchToExpressionSwitch:OFF"
            + " -Xep:StringSplitter:OFF -Xep:FutureReturnValueIgnored:OFF -Xep:CanIgnoreReturnValueSuggester:OFF"
            + " -Xep:InlineMeSuggester:OFF -Xep:ArrayRecordComponent:OFF";

    /** Tests hand null to what they provoke on purpose. */
    private static final String FOR_TESTS = "-Xplugin:ErrorProne -XepDisableAllWarnings -Xep:NullAway:OFF";

    private final JavaCompiler compiler = ToolProvider.getSystemJavaCompiler();
    private final List<String> files;
    private int checked;

    private JavaChecks(List<String> files) {
        this.files = files;
    }

    /** @param arguments the root of the checkout; the files, relative to it, come on the standard input */
    public static void main(String[] arguments) throws IOException {
        Path root = Path.of(arguments[0]);
        JavaChecks checks = new JavaChecks(new String(System.in.readAllBytes(), StandardCharsets.UTF_8)
                .lines()
                .toList());
        boolean clean = true;
        for (String name : ChangedTests.modules(root)) {
            BuiltModule module = new BuiltModule(root, name);
            clean &= checks.check(module, "main", FOR_MAIN);
            clean &= checks.check(module, "test", FOR_TESTS);
        }
        new PrintStream(System.out, true, StandardCharsets.UTF_8)
                .println("Checked " + checks.checked + " Java files with Error Prone and NullAway");
        System.exit(clean ? 0 : 1);
    }

    private boolean check(BuiltModule module, String kind, String plugin) throws IOException {
        Set<Path> sources = new TreeSet<>();
        files.stream()
                .filter(file -> file.startsWith(module.name() + "/src/" + kind + "/java/") && file.endsWith(".java"))
                .forEach(file -> sources.add(module.root().resolve(file)));
        if (sources.isEmpty()) {
            return true;
        }
        checked += sources.size();
        // These say whether a package is checked for null.
        sources.addAll(sources.stream()
                .map(source -> source.resolveSibling("package-info.java"))
                .filter(Files::exists)
                .toList());
        try (StandardJavaFileManager manager = compiler.getStandardFileManager(null, null, StandardCharsets.UTF_8)) {
            manager.setLocationFromPaths(
                    StandardLocation.CLASS_PATH,
                    module.classPath().stream().map(Path::of).toList());
            manager.setLocationFromPaths(StandardLocation.SOURCE_PATH, List.of());
            // Error Prone only looks for NullAway if there is such a path.
            manager.setLocationFromPaths(StandardLocation.ANNOTATION_PROCESSOR_PATH, List.of());
            manager.setLocationFromPaths(
                    StandardLocation.CLASS_OUTPUT,
                    List.of(Files.createDirectories(module.root().resolve("target/checks"))));
            List<String> options = new ArrayList<>(OPTIONS);
            options.add("--release=" + (kind.equals("main") && runsInPackages(module) ? 17 : 25));
            options.add(plugin);
            // With -Werror, the first class with a warning would hide the findings in all others.
            DiagnosticCollector<JavaFileObject> found = new DiagnosticCollector<>();
            boolean compiled = compiler.getTask(
                            null, manager, found, options, null, manager.getJavaFileObjectsFromPaths(sources))
                    .call();
            found.getDiagnostics().forEach(System.err::println);
            return compiled
                    && (!WARNINGS_FAIL
                            || found.getDiagnostics().stream().allMatch(one -> one.getKind() == Diagnostic.Kind.NOTE));
        }
    }

    private static boolean runsInPackages(BuiltModule module) throws IOException {
        return Files.readString(module.root().resolve(module.name()).resolve("pom.xml"))
                .contains("${packages.java}");
    }
}
