package io.slipway.installer.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.host.Host;
import io.slipway.installer.host.Hosts;
import io.slipway.installer.host.LocalHost;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.installer.inventory.Role;
import io.slipway.installer.plan.Node;
import io.slipway.installer.release.ReleaseArchive;
import io.slipway.installer.report.ProgressListener;
import io.slipway.installer.steps.HostSteps;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Need;
import io.slipway.testing.Needs;
import io.slipway.testing.SlowTest;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Four hosts that are folders on this machine, with real programs, and a clock that simulates a slow connection. */
@Needs(Need.LOOPBACK_ADDRESSES)
@SlowTest
class ArchiveDeliveryTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(1);
    private static final int SIZE = 3 << 20;

    @TempDir
    private Path folder;

    private final List<HostSpec> specs = List.of("127.0.0.1", "127.0.0.2", "127.0.0.3", "127.0.0.4").stream()
            .map(address -> HostSpec.of(address, Role.AGENT))
            .toList();
    private final List<String> told = new CopyOnWriteArrayList<>();
    private final AtomicLong nanos = new AtomicLong();
    private Duration perMegabyte = Duration.ZERO;
    private ReleaseArchive archive;
    private Fleet fleet;

    @BeforeEach
    void prepare() throws IOException {
        Path distribution = folder.resolve("dist");
        Files.createDirectories(distribution.resolve("bin"));
        byte[] content = new byte[SIZE];
        new Random(7).nextBytes(content);
        Files.write(distribution.resolve("bin/slipway"), content);
        archive = ReleaseArchive.pack(distribution, folder.resolve("archives"));
        fleet = new Fleet(
                new Hosts() {
                    @Override
                    public Host open(HostSpec spec) {
                        return new LocalHost(spec.address(), List.of(), Map.of());
                    }

                    @Override
                    public void close() {}
                },
                specs.size());
    }

    @AfterEach
    void close() {
        fleet.close();
    }

    private final class SlowClock implements Clock {
        @Override
        public Instant now() {
            return Instant.EPOCH;
        }

        @Override
        public long nanoTime() {
            return nanos.get();
        }
    }

    private ArchiveDelivery delivery() {
        return new ArchiveDelivery(new ArchiveDelivery.Plan(
                archive, specs.size(), "trial", 0, new SlowClock(), Ids.secure(), told::add, new ProgressListener() {
                    @Override
                    public void sent(String host, long bytes, long all) {
                        nanos.addAndGet(perMegabyte.toNanos());
                    }
                }));
    }

    private void bringToAll() {
        ArchiveDelivery delivery = delivery();
        fleet.onAll(specs, (spec, host) -> {
                    Path root = folder.resolve(spec.address());
                    Node node = new Node(spec, spec.address(), System.getProperty("java.home"));
                    delivery.deliver(node, host, new HostSteps(host, root.toString(), TIMEOUT));
                    return true;
                })
                .values()
                .forEach(outcome -> assertThat(outcome.orThrow()).isTrue());
        delivery.end(fleet);
        for (HostSpec spec : specs) {
            assertThat(folder.resolve(spec.address())
                            .resolve("opt/slipway/releases/." + archive.id().archive() + ".tar.gz"))
                    .hasSameBinaryContentAs(archive.file());
        }
    }

    @Test
    void sendsTheArchiveDirectlyWhenThatIsFast() {
        bringToAll();

        assertThat(told).hasSize(specs.size()).noneMatch(line -> line.contains(" from "));
    }

    @Test
    void copiesTheArchiveBetweenHostsOnASlowConnection() {
        perMegabyte = Duration.ofSeconds(30);

        bringToAll();

        assertThat(told).hasSize(specs.size());
        assertThat(told.stream().filter(line -> line.contains(" from 127.0.0.")))
                .hasSize(specs.size() - 1);
    }

    @Test
    void nextHostServesTheArchiveIfTheFirstFails() throws IOException {
        perMegabyte = Duration.ofSeconds(30);
        Files.createFile(folder.resolve(specs.get(0).address())); // so that the folder cannot be created

        ArchiveDelivery delivery = delivery();
        long brought = fleet
                .onAll(specs, (spec, host) -> {
                    Path root = folder.resolve(spec.address());
                    Node node = new Node(spec, spec.address(), System.getProperty("java.home"));
                    delivery.deliver(node, host, new HostSteps(host, root.toString(), TIMEOUT));
                    return true;
                })
                .values()
                .stream()
                .filter(outcome -> outcome.value().isPresent())
                .count();
        delivery.end(fleet);

        assertThat(brought).isEqualTo(specs.size() - 1);
    }
}
