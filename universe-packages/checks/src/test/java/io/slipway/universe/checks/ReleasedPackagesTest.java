package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.artifacts.maven.Coordinate;
import io.slipway.artifacts.maven.LockFile;
import io.slipway.packages.repository.LocalCatalog;
import io.slipway.runtime.files.Sha256;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Installed apps name the versions and locks of released packages, so these never change. */
class ReleasedPackagesTest {
    private static final Path ROOT = Checkout.path("universe-packages");

    private static Map<Path, String> released() throws IOException {
        return Files.readAllLines(Checkout.path("universe-packages/released.sha256")).stream()
                .map(line -> line.split(" +", 2))
                .collect(Collectors.toMap(line -> ROOT.resolve(line[1]), line -> line[0]));
    }

    @Test
    void releasedFoldersAreUnchanged() throws IOException {
        Map<Path, String> released = released();
        assertThat(released.keySet())
                .isNotEmpty()
                .allSatisfy(file -> assertThat(file).exists());
        for (Path folder :
                released.keySet().stream().map(Path::getParent).distinct().toList()) {
            try (Stream<Path> files = Files.walk(folder)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    assertThat(Sha256.of(Files.readAllBytes(file)))
                            .as(
                                    "%s is in a released folder: undo the change, copy the folder to the next number,"
                                            + " and give the copy a new version",
                                    file)
                            .isEqualTo(released.get(file));
                }
            }
        }
    }

    @Test
    void eachReleaseHasItsOwnVersion() throws IOException {
        List<String> versions = new ArrayList<>();
        for (PackageSource source : PackageSource.all()) {
            versions.add(source.name() + " "
                    + source.read("package.json").path("version").asText());
        }
        versions.addAll(Files.readAllLines(ROOT.resolve("packages/superseded.txt")));
        assertThat(versions).doesNotHaveDuplicates();
    }

    /** Clusters of the last release run its newest ones, also after a rollback. The docs offer two for Spark 4.1. */
    @Test
    void theCatalogueHasOneReleasedFolderOfAPackageAndAtMostOneAfterIt() throws IOException {
        Map<Path, String> released = released();
        List<String> kinds = PackageSource.all().stream()
                .filter(source ->
                        !source.folder().endsWith("spark/1") && !source.folder().endsWith("spark-connect/0"))
                .map(source -> source.name()
                        + (released.containsKey(source.folder().resolve("package.json")) ? " released" : " new"))
                .toList();
        assertThat(kinds)
                .as("delete the earlier folder and its lines in released.sha256, and add it to superseded.txt")
                .doesNotHaveDuplicates();
    }

    @Test
    void releasedLocksAreServedAndTheirModulesExist() throws IOException {
        Map<String, byte[]> served =
                LocalCatalog.read(List.of(ROOT.resolve("packages"))).locks();
        String modules = Files.readString(Checkout.path("pom.xml"));
        released().forEach((file, sha256) -> {
            if (file.toString().endsWith(".lock")) {
                assertThat(served).as("%s", file).containsKey(sha256);
                assertThat(LockFile.parse(new String(served.get(sha256), StandardCharsets.UTF_8))
                                .entries())
                        .extracting(LockFile.Entry::coordinate)
                        .filteredOn(Coordinate::own)
                        .allMatch(module -> modules.contains("<artifactId>" + module.artifact() + "<"));
            }
        });
    }
}
