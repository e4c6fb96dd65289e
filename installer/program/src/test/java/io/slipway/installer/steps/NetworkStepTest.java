package io.slipway.installer.steps;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.installer.testing.FolderMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NetworkStepTest {
    @Test
    void hidesTheDevicesFromNetworkManagersUntilTheHostIsCleared(@TempDir Path folder) throws IOException {
        FolderMachine machine = new FolderMachine("a", folder, folder.resolve("starts"));
        for (String program : List.of("nft", "ip", "conntrack")) {
            machine.replaceTool(program, ":");
        }
        Path manager = Files.createDirectories(machine.root().resolve("etc/NetworkManager/conf.d"));
        Path networkd = Files.createDirectories(machine.root().resolve("etc/systemd/network"));
        Duration limit = Duration.ofSeconds(30);

        assertThat(new NetworkStep(limit, Map.of(), false).provide(machine)).isEmpty();
        assertThat(manager.resolve("zz-slipway-devices.conf"))
                .content()
                .contains("\nunmanaged-devices+=interface-name:slipvx;");
        assertThat(networkd.resolve("00-slipway.network")).content().contains("\nUnmanaged=yes");

        machine.run(new Scripts("", limit).plain(Scripts.text("network.sh") + "remove_network \"$R/agent\""), limit);
        assertThat(manager).isEmptyDirectory();
        assertThat(networkd).isEmptyDirectory();
    }
}
