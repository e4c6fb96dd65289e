package io.slipway.universe.checks;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.artifacts.Fetcher;
import io.slipway.artifacts.FetcherConfig;
import io.slipway.artifacts.archive.ArchiveLimits;
import io.slipway.artifacts.cache.CacheLimits;
import io.slipway.artifacts.maven.LockFile;
import io.slipway.artifacts.maven.MavenConfig;
import io.slipway.artifacts.transfer.Cancellation;
import io.slipway.artifacts.web.DownloadLimits;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Checkout;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** These packages need no network. Add a library that is missing here to lib-programs in distribution/pom.xml. */
@SlowTest
class OfflinePackagesTest {
    @ParameterizedTest
    @ValueSource(strings = {"edge", "postgresql", "registry"})
    void theReleaseHasAllTheirLibraries(String name, @TempDir Path folder) throws IOException {
        Path newest = PackageSource.named(name).folder();
        LockFile lock = LockFile.parse(Files.readString(newest.resolve("node.lock")));
        Path emptyMirror = Files.writeString(
                folder.resolve("settings.xml"),
                "<settings><mirrors><mirror><id>empty</id><mirrorOf>*</mirrorOf><url>" + folder.toUri()
                        + "</url></mirror></mirrors></settings>");
        Duration limit = Duration.ofSeconds(5);
        MavenConfig maven = new MavenConfig(
                folder.resolve("maven"),
                Checkout.path("distribution/target/slipway/repository"),
                emptyMirror,
                null,
                null,
                limit,
                limit);
        FetcherConfig config = new FetcherConfig(
                folder.resolve("cache"), maven, DownloadLimits.DEFAULT, ArchiveLimits.DEFAULT, CacheLimits.DEFAULT, 2);

        try (Fetcher fetcher = Fetcher.open(config, Clock.system(), Ids.secure())) {
            assertThat(fetcher.store(lock, progress -> {}, new Cancellation())).isNotEmpty();
        }
        assertThat(Files.readString(newest.resolve("resource.json")))
                .containsOnlyOnce("mvn:")
                .doesNotContain("://");
    }
}
