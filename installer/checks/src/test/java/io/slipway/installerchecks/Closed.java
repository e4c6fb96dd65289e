package io.slipway.installerchecks;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/** Checks that a cluster denies access to unauthorized clients and does not reveal secrets. */
final class Closed {
    private static final Set<PosixFilePermission> OWNERS =
            Set.of(PosixFilePermission.OWNER_READ, PosixFilePermission.OWNER_WRITE);

    private Closed() {}

    /** Every port of a daemon refuses clients without a certificate or token; {@code more} must not serve the API. */
    static void everyPortRefusesStrangers(Collection<TestHost> hosts, TestHost master, String... more) {
        for (TestHost host : hosts) {
            List<String> expected = new ArrayList<>(host == master ? List.of("7070", "7071") : List.of("5051", "5052"));
            expected.addAll(List.of(more));
            String asked =
                    host.root("for port in $(ss -ltnpH | grep java | awk '{print $4}' | sed 's/.*://' | sort -u); do"
                            + " for scheme in http https; do echo \"$port $(curl -sk -m 10 -o /dev/null -w '%{http_code}'"
                            + " $scheme://127.0.0.1:$port/mesos/state)\"; done; done; true");
            assertThat(asked.lines().map(line -> line.split(" ")[0]).distinct())
                    .as("ports of %s", host.name())
                    .containsExactlyInAnyOrderElementsOf(expected);
            assertThat(asked.lines().map(line -> line.split(" ")[1]))
                    .as("responses of %s:\n%s", host.name(), asked)
                    .isSubsetOf("000", "400", "401", "403");
        }
    }

    /** Only their owner can read keys and tokens, and they are in no journal, log or command line. */
    static void secretsAreKept(Installer installer, Collection<TestHost> hosts) {
        List<String> secrets = new ArrayList<>();
        secrets.add(read(installer.state("admin-password")).strip());
        secrets.add(read(installer.state("installer.key")).strip());
        secrets.add("eyJ"); // the prefix of login tokens
        for (TestHost host : hosts) {
            assertThat(host.root("find /etc/slipway /var/lib/slipway -type f \\( -name '*.conf' -o -name '*.key'"
                            + " -o -name '*token*' -o -name initial-admin \\) -perm /077 2>/dev/null || true"))
                    .as("files on %s that others can read", host.name())
                    .isEmpty();
            assertThat(host.root("ls /etc/slipway")).doesNotContain("join-token");
            host.root("find /etc/slipway -name '*.key' -exec sed -n 2p {} \\;")
                    .lines()
                    .forEach(secrets::add);
        }
        assertThat(secrets).hasSizeGreaterThan(hosts.size() + 2);
        for (TestHost host : hosts) {
            String said = host.root("journalctl --no-pager -q -o cat; ps -A -o args=");
            secrets.forEach(secret -> assertThat(said.contains(secret))
                    .as("%s... in the journal or a command line of %s", secret.substring(0, 3), host.name())
                    .isFalse());
        }
        try (Stream<Path> files = Files.walk(installer.folder())) {
            files.filter(Files::isRegularFile).forEach(file -> isKept(file, installer.state(""), secrets));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static void isKept(Path file, Path state, List<String> secrets) {
        String name = file.getFileName().toString();
        if (name.endsWith(".log") || name.endsWith(".out")) {
            String text = read(file);
            assertThat(secrets).as("secrets in %s", file).noneMatch(text::contains);
        }
        try {
            Set<PosixFilePermission> permissions = Files.getPosixFilePermissions(file);
            if (name.endsWith(".key") || name.equals("admin-password")) {
                assertThat(permissions).as(file.toString()).isEqualTo(OWNERS);
            } else if (file.startsWith(state)) {
                assertThat(permissions)
                        .as(file.toString())
                        .doesNotContain(PosixFilePermission.OTHERS_WRITE, PosixFilePermission.GROUP_WRITE);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
