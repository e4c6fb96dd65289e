package io.slipway.systemtests;

import static org.assertj.core.api.Assertions.assertThat;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.config.DriverConfigLoader;
import io.slipway.testing.LongTest;
import io.slipway.testing.Part;
import io.slipway.testing.Ports;
import io.slipway.testing.SystemTest;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Clients reach Kafka and Cassandra by their fixed names. */
@LongTest(guards = {"kafka", "cassandra", "topology", "discovery"})
@SystemTest(part = Part.SERVICES)
class FixedNamesSystemTest {
    private static final String ANY = ".l4lb.thisdcos.directory";
    private static final String ONE = ".autoip.dcos.thisdcos.directory";

    @TempDir
    Path folder;

    /** A name has the same address in all clusters of this machine, so no other test may use it. */
    private final String service = "data/s" + Ports.free();

    private final String domain = service.replace("/", "");

    @Test
    void kafka() throws IOException {
        try (Slipway cluster = Slipway.up(folder.resolve("home"))) {
            TypedCommands shell = install(cluster, "kafka");
            shell.run("""
                    slipway service $NAME topic create orders --partitions 1
                    echo 'ключ→before' | slipway service $NAME topic produce orders
                    """);
            String before = shell.run("slipway service $NAME endpoints broker");
            String any = "broker." + domain + ANY;
            String one = "kafka-0-broker." + domain + ONE;
            Path hosts = Files.writeString(
                    folder.resolve("hosts"),
                    address(cluster, any, 9092) + " " + any + "\n" + address(cluster, one, 9092) + " " + one + "\n");

            shell.run("\"$JAVA_HOME/bin/java\" '-Djdk.net.hosts.file=%s' -cp '%s' %s %s:9092 %s:9092"
                    .formatted(
                            hosts, System.getProperty("java.class.path"), NamedKafkaClient.class.getName(), any, one));

            assertThat(shell.run("slipway service $NAME topic consume orders").lines())
                    .containsExactly("ключ→before", any + ":9092 led to " + one, one + ":9092 led to " + one);
            assertThat(shell.run("slipway service $NAME endpoints")).contains(before.strip(), any + ":9092");
            assertThat(shell.run(1, "echo x | slipway service $NAME topic produce typo"))
                    .contains("there is no topic 'typo'");
            String api = "/service/" + service + "/v1/";
            assertThat(cluster.json(api + "endpoints/broker").at("/names/0").asText())
                    .isEqualTo(one + ":9092");
            assertThat(cluster.json(api + "topics")).hasToString("[\"orders\"]");
            assertThat(cluster.json(api + "brokers")).hasToString("[\"0\"]");
            assertThat(cluster.json(api + "topics/orders").at("/partitions/0/0/isr"))
                    .hasToString("[0]");
            assertThat(cluster.get(api + "topics/typo").statusCode()).isEqualTo(404);
        }
    }

    @Test
    void cassandra() {
        try (Slipway cluster = Slipway.up(folder.resolve("home"))) {
            TypedCommands shell = install(cluster, "cassandra");

            assertThat(shell.run("""
                    slipway service $NAME shell <<'END'
                    CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1};
                    USE shop;
                    CREATE TYPE place (city text);
                    CREATE TABLE t (a int PRIMARY KEY, b text, c timestamp, d map<text, blob>, e vector<float, 2>,
                        f duration, g frozen<place>, h date, i int);
                    CONSISTENCY QUORUM
                    INSERT INTO t (a, b, c, d, e, f, g, h)
                        VALUES (1, 'é;', 0, {'k': 0xff}, [1.5, 2], 90m, {city: 'Oslo'}, '2024-03-05');
                    SELECT * FROM t;
                    DESCRIBE TABLE t;
                    SELECT name FROM system_views.settings LIMIT 250;
                    END
                    """))
                    .contains(
                            "1 | é; | 1970-01-01T00:00:00Z | {'k': 0xff} | [1.5, 2.0] | 1h30m | {city:'Oslo'}",
                            "2024-03-05 | null",
                            "CREATE TABLE shop.t (",
                            "(250 rows)");
            assertThat(shell.run(1, "slipway service $NAME shell -- -k shop -e 'SELECT x FROM t; TRUNCATE t'"))
                    .contains("Undefined column name x");

            for (String name : List.of("node." + domain + ANY, "node-0-server." + domain + ONE)) {
                try (CqlSession session = CqlSession.builder()
                        .addContactPoint(new InetSocketAddress(address(cluster, name, 9042), 9042))
                        .withLocalDatacenter("datacenter1")
                        .withConfigLoader(DriverConfigLoader.fromString("""
                                datastax-java-driver.basic.request.timeout = 60s
                                datastax-java-driver.advanced.connection.init-query-timeout = 60s"""))
                        .build()) {
                    assertThat(session.execute("SELECT b FROM shop.t").one().getString(0))
                            .isEqualTo("é;");
                }
            }
        }
    }

    private TypedCommands install(Slipway cluster, String name) {
        TypedCommands shell = new TypedCommands(folder, Map.of("SLIPWAY_URL", cluster.url(), "NAME", service));
        shell.run("slipway package install " + name + " --set service.name=$NAME --wait");
        return shell;
    }

    /** What the cluster's DNS answers, once the port is open there. */
    private static String address(Slipway cluster, String name, int port) {
        return Slipway.await(name + " to serve", Duration.ofMinutes(1), () -> {
            String address = cluster.json("/mesos_dns/v1/resolve?name=" + name)
                    .at("/answers/0/value")
                    .asText();
            try {
                if (address.startsWith("127.")) {
                    new Socket(address, port).close();
                    return address;
                }
                return null;
            } catch (IOException e) {
                return null;
            }
        });
    }
}
