package io.slipway.compose.group;

import java.nio.file.Path;
import java.util.Collection;
import java.util.List;
import java.util.stream.Stream;

/**
 * What an image adds to a service.
 *
 * @param ports those that it exposes, such as {@code 80} or {@code 53/udp}
 * @param healthTest its {@code HEALTHCHECK} in the form of {@code healthcheck.test}; empty if none is known
 * @param dataFolders its {@code VOLUME}s
 */
public record ImageFacts(String name, List<String> ports, List<String> healthTest, List<String> dataFolders) {
    /** Clients of these servers have a default port, so no file of the project needs to name it. */
    private static final String USUAL_PORTS = """
            postgres postgresql postgis pgvector timescaledb timescaledb-ha=5432
            mysql mysql-server mariadb percona percona-server=3306
            redis valkey keydb dragonfly redismod redis-stack redis-stack-server=6379
            mongo mongodb mongodb-community-server=27017
            mssql mssql-server-linux azure-sql-edge=1433
            memcached=11211
            rabbitmq=5672 15672
            nats=4222
            eclipse-mosquitto=1883
            elasticsearch opensearch=9200 9300
            cassandra scylla=9042
            kafka cp-kafka redpanda=9092
            zookeeper cp-zookeeper=2181
            clickhouse clickhouse-server=8123 9000
            influxdb=8086
            neo4j=7474 7687
            minio=9000
            mailhog mailpit=1025
            nginx httpd caddy whoami=80
            php wordpress nextcloud=80 9000
            """;

    private static final String DATABASES = """
            postgres postgis pgvector timescaledb=/var/lib/postgresql
            mysql mysql-server mariadb percona percona-server=/var/lib/mysql
            mongo mongodb-community-server=/data/db
            mssql mssql-server-linux azure-sql-edge=/var/opt/mssql
            elasticsearch=/usr/share/elasticsearch/data
            rabbitmq=/var/lib/rabbitmq
            """;

    /** An image of which only the ports are known. */
    public ImageFacts(String name, List<String> ports) {
        this(name, ports, List.of(), List.of());
    }

    /** What its name tells. */
    public static ImageFacts byName(String name) {
        return new ImageFacts(
                name, row(USUAL_PORTS, name), List.of(), name.contains("bitnami") ? List.of() : row(DATABASES, name));
    }

    /** Whether its name is that of a server that initialises a folder with data before it listens. */
    boolean isDatabase() {
        return !byName(name).dataFolders.isEmpty();
    }

    /** Whether one of two paths is within the other. */
    static boolean overlap(String one, String other) {
        return Path.of(one).startsWith(other) || Path.of(other).startsWith(one);
    }

    /** Returns a copy with the {@code VOLUME}s that its engine has told, except those for temporary files. */
    public ImageFacts withVolumes(Collection<String> volumes) {
        return new ImageFacts(
                name,
                ports,
                healthTest,
                Stream.concat(
                                volumes.stream()
                                        .filter(path -> path.startsWith("/"))
                                        .map(path -> Path.of(path).toString()),
                                byName(name).dataFolders.stream())
                        .filter(folder -> !folder.matches("(/var)?/(tmp|run|log|cache)(/.*)?"))
                        .distinct()
                        .toList());
    }

    /** Without registry, owner and tag. */
    static String shortName(String name) {
        return name.replace("mssql/server", "mssql").replaceFirst(".*/", "").replaceFirst("[:@].*", "");
    }

    private static List<String> row(String table, String name) {
        return table.lines()
                .map(line -> line.split("=", 2))
                .filter(row -> List.of(row[0].split(" ")).contains(shortName(name)))
                .flatMap(row -> Stream.of(row[1].split(" ")))
                .toList();
    }
}
