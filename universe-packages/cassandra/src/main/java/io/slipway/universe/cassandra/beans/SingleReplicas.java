package io.slipway.universe.cassandra.beans;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Finds keyspaces whose rows are on one node only, so that they are lost with it. Pure. */
public final class SingleReplicas {
    private static final Pattern REPLICAS = Pattern.compile("=(\\d+)");

    /** Has one replica in every cluster, but is not used, because the login of the package needs no roles. */
    private static final String ROLES = "system_auth";

    private SingleReplicas() {}

    /** @param replication how keyspaces are replicated, such as {@code NetworkTopologyStrategy{dc=3}}, by name */
    public static List<String> obstacles(Map<String, String> replication) {
        return replication.entrySet().stream()
                .filter(keyspace -> !keyspace.getKey().equals(ROLES) && isSingle(keyspace.getValue()))
                .map(keyspace -> "the keyspace " + keyspace.getKey()
                        + " has only one replica, until the plan 'add-replicas' has run for it")
                .toList();
    }

    /** Whether a keyspace with this replication has fewer than two replicas in all data centres together. */
    public static boolean isSingle(String description) {
        int all = 0;
        for (Matcher matcher = REPLICAS.matcher(description); matcher.find(); ) {
            all += Integer.parseInt(matcher.group(1));
        }
        return all < 2;
    }
}
