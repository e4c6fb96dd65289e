package io.slipway.agent.jdk;

import io.slipway.runtime.jdk.JdkCopy;
import io.slipway.runtime.process.Subprocess;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Finds the JDKs of a machine: {@code JAVA_HOME}, the {@code PATH}, the agent's own, and the usual folders. Blocks. */
public final class JdkSearch {
    private static final Logger LOG = LoggerFactory.getLogger(JdkSearch.class);
    private static final Pattern RELEASE = Pattern.compile("(?m)^JAVA_VERSION=\"?([^\"\\s]+)\"?\\s*$");
    private static final Pattern PRINTED_VERSION = Pattern.compile("version \"([^\"]+)\"");
    private static final Pattern PRINTED_HOME = Pattern.compile("(?m)^ *java\\.home = (.+)$");
    private static final Pattern MAJOR = Pattern.compile("(?:1\\.)?(\\d+).*");
    private static final String JAVA = "bin/java";
    private static final long TIMEOUT_SECONDS = 10;

    private final Map<String, String> environment;
    private final List<Path> folders;
    private final @Nullable Path own;

    /**
     * @param environment the agent's variables
     * @param folders folders that contain several installations
     * @param own the JDK that runs the agent; null to ignore it
     */
    public JdkSearch(Map<String, String> environment, List<Path> folders, @Nullable Path own) {
        this.environment = Map.copyOf(environment);
        this.folders = List.copyOf(folders);
        this.own = own;
    }

    /** A search of this machine. */
    public static JdkSearch ofThisMachine() {
        Path home = Path.of(System.getProperty("user.home"));
        List<Path> folders = List.of(
                Path.of("/usr/lib/jvm"),
                Path.of("/usr/lib64/jvm"),
                Path.of("/usr/java"),
                Path.of("/usr/local/java"),
                Path.of("/opt"),
                Path.of("/opt/java"),
                Path.of("/opt/jdk"),
                Path.of("/Library/Java/JavaVirtualMachines"),
                Path.of(System.getenv().getOrDefault("HOMEBREW_PREFIX", "/opt/homebrew"), "opt"),
                Path.of("/usr/local/opt"),
                Path.of("/home/linuxbrew/.linuxbrew/opt"),
                home.resolve("Library/Java/JavaVirtualMachines"),
                home.resolve(".sdkman/candidates/java"),
                home.resolve(".jdks"),
                home.resolve(".local/share/mise/installs/java"));
        return new JdkSearch(System.getenv(), folders, JdkCopy.installed());
    }

    /** All JDKs that were found. */
    public Jdks find() {
        return ofPrograms(programs(Set.of()));
    }

    /** @param earlier homes that earlier searches have found; one that is gone may have got another name */
    Set<Path> programs(Set<Path> earlier) {
        Set<Path> candidates = candidates();
        for (Path home : earlier) {
            candidates.add(home.resolve(JAVA));
            Path parent = home.resolveSibling("");
            if (!Files.exists(home.resolve(JAVA)) && isClosedToOthers(parent)) {
                children(parent).forEach(child -> candidates.add(child.resolve(JAVA)));
            }
        }
        Set<Path> programs = new LinkedHashSet<>();
        for (Path candidate : candidates) {
            try {
                if (Files.isExecutable(candidate)) {
                    programs.add(candidate.toRealPath());
                }
            } catch (IOException e) {
                LOG.debug("{} was just removed", candidate, e);
            }
        }
        return programs;
    }

    /** In a folder such as {@code /tmp}, any user could offer a program to the agent. */
    private static boolean isClosedToOthers(Path folder) {
        try {
            return !Files.getPosixFilePermissions(folder).contains(PosixFilePermission.OTHERS_WRITE);
        } catch (IOException e) {
            return false;
        }
    }

    static Jdks ofPrograms(Set<Path> programs) {
        Map<Path, Jdk> found = new LinkedHashMap<>();
        programs.forEach(java -> describe(java).ifPresent(jdk -> found.putIfAbsent(jdk.home(), jdk)));
        return new Jdks(List.copyOf(found.values()));
    }

    /** The JDK in this folder; empty if there is none. */
    public static Optional<Jdk> at(Path home) {
        return describe(home.resolve(JAVA));
    }

    /** Where a program {@code java} may be. */
    private Set<Path> candidates() {
        Set<Path> candidates = new LinkedHashSet<>();
        String javaHome = environment.getOrDefault("JAVA_HOME", "");
        if (!javaHome.isBlank()) {
            candidates.add(Path.of(javaHome, JAVA));
        }
        for (String folder : environment.getOrDefault("PATH", "").split(":")) {
            candidates.add(Path.of(folder.isEmpty() ? "." : folder, "java"));
        }
        if (own != null) {
            candidates.add(own.resolve(JAVA));
        }
        for (Path folder : folders) {
            if (Files.isDirectory(folder)) {
                children(folder).forEach(child -> {
                    candidates.add(child.resolve(JAVA));
                    candidates.add(child.resolve("Contents/Home").resolve(JAVA));
                });
            }
        }
        return candidates;
    }

    private static List<Path> children(Path folder) {
        List<Path> children = new ArrayList<>();
        try (DirectoryStream<Path> stream = Files.newDirectoryStream(folder, Files::isDirectory)) {
            stream.forEach(children::add);
        } catch (IOException e) {
            LOG.debug("cannot look for JDKs in {}: {}", folder, e.getMessage());
        }
        children.sort(null);
        return children;
    }

    /** Without a file {@code release} the program is asked: it may only forward to a JDK elsewhere. */
    private static Optional<Jdk> describe(Path java) {
        Path home = java.resolve("../..").normalize();
        Optional<String> released = java.endsWith(JAVA) ? fromRelease(home) : Optional.empty();
        if (released.isPresent()) {
            return jdk(home, released.get());
        }
        String printed = printedSettings(java).orElse("");
        Matcher version = PRINTED_VERSION.matcher(printed);
        Matcher ownHome = PRINTED_HOME.matcher(printed);
        if (!version.find()) {
            LOG.warn("{} does not print its version; it is not used", java);
            return Optional.empty();
        }
        return jdk(ownHome.find() ? Path.of(ownHome.group(1)) : home, version.group(1));
    }

    private static Optional<Jdk> jdk(Path home, String version) {
        Matcher major = MAJOR.matcher(version);
        return major.matches()
                ? Optional.of(new Jdk(
                        Integer.parseInt(major.group(1)), version, home, Files.isExecutable(home.resolve("bin/javac"))))
                : Optional.empty();
    }

    private static Optional<String> fromRelease(Path home) {
        Path release = home.resolve("release");
        if (!Files.isReadable(release)) {
            return Optional.empty();
        }
        try {
            Matcher matcher = RELEASE.matcher(Files.readString(release, StandardCharsets.ISO_8859_1));
            return matcher.find() ? Optional.of(matcher.group(1)) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty(); // then the program itself prints its version
        }
    }

    private static Optional<String> printedSettings(Path java) {
        try {
            return Optional.of(Subprocess.of(java.toString(), "-XshowSettings:properties", "-version")
                    .environment(variables -> variables.remove("JAVA_TOOL_OPTIONS"))
                    .environment(variables -> variables.remove("JAVA_HOME")) // a stub there would call itself for ever
                    .mergeErrors()
                    .timeout(Duration.ofSeconds(TIMEOUT_SECONDS))
                    .run()
                    .output());
        } catch (IOException e) {
            return Optional.empty(); // the caller reports it
        }
    }
}
