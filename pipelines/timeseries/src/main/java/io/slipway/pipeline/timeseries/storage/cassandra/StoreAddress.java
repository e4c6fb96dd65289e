package io.slipway.pipeline.timeseries.storage.cassandra;

import io.slipway.pipeline.timeseries.settings.Settings;
import io.slipway.runtime.web.ServiceLogin;
import java.io.Serializable;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The address of the store: Cassandra's nodes and the keyspace.
 *
 * @param contactPoints host names are resolved at each attempt to connect
 * @param keyspace lower-case letters, digits and underscores, so that it needs no quotes in CQL
 * @param password empty if Cassandra has no login
 */
public record StoreAddress(List<InetSocketAddress> contactPoints, String datacenter, String keyspace, String password)
        implements Serializable {
    public StoreAddress {
        contactPoints = List.copyOf(contactPoints);
    }

    /** Reads the settings {@code CASSANDRA_*}. */
    public static StoreAddress from(Settings settings) {
        String keyspace = settings.text("CASSANDRA_KEYSPACE", "timeseries");
        if (!keyspace.matches("[a-z][a-z0-9_]{0,47}")) {
            settings.problem(
                    "CASSANDRA_KEYSPACE",
                    keyspace,
                    "up to 48 lower-case letters, digits and underscores, starting with a letter");
        }
        String datacenter = settings.text("CASSANDRA_DATACENTER", "datacenter1");
        if (!datacenter.matches("[A-Za-z0-9_.-]+")) {
            settings.problem("CASSANDRA_DATACENTER", datacenter, "letters, digits, dots, dashes and underscores");
        }
        return new StoreAddress(
                settings.addresses("CASSANDRA_CONTACT_POINTS"),
                datacenter,
                keyspace,
                settings.text("CASSANDRA_PASSWORD", ""));
    }

    /** The contact points as text. */
    public String nodes() {
        return contactPoints.stream()
                .map(node -> node.getHostString() + ":" + node.getPort())
                .collect(Collectors.joining(","));
    }

    /** The user that belongs to the password; empty without one. */
    public String user() {
        return password.isEmpty() ? "" : ServiceLogin.USER;
    }

    /** Leaves out the password. */
    @Override
    public String toString() {
        return keyspace + " at " + nodes();
    }
}
