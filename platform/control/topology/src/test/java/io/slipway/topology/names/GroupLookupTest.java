package io.slipway.topology.names;

import static org.assertj.core.api.Assertions.assertThat;

import io.slipway.dns.names.Entry;
import io.slipway.dns.names.Zone;
import io.slipway.dns.source.Found;
import io.slipway.dns.source.Names;
import io.slipway.runtime.collections.PersistentMap;
import io.slipway.vips.table.Vip;
import io.slipway.vips.table.VipTable;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GroupLookupTest {
    private static final String SHOP = "shop.slipway-group";
    private static final VipTable TABLE = new VipTable(
            PersistentMap.copyOf(Stream.of(
                            vip("api.example.com", "/shop/mock"),
                            vip("db", "/shop/db"),
                            vip("proxied.test", "/shop/proxied.test"),
                            vip("bank.org", "/shop/org/bank"))
                    .collect(Collectors.toMap(Vip::key, vip -> vip))),
            List.of());

    private final GroupLookup groups = new GroupLookup(
            () -> TABLE,
            name -> CompletableFuture.completedFuture(
                    new Found(TABLE.named(name).isPresent(), List.of(), Map.of())));

    private static Vip vip(String name, String owner) {
        return new Vip(name + "." + SHOP, "11.1.1.1", Vip.ANY, 0, owner, List.of());
    }

    private static String source(Names names, String name) {
        return names.find(name)
                .thenApply(found -> found.exists() ? "group" : "outside")
                .exceptionally(failure -> "fails")
                .join();
    }

    @ParameterizedTest
    @CsvSource({
        "/shop,db,group",
        "/shop,api.example.com,group",
        "/bank,api.example.com,outside",
        "/,db,outside",
        "/shop,example.com,outside",
        "/shop,proxied.test,outside",
        "/shop,bank.org,outside"
    })
    void onlyTheGroupsOwnAliasesReplaceNamesOutside(String group, String name, String expected) {
        assertThat(source(groups.inGroup(Optional.of(group)), name)).isEqualTo(expected);
    }

    @ParameterizedTest
    @CsvSource({
        "10.0.0.1,10.0.0.9,fails",
        "10.0.0.2,10.0.0.9,outside",
        "10.0.0.1,10.0.0.1,outside",
        "10.200.1.2,10.0.0.1,group"
    })
    void aMasterNeverSendsTheGroupsContainersOutside(String client, String master, String expected) {
        Zone zone = Zone.EMPTY
                .with(new Entry.Agent("a", "10.0.0.1", 5051))
                .with(new Entry.Backend(
                        "f",
                        "t",
                        "a",
                        "marathon",
                        "/shop/web",
                        "/shop/web",
                        "READY",
                        List.of(),
                        Optional.of(new Entry.Container("10.200.1.2", List.of("web"), Map.of()))));
        assertThat(source(groups.atMaster(client, master, zone), "api.example.com"))
                .isEqualTo(expected);
        assertThat(source(groups.atMaster(client, master, zone), "www.example.com"))
                .isEqualTo("outside");
    }

    @ParameterizedTest
    @CsvSource({"slipway-group,true", "group,false", SHOP + ",true", "example.com." + SHOP + ",false"})
    void theEndOfAnAliasDoesNotExist(String name, boolean exists) {
        assertThat(GroupLookup.hasNamesBelow(TABLE, name)).isEqualTo(exists);
    }
}
