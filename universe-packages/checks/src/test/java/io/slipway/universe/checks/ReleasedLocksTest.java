package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.artifacts.ProgramLibraries;
import io.slipway.artifacts.maven.LockFile;
import io.slipway.runtime.files.Sha256;
import io.slipway.testing.Checkout;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Apps with a released lock run today's programs, also in clusters that can download nothing. */
class ReleasedLocksTest {
    @Test
    void theDistributionHasTheLibrariesThatProgramsHaveGained() throws IOException {
        Path repository = Checkout.path("distribution/target/slipway/repository");
        assertThat(repository.resolveSibling("universe")).isDirectory();
        List<String> lacking = new ArrayList<>();
        for (String line : Files.readAllLines(Checkout.path("universe-packages/released.sha256"))) {
            if (!line.endsWith(".lock")) {
                continue;
            }
            String name = line.split("packages/", 2)[1];
            LockFile lock = LockFile.parse(Files.readString(Checkout.path("universe-packages/packages/" + name)));
            for (LockFile.Entry gained : ProgramLibraries.missingIn(lock, repository)) {
                if (!has(repository, gained)) {
                    lacking.add(name + " " + gained.coordinate());
                }
            }
        }
        assertThat(lacking)
                .as("add them to lib-programs in distribution/pom.xml")
                .isEmpty();
    }

    private static boolean has(Path repository, LockFile.Entry library) throws IOException {
        if (library.coordinate().own()) {
            return Files.isDirectory(
                    repository.resolve("io/slipway/" + library.coordinate().artifact()));
        }
        Optional<Path> file = ProgramLibraries.shipped(library, repository);
        return file.isPresent() && Sha256.of(file.get()).equals(library.sha256());
    }
}
