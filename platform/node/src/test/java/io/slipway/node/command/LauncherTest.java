package io.slipway.node.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.cli.master.MasterCommands;
import io.slipway.testing.Await;
import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.ShellTools;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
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

    /** A command of a checkout leaves a process behind that makes class data, and writes into the folder. */
    @AfterEach
    void awaitTheBackground() {
        Await.until(
                "the processes of " + folder + " to end",
                () -> ProcessHandle.allProcesses()
                        .flatMap(process -> process.info().commandLine().stream())
                        .noneMatch(line -> line.contains(folder.toString())));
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
        checkout();

        Commands.Outcome first = run("", "up");

        assertThat(first.orFail()).startsWith(jdk + "/bin/java ").contains("memory-access=allow");
        assertThat(first.err()).contains("module 10/51, 1 files downloaded").endsWith("Built.\n");
        assertThat(folder.resolve("source/target/build.log")).content().contains("with " + jdk + ".");
        run("", "class-data").orFail();
        assertThat(run("", "up").orFail()).contains("-XX:SharedArchiveFile=");
        assertThat(run("", "export").orFail()).contains("/cds/server-");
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
        assertThat(built("lib/installer")).doesNotExist();
        assertThat(run("", "install").orFail()).contains("InstallMain");
        assertThat(built("lib/installer/jar")).hasContent("1");
        assertThat(folder.resolve("builds")).hasContent("first\nwhole");
    }

    @Test
    void addsTheRestToABuildFromTheSourcesThatItWasBuiltFrom() throws IOException {
        String jdk = jdk("jdk", "25").toString();
        checkout();
        run(jdk, "class-data").orFail();
        Files.writeString(folder.resolve("source/platform/code"), "2");
        launcher = built("bin/slipway").toRealPath();

        Files.createFile(folder.resolve("offline"));
        Commands.Outcome failed = run(jdk, "build");
        assertThat(failed.exitCode()).isEqualTo(1);
        assertThat(failed.err()).contains("[ERROR] no network");
        Files.delete(folder.resolve("offline"));
        run(jdk, "build").orFail();

        assertThat(built("repository/io/slipway/package-late/jar")).hasContent("1");
        assertThat(built("unbuilt")).doesNotExist();
    }

    @Test
    void buildsAllAtOnceForTheInstallerAndFromThenOn() throws IOException {
        String jdk = jdk("jdk", "25").toString();
        checkout();
        run(jdk, "build").orFail();
        Path code = Files.writeString(folder.resolve("source/platform/code"), "2");
        Files.setLastModifiedTime(folder.resolve("source/distribution/target/builds/.built"), FileTime.fromMillis(0));
        run(jdk, "class-data").orFail();

        assertThat(built("repository/io/slipway/package-late/jar")).hasSameTextualContentAs(code);
        assertThat(folder.resolve("builds")).hasContent("whole\nwhole");
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void buildsTheRestOnceForTwoCommands(boolean flock) throws Exception {
        String jdk = jdk("jdk", "25").toString();
        path = flock ? path : toolsOfMacOs();
        checkout();
        run(jdk, "class-data").orFail();

        Path hold = Files.createFile(folder.resolve("hold"));
        String both = "validate & until grep -q whole '%1$s/builds'; do sleep 0.1; done; "
                + "sh \"$0\" install 2>'%1$s/err'; wait";
        CompletableFuture<Commands.Outcome> ran = CompletableFuture.supplyAsync(() -> run(jdk, both.formatted(folder)));
        Path err = Files.writeString(folder.resolve("err"), "", StandardOpenOption.CREATE);
        Await.until("the second command to wait", () -> Files.readString(err).contains("Waiting for another build"));
        Files.delete(hold);

        assertThat(Await.get(ran).orFail()).contains("node.Main validate", "InstallMain install");
        assertThat(folder.resolve("builds")).hasContent("first\nwhole");
    }

    @Test
    void makesClassDataInTheBackgroundAndOnlyOnce() throws Exception {
        Path jdk = jdk("jdk", "25");
        checkout();
        Path hold = Files.createFile(jdk.resolve("hold"));

        // The pipe ends only when no process has it any more.
        assertThat(run(jdk.toString(), "status 2>&1 3>&1 | cat").orFail()).doesNotContain("AOTCache");
        Await.until("the first trial", () -> Files.exists(jdk.resolve("trials")));
        assertThat(run(jdk.toString(), "install").orFail()).contains("InstallMain");
        CompletableFuture<Commands.Outcome> waiting =
                CompletableFuture.supplyAsync(() -> run(jdk.toString(), "class-data"));
        Files.delete(hold);

        Await.get(waiting).orFail();
        assertThat(jdk.resolve("trials")).hasContent("server\nclient");
        assertThat(run(jdk.toString(), "status").orFail()).contains("AOTCache");
    }

    @Test
    void makesClassDataAfterTheDemo() throws IOException {
        Path jdk = jdk("jdk", "25");
        checkout();

        run(jdk.toString(), "demo --slowly").orFail();

        assertThat(jdk.resolve("during-demo")).isEmptyFile();
        Await.until("class data", () -> Files.exists(jdk.resolve("trials")));
        run(jdk.toString(), "class-data").orFail();
    }

    /** Its build copies the file {@code platform/code}, and notes in {@code builds} that it has run. */
    private void checkout() throws IOException {
        launcher = script("source/slipway", Files.readString(launcher));
        Files.createFile(folder.resolve("source/pom.xml"));
        Files.writeString(
                Files.createDirectory(folder.resolve("source/platform")).resolve("code"), "1");
        script("source/distribution/build", "test='" + folder + "'\n" + """
        cd "${0%/*}/.."
        if [ "$1" = -Dslipway.first ]; then kind=first out=${2#*=}; else kind=whole out=distribution/target/slipway; fi
        echo $kind >>"$test/builds"
        while [ -f "$test/hold" ]; do sleep 0.1; done
        if [ -f "$test/offline" ]; then echo '[ERROR] no network'; exit 1; fi
        mkdir -p "$out/bin" "$out/lib" "$out/repository/io/slipway/package-early"
        cp slipway "$out/bin"
        [ $kind = first ] || for part in lib/installer repository/io/slipway/package-late; do
          mkdir -p "$out/$part" && cp platform/code "$out/$part/jar"
        done
        echo "[INFO] Downloaded from central: a.jar, with $JAVA_HOME."
        echo '[INFO] Building slipway-json 1   [10/51]'
        """);
    }

    private Path built(String name) {
        return folder.resolve("source/distribution/target/builds/current").resolve(name);
    }

    /** A path without flock. */
    private String toolsOfMacOs() throws IOException {
        Path tools = Files.createDirectory(folder.resolve("tools"));
        String names = "sh cat cksum cp date find grep head ln mkdir mv nice ps readlink rm sleep sort tail tee tr";
        String link = "for name in $1; do ln -s \"$(command -v $name)\" \"$0\"; done";
        Commands.run("sh", "-c", link, tools.toString(), names);
        return tools.toString();
    }

    @Test
    void startsNoSecondJvmForAJdkWithAReleaseFile() throws IOException {
        Path jdk = jdk("jdk", "25");
        Files.writeString(jdk.resolve("release"), "JAVA_VERSION=\"25\"\n");

        assertThat(run(jdk.toString(), "up").orFail())
                .startsWith(jdk + "/bin/java ")
                .doesNotContain("launchMechanism");
        assertThat(jdk.resolve("asked")).doesNotExist();
    }

    @Test
    void findsTheJdkOfHomebrewIfTheOneOnThePathIsTooOld() throws IOException {
        Path jdk = jdk("brew/opt/openjdk@25/libexec/openjdk.jdk/Contents/Home", "25.0.4");
        path = jdk("old", "21.0.4") + "/bin:" + path;

        assertThat(run("", "status").orFail()).startsWith(jdk + "/bin/java ");
    }

    @Test
    void runsWithTheJavaOfTheAgentInATaskThatHasAnOlderOne() throws IOException {
        Path own = jdk("of the agent", "25.0.1");
        Path programs = Files.createDirectory(folder.resolve("programs"));
        Files.createSymbolicLink(programs.resolve(".java"), own);
        launcher = Files.createSymbolicLink(programs.resolve("slipway"), launcher);

        assertThat(run(jdk("of the task", "17").toString(), "status").orFail()).startsWith(own + "/bin/java ");
    }

    @Test
    void startsEveryCommandOfTheClientWithTheShortClassPath() throws IOException {
        String jdk = jdk("jdk", "25").toString();

        assertThat(CommandPageTest.nouns().stream()
                        .map(CommandLine::getCommandName)
                        .filter(name -> !run(jdk, name).orFail().contains("/lib/client/* ")))
                .as("add a new command to the launcher's list for kind=client, or to LARGER")
                .containsExactlyInAnyOrderElementsOf(LARGER);
        assertThat(MasterCommands.NAMES)
                .allMatch(verb -> run(jdk, "master " + verb).orFail().contains("/lib/client/* "));
    }

    @Test
    void aQuestionThatBeginsWithACommandIsLookedUpInTheManual() throws IOException {
        assertThat(run(jdk("jdk", "25").toString(), "help 'app does not start'").orFail())
                .contains("help app does not start")
                .doesNotContain("/lib/client/* ");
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
            --slowly) sh "$home/../source/slipway" up; sleep 0.5; cat "$home/trials" >"$home/during-demo" ;;
            -XX:ArchiveClassesAtExit=* | -XX:AOTCacheOutput=*)
              eval "echo \\${$#}" >>"$home/trials"
              while [ -f "$home/hold" ]; do sleep 0.1; done
              echo classes >"${word#*=}" ;;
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
