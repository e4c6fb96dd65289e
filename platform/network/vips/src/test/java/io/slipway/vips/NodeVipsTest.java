package io.slipway.vips;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.JsonCodec;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.runtime.time.Clock;
import io.slipway.testing.Await;
import io.slipway.testing.Ports;
import io.slipway.vips.nft.Programs;
import io.slipway.vips.table.Backend;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class NodeVipsTest {
    private static final VipTable ONE = TestTables.of("tcp", 80);

    private final List<String> scripts = new CopyOnWriteArrayList<>();
    private final Programs working = (input, command) -> {
        scripts.add(input);
        return "";
    };
    private final Programs refusing = (input, command) -> {
        throw new IOException("nft: Operation not permitted");
    };

    @TempDir
    Path folder;

    private NodeVips start(NodeVips.Mode mode, Programs programs) {
        return NodeVips.start(
                new NodeVips.Config(mode, folder.resolve("vips.json"), "own", false), programs, Clock.system());
    }

    private JsonNode run(NodeVips.Mode mode, Programs programs, VipTable table) {
        try (NodeVips node = start(mode, programs)) {
            node.offer(table);
            return JsonCodec.PLAIN.tree(node.report().join());
        }
    }

    @Test
    void withoutVirtualIpsOrIfSwitchedOffItLeavesTheKernelAlone() {
        run(NodeVips.Mode.AUTO, working, VipTable.EMPTY);
        assertThat(folder).isEmptyDirectory();
        run(NodeVips.Mode.OFF, working, ONE);
        assertThat(scripts).isEmpty();
    }

    @Test
    void takesTheProxyIfNftablesIsRefusedUnlessItMustNot() {
        assertThat(run(NodeVips.Mode.AUTO, refusing, ONE).path("path").asText()).isEqualTo("proxy");
        assertThat(run(NodeVips.Mode.NFTABLES, refusing, ONE).at("/problems/0").asText())
                .endsWith("Operation not permitted");
    }

    @Test
    void theNextProcessBeginsWithTheLastTableAndRemovesItsRules() {
        run(NodeVips.Mode.AUTO, working, ONE);
        try (NodeVips again = start(NodeVips.Mode.AUTO, working)) {
            assertThat(again.table()).contains(ONE);
            again.offer(VipTable.EMPTY);
        }
        assertThat(scripts).last().asString().endsWith("delete table ip own\n");
        assertThat(folder).isEmptyDirectory();
    }

    @Test
    void aKilledProcessIsNotFollowedByATableFromBeforeItsLastAcknowledgement() {
        run(NodeVips.Mode.AUTO, working, ONE);
        VipTable later = TestTables.of("tcp", 81);
        try (NodeVips killed = start(NodeVips.Mode.AUTO, working)) {
            killed.offer(later);
            killed.traffic(Set.of("stopping")).join();
            try (NodeVips next = start(NodeVips.Mode.AUTO, working)) {
                assertThat(next.table()).contains(later);
            }
        }
    }

    @Test
    void aDamagedFileIsNoTable() throws IOException {
        Files.writeString(folder.resolve("vips.json"), "{\"vips\":[{\"na");
        try (NodeVips node = start(NodeVips.Mode.AUTO, working)) {
            assertThat(node.table()).isEmpty();
        }
    }

    @Test
    void isUnhealthyOnlyWithoutADataPath() {
        try (NodeVips node = start(NodeVips.Mode.NFTABLES, refusing)) {
            node.offer(ONE);
            node.report().join();
            assertThat(node.health().healthy()).isFalse();
            assertThat(node.health().output()).contains("Operation not permitted");
            node.offer(VipTable.EMPTY);
            node.report().join();
            assertThat(node.health().healthy()).isTrue();
        }
        try (NodeVips laptop = start(NodeVips.Mode.AUTO, refusing)) {
            laptop.offer(ONE);
            laptop.report().join();
            assertThat(laptop.health().healthy()).isTrue();
        }
    }

    @Test
    void aBackendThatRefusesIsTakenOutUntilItListensAgain() throws IOException {
        InetAddress loopback = InetAddress.getLoopbackAddress();
        int port = Ports.free();
        String rule = "dnat to 127.0.0.1:" + port;
        try (ServerSocket well = new ServerSocket(0, 500, loopback);
                NodeVips node = start(NodeVips.Mode.AUTO, working)) {
            node.offer(TestTables.of("tcp", 80, well.getLocalPort(), port));
            Await.until(
                    "the problem",
                    () -> node.report().join().problems().toString().contains(port + "/tcp does not answer"));
            assertThat(lastRules())
                    .contains("dnat to 127.0.0.1:" + well.getLocalPort())
                    .doesNotContain(rule);
            assertThat(node.traffic(Set.of("t" + port)).join())
                    .as("a release does not wait for this node to give it its weight")
                    .hasSize(1);

            try (ServerSocket again = new ServerSocket(port, 500, loopback)) {
                Await.until("the rule for " + again, () -> lastRules().contains(rule));
            }
        }
    }

    private String lastRules() {
        return scripts.stream().filter(script -> !script.isEmpty()).reduce("", (one, next) -> next);
    }

    @Test
    void theBackendsOfAShortNameAreOnlyCheckedWhereItWasLookedUp() {
        Vip used = withoutListeners("used");
        Vip other = withoutListeners("other");
        try (NodeVips node = start(NodeVips.Mode.AUTO, working)) {
            node.offer(new VipTable(PersistentMap.copyOf(Map.of(used.key(), used, other.key(), other)), List.of()));
            node.lookedUp(used);
        }
        try (NodeVips restarted = start(NodeVips.Mode.AUTO, working)) {
            Await.until("a check", () -> !restarted.report().join().problems().isEmpty());
            assertThat(restarted.report().join().problems().toString())
                    .contains(used.backends().get(0).place())
                    .doesNotContain(other.backends().get(0).place());
        }
    }

    private static Vip withoutListeners(String name) {
        List<Backend> backends = Stream.of(Ports.free(), Ports.free())
                .map(port -> new Backend("t" + port, "127.0.0.1", port, Backend.State.READY))
                .toList();
        return new Vip(name + ".shop.slipway-group", "11.0.0." + name.length(), "tcp", 80, "/shop/" + name, backends);
    }

    @Test
    void missingConntrackIsAProblemWhileThereAreVirtualIps() {
        Programs onlyNft = (input, command) -> command[0].equals("nft")
                ? ""
                : Programs.SYSTEM.run(input, folder.resolve(command[0]).toString());
        try (NodeVips node = start(NodeVips.Mode.AUTO, onlyNft)) {
            node.offer(ONE);
            node.report().join();
            assertThat(node.health().healthy()).isTrue();
            assertThat(node.health().problems())
                    .singleElement()
                    .satisfies(problem -> assertThat(problem.cause()).contains("conntrack-tools"));

            node.offer(VipTable.EMPTY);
            node.report().join();
            assertThat(node.health().problems()).isEmpty();
        }
    }
}
