package io.slipway.installerchecks;

import io.slipway.testing.Checkout;
import io.slipway.testing.Commands;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A release from {@code ./slipway dist}. */
final class Release {
    private static final Path CHECKOUT = Checkout.root();

    private final Path folder;

    private Release(Path folder) {
        this.folder = folder;
    }

    /** The release to install: from {@code -Dslipway.release}, or built once for all tests. */
    static Release toInstall() {
        return ToInstall.RELEASE;
    }

    /** Built at the first use. */
    private static final class ToInstall {
        static final Release RELEASE = make();

        private static Release make() {
            String named = System.getProperty("slipway.release", "");
            return named.isEmpty() ? build(forThisRun("release")) : new Release(Path.of(named));
        }
    }

    /** The same release, unpacked once for all tests. They do not change it. */
    static Path unpacked() {
        return Unpacked.FOLDER;
    }

    /** Unpacked at the first use. */
    private static final class Unpacked {
        static final Path FOLDER = toInstall().unpack(forThisRun("unpacked"));
    }

    /** A folder that is deleted when this process exits. */
    static Path forThisRun(String name) {
        try {
            Path folder = Files.createTempDirectory("slipway-" + name + "-");
            Runtime.getRuntime().addShutdownHook(new Thread(() -> Commands.run("rm", "-rf", folder.toString())));
            return folder;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Release build(Path folder) {
        Commands.attempt(
                        List.of(
                                CHECKOUT.resolve("slipway").toString(),
                                "dist",
                                "--packages",
                                "--output",
                                folder.toString()),
                        "",
                        Map.of("JAVA_HOME", System.getProperty("java.home")))
                .orFail();
        return new Release(folder);
    }

    /** The archive, for machines with a JDK. */
    Path archive() {
        return folder.resolve("slipway-" + version() + ".tar.gz");
    }

    /** The files of the release. */
    Path billOfMaterials() {
        return folder.resolve("slipway-" + version() + ".cdx.json");
    }

    Path sums() {
        return folder.resolve("SHA256SUMS");
    }

    /** Unpacks the archive in {@code into} and returns its top folder. */
    Path unpack(Path into) {
        Commands.run("mkdir", "-p", into.toString());
        Commands.run("tar", "-xzf", archive().toString(), "-C", into.toString());
        return into.resolve("slipway-" + version());
    }

    static String version() {
        return Commands.run(
                        "sed",
                        "-n",
                        "s|^ *<revision>\\(.*\\)</revision>|\\1|p",
                        CHECKOUT.resolve("pom.xml").toString())
                .trim();
    }
}
