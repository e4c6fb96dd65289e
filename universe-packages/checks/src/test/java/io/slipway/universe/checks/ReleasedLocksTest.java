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
    /** Only backups to S3 load these, and the definition of that lock has no such plan. */
    private static final String OPTIONAL =
            "earlier-locks/cassandra-node.lock (software.amazon|org.reactivestreams|org.slf4j).*";

    @Test
    void theDistributionHasTheLibrariesThatProgramsHaveGained() throws IOException {
        Path repository = Checkout.path("distribution/target/slipway/repository");
        List<String> found = new ArrayList<>();
        List<String> lacking = new ArrayList<>();
        for (String line : Files.readAllLines(Checkout.path("universe-packages/released.sha256"))) {
            if (!line.endsWith(".lock")) {
                continue;
            }
            String name = line.split("packages/", 2)[1];
            LockFile lock = LockFile.parse(Files.readString(Checkout.path("universe-packages/packages/" + name)));
            for (LockFile.Entry gained : ProgramLibraries.missingIn(lock, repository)) {
                (has(repository, gained) ? found : lacking).add(name + " " + gained.coordinate());
            }
        }
        assertThat(lacking)
                .as("add them to lib-programs in distribution/pom.xml")
                .filteredOn(library -> !library.matches(OPTIONAL))
                .isEmpty();
        assertThat(found).anyMatch(library -> library.contains("timeseries-pipeline.lock com.google.protobuf"));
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
