package io.slipway.dns.names;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ZoneTest {
    private static final List<Entry.Port> WEB =
            List.of(new Entry.Port(31000, "HTTP", "tcp"), new Entry.Port(31001, "", "udp"));
    private static final Entry.Task CART =
            new Entry.Task("f1", "shop_cart.1", "marathon", "cart.shop", "m-S1", WEB, List.of(31000, 31001));
    private static final String CANONICAL = "cart-shop-" + CART.unique() + ".marathon";

    private final Zone zone = Zone.EMPTY
            .with(new Entry.Master("a", "10.0.0.1", 0, false, true))
            .with(new Entry.Master("b", "second", 7070, true, true))
            .with(new Entry.Host("second", List.of("10.0.0.2", "fd00::2")))
            .with(new Entry.Agent("m-S1", "10.0.1.1", 7072))
            .with(new Entry.Agent("m-S2", "10.0.1.2", 7072))
            .with(new Entry.Framework("f1", "marathon", "second", 7070))
            .with(new Entry.Framework("f3", "idle", "second", 9000))
            .with(CART);

    private static String found(Zone zone, String name) {
        return zone.find(name)
                .map(answers -> answers.stream()
                        .map(answer -> answer instanceof Answer.Service service
                                ? service.target() + ":" + service.port()
                                : ((Answer.Address) answer).ip())
                        .sorted()
                        .collect(Collectors.joining(" ")))
                .orElse("none");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            leader | 10.0.0.2 fd00::2
            master | 10.0.0.1 10.0.0.2 fd00::2
            master0 | 10.0.0.1
            master2 | none
            slave | 10.0.1.1 10.0.1.2
            marathon | 10.0.0.2 fd00::2
            _leader._udp | leader:7070
            _slave._tcp | slave:7072
            _framework._tcp.marathon | marathon:7070
            _framework._udp.marathon | none
            _tcp.idle | ''
            cart.shop.marathon | 10.0.1.1
            cart-shop.marathon.slave | 10.0.1.1
            CANONICAL | 10.0.1.1
            CANONICAL.slave | 10.0.1.1
            cart-shop-aaaaa-s1.marathon | none
            _cart-shop._tcp.marathon | CANONICAL:31000
            _cart-shop._udp.marathon | CANONICAL:31001
            _http._cart-shop._tcp.marathon | CANONICAL:31000
            _http._cart-shop._udp.marathon | none
            _cart-shop._tcp.marathon.slave | CANONICAL.slave:31000 CANONICAL.slave:31001
            shop.marathon | ''
            _tcp.marathon | ''
            shop._tcp.marathon.slave | ''
            cart.marathon | none
            _tcp.spark | none
            """)
    void hasTheRecordsOfMesosDns(String name, String expected) {
        assertThat(found(zone, name.replace("CANONICAL", CANONICAL)))
                .isEqualTo(expected.replace("CANONICAL", CANONICAL));
    }

    /** The id and its name are from the tests of Mesos-DNS. */
    @Test
    void hashesIdsAsMesosDns() {
        assertThat(Labels.unique(
                        "liquor-store.b8db9f73-562f-11e4-a088-c20493233aa5", "20140803-125133-3041283216-5050-2410-0"))
                .isEqualTo("4dfjd-0");
    }

    @Test
    void aTaskWithoutDiscoveryHasItsHostPorts() {
        Entry.Task task = new Entry.Task(
                "f2", "7", Labels.framework("Spark: Größe..v2"), "_Executor 7.", "m-S2", null, List.of(31005));

        assertThat(found(zone.with(task), "_executor7._udp.sparkgre.v2"))
                .isEqualTo("executor7-" + task.unique() + ".sparkgre.v2.slave:31005");
    }

    @Test
    void namesGoWithTheirTaskOrItsAgent() {
        Zone two = zone.with(new Entry.Task("f1", "shop_cart.2", "marathon", "cart.shop", "m-S2", WEB, List.of()));
        assertThat(found(two, "cart.shop.marathon")).isEqualTo("10.0.1.1 10.0.1.2");
        assertThat(found(two.without(CART.key()), "cart.shop.marathon")).isEqualTo("10.0.1.2");
        assertThat(found(two.without(Entry.Agent.key("m-S2")), "_cart-shop._tcp.marathon"))
                .isEqualTo(CANONICAL + ":31000");
        assertThat(found(zone.without(CART.key()), "shop.marathon")).isEqualTo("none");
    }

    @Test
    void aTaskOfLastResortIsListedWhileItsOwnAppHasNoOther() {
        Entry.Task other = new Entry.Task("f1", "shop_cart.2", "marathon", "cart.shop", "m-S2", WEB, List.of());
        Zone stopping = zone.with(CART.with(Entry.Listed.LAST_RESORT));

        assertThat(found(stopping, "cart.shop.marathon")).isEqualTo("10.0.1.1");
        assertThat(found(stopping.with(other), "cart.shop.marathon")).isEqualTo("10.0.1.2");
        assertThat(stopping.with(other).records().toString()).doesNotContain(CART.unique());
        assertThat(found(stopping.with(other).with(other.with(Entry.Listed.NEVER)), "cart.shop.marathon"))
                .isEqualTo("10.0.1.1");
        Entry.Task namesake = new Entry.Task("f1", "cart-shop.1", "marathon", "cart-shop", "m-S2", WEB, List.of());
        assertThat(found(stopping.with(namesake), "cart-shop.marathon")).isEqualTo("10.0.1.1 10.0.1.2");
        assertThat(found(zone.with(CART.with(Entry.Listed.NEVER)), "shop.marathon"))
                .isEqualTo("none");
    }

    @Test
    void anyNamesGiveValidRecordsWhoseTargetsAndParentsExist() {
        Random random = new Random(1);
        Zone all = zone;
        for (int i = 0; i < 300; i++) {
            String name = random.ints(1 + random.nextInt(90), 0, 12)
                    .mapToObj(at -> "aaabbbC1-_. ".substring(at, at + 1))
                    .collect(Collectors.joining());
            all = all.with(new Entry.Task(
                    "f1",
                    "t" + i,
                    i % 2 == 0 ? "marathon" : "a.b",
                    name.replace(" ", i % 5 == 0 ? " " : "x"),
                    "m-S2",
                    i % 3 == 0 ? null : WEB,
                    List.of(1)));
        }
        Map<String, List<Answer>> records = all.records();
        assertThat(records).hasSizeGreaterThan(2000);
        for (Map.Entry<String, List<Answer>> record : records.entrySet()) {
            String name = record.getKey();
            assertThat(name)
                    .hasSizeLessThan(247)
                    .matches("_?[a-z0-9_-]{1,63}(\\.[a-z0-9_-]{1,63})*")
                    .doesNotMatch(".*[^.]{64}.*");
            assertThat(all.find(name.substring(name.indexOf('.') + 1)))
                    .as("the parent of %s", name)
                    .isPresent();
            for (Answer answer : record.getValue()) {
                if (answer instanceof Answer.Service service) {
                    assertThat(records).containsKey(service.target());
                }
            }
        }
    }
}
