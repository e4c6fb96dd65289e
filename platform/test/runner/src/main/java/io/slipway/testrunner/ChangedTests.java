package io.slipway.testrunner;

import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Selects the tests that a change can have broken: {@code ./slipway test --changed} runs this file with the JDK's
 * source launcher, so it uses nothing but the JDK.
 *
 * <p>A change below {@code src/main}, or of a build file, concerns its module and all modules that depend on it. A
 * change below {@code src/test} concerns its module only. The parts that run whole programs are selected by folder, see
 * {@link #PROGRAMS}. What no rule knows selects everything.
 */
public final class ChangedTests {
    private static final List<String> ALL_PARTS = List.of("system", "services", "jenkins", "installer");

    /** Who needs the tests of whole programs: the longest matching folder counts. */
    private static final Map<String, List<String>> PROGRAMS = programs();

    /** Holds the rules about the whole source tree. */
    private static final String RULES = "platform/test/rules";

    private static final Pattern MODULE = Pattern.compile("<module>([^<]+)</module>");
    /** A string that may be a path from the root: it has a slash or a dot. */
    private static final Pattern PATH = Pattern.compile("\"([\\w-]+[/.][\\w./-]+)\"");

    private static final Pattern ARTIFACT = Pattern.compile("<artifactId>([^<]+)</artifactId>");

    private final Path root;
    private final Map<String, String> poms = new LinkedHashMap<>();
    private final Set<String> modules = new TreeSet<>();
    private final Set<String> parts = new TreeSet<>();

    private ChangedTests(Path root) {
        this.root = root;
        modules(root)
                .forEach(module -> poms.put(module, read(root.resolve(module).resolve("pom.xml"))));
    }

    /** Returns the folders of all modules, relative to the root. */
    static List<String> modules(Path root) {
        return MODULE.matcher(read(root.resolve("pom.xml")))
                .results()
                .map(module -> module.group(1))
                .toList();
    }

    /**
     * What to run.
     *
     * @param modules folders of the modules whose own tests run
     * @param tests further test classes: those that name a changed file, such as a page that they follow
     * @param parts the parts of {@code ./slipway test} that run whole programs
     */
    public record Concerned(Set<String> modules, List<String> tests, Set<String> parts) {}

    private static Map<String, List<String>> programs() {
        Map<String, List<String>> folders = new LinkedHashMap<>();
        folders.put("platform/", ALL_PARTS);
        folders.put("platform/test/simulation/", List.of());
        folders.put("platform/test/benchmarks/", List.of());
        folders.put("platform/test/system-tests/", List.of("system", "services", "jenkins"));
        folders.put("universe-packages/", List.of("system", "services", "jenkins"));
        folders.put("universe-packages/jenkins/agents/", List.of("jenkins"));
        folders.put("universe-packages/jenkins/controller/", List.of("jenkins"));
        folders.put("universe-packages/kafka-connect/", List.of("services"));
        folders.put("universe-packages/kafka/", List.of("services"));
        folders.put("universe-packages/cassandra/", List.of("services"));
        folders.put("universe-packages/checks/", List.of("services"));
        folders.put("universe-packages/postgresql/", List.of("services"));
        folders.put("pipelines/", List.of("services"));
        folders.put("pipelines/delivery/", List.of("jenkins"));
        folders.put("installer/", List.of("installer"));
        folders.put("examples/", List.of());
        folders.put("vagrant/", List.of());
        folders.put("benchmarks/", List.of());
        folders.put("examples/", List.of("system"));
        folders.put("manual/", List.of("system"));
        folders.put("docs/", List.of());
        List.of("README.md", "CHANGELOG.md", "CONTRIBUTING.md", "SECURITY.md")
                .forEach(page -> folders.put(page, List.of()));
        return folders;
    }

    /** @param arguments the root of the checkout; the changed files, relative to it, come on the standard input */
    public static void main(String[] arguments) throws IOException {
        String changed = new String(System.in.readAllBytes(), StandardCharsets.UTF_8);
        Concerned selection = select(Path.of(arguments[0]), changed.lines().toList());
        PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
        out.println(Stream.of(selection.modules(), selection.tests(), selection.parts())
                .flatMap(Collection::stream)
                .collect(Collectors.joining(",")));
    }

    /**
     * Selects tests.
     *
     * @param root of the checkout
     * @param files that changed, relative to the root, with slashes
     */
    public static Concerned select(Path root, Collection<String> files) {
        ChangedTests tests = new ChangedTests(root);
        files.stream().filter(file -> !file.isBlank()).forEach(tests::add);
        if (!files.isEmpty()) {
            tests.modules.add(RULES);
        }
        List<String> classes = new ArrayList<>();
        tests.poms.keySet().forEach(module -> classes.addAll(tests.classesThatName(files, module)));
        return new Concerned(tests.modules, classes, tests.parts);
    }

    private void add(String file) {
        String module = poms.keySet().stream()
                .filter(folder -> file.startsWith(folder + "/"))
                .max((one, other) -> Integer.compare(one.length(), other.length()))
                .orElse("");
        boolean test = file.contains("/src/test/");
        if (!module.isEmpty()) {
            modules.addAll(test ? Set.of(module) : dependents(module));
        }
        if (!test || runsPrograms(module, file)) {
            String folder = PROGRAMS.keySet().stream()
                    .filter(file::startsWith)
                    .max((one, other) -> Integer.compare(one.length(), other.length()))
                    .orElse("");
            parts.addAll(PROGRAMS.getOrDefault(folder, ALL_PARTS));
            if (folder.isEmpty()) {
                modules.addAll(poms.keySet());
            }
        }
    }

    /** A module and all that depend on it, directly or not. */
    private Set<String> dependents(String module) {
        Set<String> found = new TreeSet<>(Set.of(module));
        Deque<String> open = new ArrayDeque<>(found);
        while (!open.isEmpty()) {
            String artifact = artifact(open.remove());
            poms.forEach((folder, pom) -> {
                String dependencies = pom.substring(Math.max(0, pom.indexOf("<dependencies>")));
                if (dependencies.contains("<artifactId>" + artifact + "</artifactId>") && found.add(folder)) {
                    open.add(folder);
                }
            });
        }
        return found;
    }

    private String artifact(String module) {
        String pom = poms.getOrDefault(module, "");
        Matcher name = ARTIFACT.matcher(pom.substring(Math.max(0, pom.indexOf("</parent>"))));
        return name.find() ? name.group(1) : module;
    }

    private List<String> classesThatName(Collection<String> changed, String module) {
        Path folder = root.resolve(module).resolve("src/test/java");
        if (!Files.isDirectory(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.walk(folder)) {
            return files.map(file -> folder.relativize(file).toString())
                    .filter(file -> file.endsWith("Test.java") && namesAny(read(folder.resolve(file)), changed))
                    .map(file -> file.replace(".java", "").replace('/', '.'))
                    .sorted()
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean namesAny(String source, Collection<String> changed) {
        return PATH.matcher(source)
                .results()
                .map(path -> path.group(1) + "/")
                .anyMatch(path -> changed.stream().anyMatch(file -> (file + "/").startsWith(path)));
    }

    private static boolean runsPrograms(String module, String file) {
        return module.equals("platform/test/system-tests")
                || module.equals("installer/checks")
                || file.endsWith("SystemTest.java")
                || file.contains("/system/");
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
