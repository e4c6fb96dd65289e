package io.slipway.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.cli.master.MasterCommands;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.ShellTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** The script {@code slipway}, with JDKs that print how they were called. */
class LauncherTest {
    /** The commands that need more than the client's jars. */
    private static final Set<String> LARGER = Set.of(
            "up",
            "master",
            "agent",
            "config",
            "restore",
            "install",
            "bundle",
            "diagnose",
            "apply",
            "export",
            "validate",
            "completion");

    @TempDir
    Path folder;

    private Path launcher;
    private String path = ShellTools.own();

    @BeforeEach
    void install() throws IOException {
        folder = folder.toRealPath();
        launcher = script("dist/bin/slipway", Files.readString(Checkout.path("slipway")));
    }

    @Test
    void buildsOnceWithTheJdkBehindAStubWithTheToolsOfThisMachine() throws IOException {
        buildAndRun(ShellTools.own());
    }

    @Test
    @Needs(Need.BUSYBOX)
    void buildsOnceWithTheJdkBehindAStubWithBusyBox() throws IOException {
        buildAndRun(ShellTools.busybox(folder));
    }

    @Test
    @Needs(Need.UUTILS)
    void buildsOnceWithTheJdkBehindAStubWithUutils() throws IOException {
        buildAndRun(ShellTools.uutils());
    }

    private void buildAndRun(String tools) throws IOException {
        Path jdk = jdk("my jdk", "25.0.1");
        path = script("usr/bin/java", "exec '" + jdk + "/bin/java' \"$@\"").getParent() + ":" + tools;
        launcher = script("source/slipway", Files.readString(launcher));
        Files.createFile(folder.resolve("source/pom.xml"));
        script("source/distribution/build", """
        mkdir -p "${0%/*}/target/slipway"
        echo "[INFO] Downloaded from central: a.jar, with $JAVA_HOME."
        echo '[INFO] Building slipway-json 1   [10/51]'
        """);

        Commands.Outcome first = run("", "up");

        assertThat(first.orFail())
                .startsWith(jdk + "/bin/java ")
                .contains("memory-access=allow", "-XX:SharedArchiveFile=");
        assertThat(first.err()).contains("module 10/51, 1 files downloaded").endsWith("archives\nBuilt.\n");
        assertThat(folder.resolve("source/target/build.log")).content().contains("with " + jdk + ".");
        Commands.Outcome second = run(folder.resolve("usr").toString(), "status");
        assertThat(second.err()).isEmpty();
        assertThat(second.orFail())
                .startsWith(jdk + "/bin/java ")
                .contains("-XX:AOTCache=", "/cds/client-", "-Dslipway.terminals= ");
        Map<String, String> sharing = Map.of("PATH", path, "JAVA_HOME", "", "SLIPWAY_JAVA_OPTS", "-Xshare:off");
        assertThat(Commands.attempt(List.of("sh", launcher.toString(), "status"), "", sharing)
                        .orFail())
                .as("the JVM refuses to start with both")
                .doesNotContain("-XX:AOTCache");
    }

    @Test
    void startsNoSecondJvmForAJdkWithAReleaseFile() throws IOException {
        Path jdk = jdk("jdk", "21");
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"21\"\n");

        assertThat(run(jdk.toString(), "up").orFail())
                .startsWith(jdk + "/bin/java ")
                .doesNotContain("launchMechanism");
        assertThat(jdk.resolve("asked")).doesNotExist();
    }

    @Test
    void findsTheJdkOfHomebrewIfTheOneOnThePathIsTooOld() throws IOException {
        Path jdk = jdk("brew/opt/openjdk@21/libexec/openjdk.jdk/Contents/Home", "21.0.4");
        path = jdk("old", "1.8.0_402") + "/bin:" + path;

        assertThat(run("", "status").orFail()).startsWith(jdk + "/bin/java ");
    }

    @Test
    void startsEveryCommandOfTheClientWithTheShortClassPath() throws IOException {
        String jdk = jdk("jdk", "17").toString();

        assertThat(CommandPageTest.nouns().stream()
                        .map(CommandLine::getCommandName)
                        .filter(name -> !run(jdk, name).orFail().contains("/lib/client/* ")))
                .as("add a new command to the launcher's list for kind=client, or to LARGER")
                .containsExactlyInAnyOrderElementsOf(LARGER);
        assertThat(MasterCommands.NAMES)
                .allMatch(verb -> run(jdk, "master " + verb).orFail().contains("/lib/client/* "));
    }

    private Commands.Outcome run(String javaHome, String command) {
        return Commands.attempt(
                List.of("sh", "-c", "sh \"$0\" " + command, launcher.toString()),
                "",
                Map.of("PATH", path, "JAVA_HOME", javaHome, "HOMEBREW_PREFIX", folder + "/brew"));
    }

    private Path jdk(String name, String version) throws IOException {
        script(name + "/bin/javac", "");
        script(name + "/bin/java", "version=" + version + "\n" + """
        home=${0%/bin/java}
        for word; do
          case $word in
            -version) : >"$home/asked"; echo "    java.home = $home"; echo "    java.version = $version"; exit ;;
            -XX:ArchiveClassesAtExit=* | -XX:AOTCacheOutput=*) echo classes >"${word#*=}" ;;
          esac >&2
        done
        echo "$0 $*"
        """);
        return folder.resolve(name);
    }

    private Path script(String name, String text) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.getParent());
        Files.writeString(file, "#!/bin/sh\n" + text);
        return Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rwxr-xr-x"));
    }
}
