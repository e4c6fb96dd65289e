package io.slipway.installerchecks;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/**
 * A possible next release: the messages between masters and agents, and their files on disk, have fields that this
 * release does not know. For this, one class of this checkout is changed, compiled, and replaced in its jar.
 */
final class LaterRelease {
    private static final Path SOURCE =
            Checkout.path("platform/api/mesos-api/src/main/java/io/slipway/mesosapi/json/CommonJson.java");
    private static final String NOW = "return Json.object();";
    private static final String LATER =
            "ObjectNode later = Json.object(); later.putObject(\"of_the_next_release\").put(\"x\", 1); return"
                    + " later;";

    private LaterRelease() {}

    /** The archive, created once for all tests. */
    static Path archive() {
        return Archive.FILE;
    }

    /** Created at the first use. */
    private static final class Archive {
        static final Path FILE = packed(Release.forThisRun("later"));
    }

    private static Path packed(Path folder) {
        Path later = of(Release.unpacked(), folder);
        Path archive = folder.resolve("later.tar.gz");
        Commands.run(
                "tar",
                "-I",
                "gzip -1",
                "-cf",
                archive.toString(),
                "-C",
                folder.toString(),
                later.getFileName().toString());
        return archive;
    }

    private static Path of(Path unpacked, Path folder) {
        try {
            Path later = folder.resolve(unpacked.getFileName());
            Commands.run("cp", "-a", unpacked.toString(), later.toString());
            String source = Files.readString(SOURCE);
            if (!source.contains(NOW)) {
                throw new AssertionError(SOURCE + " makes its objects in another way now");
            }
            Path changed = Files.writeString(folder.resolve("CommonJson.java"), source.replace(NOW, LATER));
            replace(later, compiled(changed, later, folder.resolve("classes")));
            renamed(later.resolve("release"));
            return later;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Path compiled(Path source, Path release, Path classes) throws IOException {
        String jars;
        try (Stream<Path> files = Files.walk(release.resolve("lib"))) {
            jars = files.map(Path::toString)
                    .filter(name -> name.endsWith(".jar"))
                    .collect(Collectors.joining(java.io.File.pathSeparator));
        }
        Files.createDirectories(classes);
        List<String> words = List.of(
                "--release", "25", "-proc:none", "-nowarn", "-cp", jars, "-d", classes.toString(), source.toString());
        int code = ToolProvider.getSystemJavaCompiler().run(null, null, null, words.toArray(String[]::new));
        if (code != 0) {
            throw new AssertionError("the changed class does not compile");
        }
        return classes.resolve("io/slipway/mesosapi/json/CommonJson.class");
    }

    private static void replace(Path release, Path compiled) throws IOException {
        Path jar;
        try (Stream<Path> files = Files.list(release.resolve("lib"))) {
            jar = files.filter(file -> file.getFileName().toString().startsWith("slipway-mesos-api-"))
                    .findFirst()
                    .orElseThrow();
        }
        try (FileSystem inside = FileSystems.newFileSystem(jar)) {
            Files.copy(
                    compiled,
                    inside.getPath("/io/slipway/mesosapi/json/CommonJson.class"),
                    StandardCopyOption.REPLACE_EXISTING);
        }
    }

    /** The launcher distinguishes releases by this line. */
    private static void renamed(Path release) throws IOException {
        String line = Files.readString(release).trim();
        int digest = line.indexOf("sha256:") + "sha256:".length();
        String first = line.charAt(digest) == '0' ? "1" : "0";
        Files.writeString(release, line.substring(0, digest) + first + line.substring(digest + 1) + "\n");
    }
}
