package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.testing.Checkout;
import io.slipway.testing.LongTest;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.Part;
import io.slipway.testing.PreviousRelease;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The commands of the guides that need only {@code slipway up}, in their order and unchanged except for the address.
 */
@SystemTest(part = Part.SERVICES, defaultPorts = true)
@Needs({Need.CURL, Need.LOOPBACK_ADDRESSES})
class GuidesSystemTest {
    private static final List<String> APPS = List.of(
            "docs/concepts.md",
            "docs/ui.md",
            "docs/from-dcos.md",
            "docs/apps/definitions.md",
            "docs/apps/health-checks.md",
            "docs/apps/containers.md",
            "docs/apps/compose.md",
            "docs/apps/secrets.md",
            "docs/apps/volumes.md",
            "docs/network/inside.md",
            "docs/network/service-names.md");
    private static final List<String> OPERATION = List.of(
            "docs/apps/jobs.md",
            "docs/apps/logs.md",
            "docs/apps/packages.md",
            "docs/apps/scaling.md",
            "docs/ci/strategies.md",
            "docs/cluster/quota.md",
            "docs/cluster/backups.md",
            "docs/cluster/monitoring.md",
            "docs/cluster/troubleshooting.md");

    /** The guides that are also followed as the last release has them. */
    static final List<String> REPLAYED =
            Stream.concat(APPS.stream(), OPERATION.stream()).toList();

    @TempDir
    Path folder;

    @Test
    void apps() throws IOException {
        follow(Stream.concat(APPS.stream(), Stream.of("docs/apps/templates.md")).toList());
    }

    @Test
    @LongTest(guards = "cli")
    @Needs(Need.RESTIC)
    void operation() throws IOException {
        follow(OPERATION);
    }

    @Test
    @LongTest(guards = {"cli", "deploy", "definitions"})
    @Needs({Need.RESTIC, Need.HISTORY})
    void thoseOfTheLastRelease() throws IOException {
        follow(REPLAYED, PreviousRelease.LAST::read, Slipway::up); // their curl commands have no token
    }

    @ParameterizedTest
    @ValueSource(strings = {"docs/data/data-services.md", "docs/data/kafka.md", "docs/data/cassandra.md"})
    @LongTest(guards = {"kafka", "cassandra"})
    void dataServices(String page) throws IOException {
        follow(List.of(page));
    }

    @Test
    @LongTest(guards = "postgresql")
    @Needs(Need.POSTGRESQL)
    void postgresql() throws IOException {
        follow(List.of("docs/data/postgresql.md"));
    }

    @Test
    @LongTest(guards = "timeseries")
    void timeSeries() throws IOException {
        follow(List.of(
                "docs/data/timeseries.md", "docs/data/timeseries-query.md", "docs/data/timeseries-operation.md"));
    }

    private interface Pages {
        String read(String path) throws IOException;
    }

    private void follow(List<String> pages) throws IOException {
        follow(pages, page -> Files.readString(Checkout.path(page)), Slipway::asOwner);
    }

    private void follow(List<String> pages, Pages source, BiFunction<Path, String[], Slipway> up) throws IOException {
        assertThat(folder.toFile().setExecutable(true, false))
                .as("PostgreSQL's user can reach its sandbox")
                .isTrue();
        try (Slipway cluster = up.apply(
                folder.resolve("home"), new String[] {"--agents", "3", "--resources", "cpus:4;mem:8192;disk:20000"})) {
            cluster.awaitAgents();
            for (String page : pages) {
                TypedCommands shell = cluster.shell(Files.createTempDirectory(folder, "page"));
                List<String> blocks = TypedCommands.of(source.read(page));
                assertThat(blocks).as(page).isNotEmpty();
                blocks.forEach(block -> shell.run(
                        block.replace("http://127.0.0.1:7070", cluster.url()).replace("curl ", "curl -sSf ")));
            }
            assertThat(cluster.json("/v2/apps").path("apps"))
                    .as("the guides remove what they start")
                    .isEmpty();
        }
    }
}
