package io.slipway.vips.table;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.json.JsonPart;
import io.slipway.runtime.text.ShortNames;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class VipPlannerTest {
    private static final String WEB = "web.marathon.l4lb.thisdcos.directory:80/tcp";

    private final VipPlanner planner =
            new VipPlanner(List.of("10.0.0.0/8", "11.0.0.0/8", "1.2.3.4"), name -> name.replace("/", ""));

    private static Claim claim(String owner, String label, int port, Backend.State state) {
        return new Claim(owner, "marathon", label, "tcp", new Backend("t" + port, "10.0.0.1", port, state));
    }

    private static Claim ready(String owner, String label, int port) {
        return claim(owner, label, port, Backend.State.READY);
    }

    private VipTable plan(VipTable before, Claim... claims) {
        return planner.plan(before, List.of(claims), Set.of("10.0.0.1"), backend -> false);
    }

    private static List<Integer> serving(VipTable table) {
        return table.vips().get(WEB).serving().stream().map(Backend::port).toList();
    }

    @Test
    void onlyAClusterAtLoopbackAddressesPublishesAtLocalhost() {
        List<Claim> claims = List.of(ready("/web", "127.0.0.1:8080", 1));

        assertThat(planner.plan(VipTable.EMPTY, claims, Set.of("127.0.0.1", "127.0.0.2"), any -> false)
                        .vips())
                .containsOnlyKeys("127.0.0.1:8080/tcp");
        assertThat(planner.plan(VipTable.EMPTY, claims, Set.of("127.0.0.1", "10.0.0.1"), any -> false)
                        .vips())
                .isEmpty();
    }

    @Test
    void onlyReadyBackendsServeOrElseThoseThatAreAboutToStop() {
        Claim stopping = claim("/web", "/web:80", 1, Backend.State.STOPPING);
        Claim unchecked = claim("/web", "/web:80", 2, Backend.State.UNCHECKED);
        Claim unhealthy = claim("/web", "/web:80", 3, Backend.State.UNHEALTHY);

        assertThat(serving(plan(VipTable.EMPTY, stopping, unchecked, unhealthy, ready("/web", "web:80", 4))))
                .containsExactly(4);
        assertThat(serving(plan(VipTable.EMPTY, stopping, unchecked, unhealthy)))
                .containsExactly(1);
        assertThat(serving(plan(VipTable.EMPTY, unchecked, unhealthy))).isEmpty();
    }

    @Test
    void theFirstServiceKeepsItAlsoWithoutTasks() {
        Claim definition = new Claim("/web", "marathon", "/web:80", "tcp", null);
        Claim second = ready("/another", "/web:80", 2);
        VipTable both = plan(plan(VipTable.EMPTY, definition), second, definition, ready("/another", "/web:81", 3));

        assertThat(serving(both)).isEmpty();
        assertThat(both.vips()).hasSize(2);
        assertThat(both.problems())
                .containsExactly(new VipTable.Problem(
                        "/another", "/web:80", WEB + " belongs to /web; choose another name or port"));
        assertThat(serving(plan(both, second))).containsExactly(2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        web                | expected a name or an address, and a port
        /web:0             | expected a name or an address, and a port
        /web:65536         | expected a name or an address, and a port
        /:80               | has no ASCII letter or digit
        fd01:c::1:80       | IPv6 is not supported
        1.2.3.256:80       | 1.2.3.256 is not an IPv4 address
        010.2.3.4:80       | 010.2.3.4 is not an IPv4 address
        1.2.3:80           | 1.2.3 is not an IPv4 address
        127.0.0.1:7070     | is reserved
        11.1.1.1:80        | is reserved
        169.254.0.1:80     | is reserved
        10.0.0.1:7070      | the address of a node
        1.2.3.5:80         | vip-networks
        """)
    void aWrongLabelIsReportedAndAffectsNoOther(String label, String reason) {
        VipTable table = plan(
                VipTable.EMPTY,
                ready("/bad", label, 1),
                ready("/bad", label, 2),
                ready("/web", "/web:80", 3),
                ready("/web", "1.2.3.4:80", 3));

        assertThat(table.problems())
                .singleElement()
                .extracting(VipTable.Problem::reason)
                .asString()
                .contains(reason);
        assertThat(table.vips()).containsOnlyKeys(WEB, "1.2.3.4:80/tcp");
    }

    @ParameterizedTest
    @CsvSource({"0,hostPort", "-1,does not exist", "65536,does not exist"})
    void aPortThatNoHostHasIsReported(int port, String reason) {
        VipTable table = plan(VipTable.EMPTY, ready("/web", "/web:80", port));

        assertThat(serving(table)).isEmpty();
        assertThat(table.problems().get(0).reason()).contains(reason);
    }

    @Test
    void namesWithTheSameHashGetDifferentAddressesAndKeepThem() {
        assertThat("an.marathon").hasSameHashCodeAs("c0.marathon");
        VipTable first = plan(VipTable.EMPTY, ready("/b", "c0:80", 1));
        VipTable both = plan(first, ready("/a", "an:80", 2), ready("/b", "c0:80", 1));

        assertThat(both.named("c0.marathon")).isEqualTo(first.named("c0.marathon"));
        assertThat(both.vips().values()).extracting(Vip::address).doesNotHaveDuplicates();
        assertThat(plan(both, ready("/a", "an:80", 2)).named("an.marathon")).isEqualTo(both.named("an.marathon"));
    }

    @Test
    void noOtherLabelOrGroupTakesAShortName() {
        String bank = ShortNames.domain("/bank/x").orElseThrow();
        VipTable table = plan(
                VipTable.EMPTY,
                new Claim("/bank/x/db", bank, "group:my_db:5432", "tcp", null),
                new Claim("/x.bank/db", ShortNames.domain("/x.bank").orElseThrow(), "group:my_db:5432", "tcp", null),
                new Claim("/bank/x/typo", bank, "group:my db:5432", "tcp", null),
                new Claim("/group", "marathon", "group:80", "tcp", null),
                new Claim("/top", "", "group:db.x.bank:5432", "tcp", null),
                new Claim("framework", "slipway-group", "db.x.bank:5432", "tcp", null));

        assertThat(table.vips().values())
                .extracting(Vip::name)
                .containsExactly("group.marathon", "my_db.x.bank.slipway-group", "my_db.x_bank.slipway-group");
        assertThat(table.problems())
                .extracting(VipTable.Problem::owner)
                .containsExactly("/bank/x/typo", "/top", "framework");
    }

    @Test
    void aNewLeaderKeepsWhatItHasNotHeardOf() {
        VipTable before = plan(
                VipTable.EMPTY, ready("/web", "/web:80", 1), ready("/web", "/web:80", 2), ready("/web", "/web:80", 3));
        List<Claim> known = List.of(claim("/web", "/web:80", 1, Backend.State.UNCHECKED));

        assertThat(serving(planner.plan(before, known, Set.of(), backend -> backend.port() == 2)))
                .containsExactly(1, 2);
    }

    @Test
    void changesHoldOnlyWhatHasChanged() {
        VipTable before = plan(VipTable.EMPTY, ready("/a", "a:1", 1), ready("/b", "b:1", 2), ready("/c", "c:1", 3));
        VipTable after = plan(before, ready("/a", "a:1", 1), ready("/b", "b:1", 4), ready("/d", "d", 5));
        JsonNode changes = Json.parse(Json.bytes(VipJson.changes(before, after)));

        assertThat(changes.path("vips")).hasSize(1);
        assertThat(VipJson.apply(before, JsonPart.root(changes))).isEqualTo(after);
        assertThat(VipJson.asDcosNet(after).get(0))
                .hasToString(
                        "{\"vip\":\"a.marathon.l4lb.thisdcos.directory:1\",\"protocol\":\"tcp\",\"backend\":[{\"ip\":\"10.0.0.1\",\"port\":1}]}");
    }

    @Test
    void aNewLeaderKeepsTheGateOfABackendThatItTakesForReady() {
        Backend gated = new Backend("t1", "10.0.0.1", 1, Backend.State.READY, 100, 2);
        VipTable before = plan(VipTable.EMPTY, new Claim("/web", "marathon", "/web:80", "tcp", gated));

        VipTable after = plan(before, claim("/web", "/web:80", 1, Backend.State.UNCHECKED));

        assertThat(after.vips().get(WEB).serving()).extracting(Backend::gate).containsExactly(2);
    }
}
