package io.slipway.installer.rollout;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.plan.Node;
import io.slipway.installer.testing.FolderMachine;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The real script, with fakes for the engine and for a firewall that drops the DNS queries of containers. */
class NetworkPathsTest {
    @TempDir
    private Path folder;

    private List<String> check(String yaml, String engine) throws IOException {
        FolderMachine host = new FolderMachine("a1", folder, folder.resolve("starts"));
        host.replaceTool("docker", "echo $1 >>" + folder.resolve("calls") + "; " + engine);
        host.replaceTool("getent", ":");
        host.replaceTool("sleep", ":");
        host.replaceTool("nsenter", "shift 3; \"$@\" | sed '/^dns/s/ok$/failed no response/'");
        host.replaceTool("java", "printf '%s ok\\n' \"$@\" | grep -e ^dns: -e ^http:");
        Files.createSymbolicLink(folder.resolve("bin"), folder.resolve("tools"));
        Inventory inventory =
                FolderCluster.inventory("cluster-name: paths\nmasters: [10.0.0.1]\nagents: [10.0.0.2]\n" + yaml);
        List<Node> nodes = inventory.hosts().stream()
                .map(spec -> new Node(spec, spec.address(), folder.toString()))
                .toList();
        return new NetworkPaths(inventory, nodes, Map.of("10.0.0.2", "http://10.0.0.2:31000/"))
                .from(nodes.get(1), host).stream()
                        .map(one -> one.severity() + " " + one.check() + ": "
                                + one.found().strip())
                        .toList();
    }

    @Test
    void namesWhatOnlyAContainerCannotReachAndRemovesIt() throws IOException {
        assertThat(check("dns: true\ndocker: true", "echo 4711"))
                .containsExactly(
                        "OK name servers reachable: yes",
                        "ERROR from a container: dns:10.0.0.1/leader.mesos failed no response;"
                                + " dns:10.0.0.2/leader.mesos failed no response",
                        "OK names resolve: yes");
        assertThat(Files.readAllLines(folder.resolve("calls"))).endsWith("rm", "rmi");
    }

    @Test
    void anEngineThatStartsNoContainerIsAWarning() throws IOException {
        assertThat(check("", "cat >/dev/null; echo no daemon; exit 1"))
                .containsExactly("WARNING from a container: skipped: no daemon");
    }
}
