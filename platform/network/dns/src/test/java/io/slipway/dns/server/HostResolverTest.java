package io.slipway.dns.server;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostResolverTest {
    private static final String INSTALLED =
            "# Written by slipway install, for the name servers 10.0.0.5 10.0.0.1\nnameserver 10.0.0.5\n";
    private static final String OF_DHCP = "nameserver 192.0.2.1\n";

    @TempDir
    Path etc;

    private Optional<String> fault(String text) throws IOException {
        Files.writeString(etc.resolve("resolv.conf"), text);
        return new HostResolver(etc).fault(List.of("127.0.0.1"));
    }

    @Test
    void aReplacedFileIsAFaultOnlyWhereTheInstallerWroteIt() throws IOException {
        assertThat(fault(OF_DHCP)).isEmpty();
        Files.writeString(etc.resolve("resolv.conf.before-slipway"), OF_DHCP);

        assertThat(fault(INSTALLED + OF_DHCP)).isEmpty();
        assertThat(fault("nameserver 127.0.0.1\n" + OF_DHCP)).isEmpty();
        assertThat(fault(OF_DHCP).orElseThrow()).contains("was replaced and names 192.0.2.1 first");
        assertThat(fault(OF_DHCP + INSTALLED)).isPresent();
        assertThat(fault("")).isPresent();
    }

    @Test
    void systemdResolvedNeedsItsDropInAndItsAddress() throws IOException {
        Files.writeString(etc.resolve("resolv.conf.before-slipway"), OF_DHCP);
        assertThat(fault("nameserver 127.0.0.53")).isPresent();

        Files.createFile(
                Files.createDirectories(etc.resolve("systemd/resolved.conf.d")).resolve("slipway.conf"));
        assertThat(fault("nameserver 127.0.0.53")).isEmpty();
        assertThat(fault(OF_DHCP)).isPresent();
    }
}
