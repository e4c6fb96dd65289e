package io.slipway.universe.cassandra.cluster;

import io.slipway.universe.cassandra.beans.Cql;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The replication of a keyspace in one data centre. Pure.
 *
 * @param option the data centre, or {@code replication_factor}
 */
record Replicas(String keyspace, String strategy, String option, int count) {
    /** Enough for a quorum while one node is down. */
    static final int USUAL = 3;

    private static final Pattern DESCRIPTION = Pattern.compile("(\\w+Strategy) ?\\{([^=,']+)=(\\d{1,4})}");

    /** @param description such as {@code NetworkTopologyStrategy {dc=3}}; empty is returned for several data centres */
    static Optional<Replicas> of(String keyspace, String description) {
        Matcher parts = DESCRIPTION.matcher(description);
        return parts.matches()
                ? Optional.of(new Replicas(keyspace, parts.group(1), parts.group(2), Integer.parseInt(parts.group(3))))
                : Optional.empty();
    }

    /** Whether so many nodes could hold more of them, up to the usual number. */
    boolean isShort(int nodes) {
        return count < Math.min(USUAL, nodes);
    }

    /** The statement that sets another number. */
    String change(int other) {
        return "ALTER KEYSPACE " + Cql.quoted(keyspace) + " WITH replication = {'class': '" + strategy + "', '" + option
                + "': " + other + "}";
    }
}
