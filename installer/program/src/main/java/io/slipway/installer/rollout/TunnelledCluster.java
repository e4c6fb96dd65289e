package io.slipway.installer.rollout;

import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.http.HttpTransport;
import io.slipway.http.NetworkTransport;
import io.slipway.installer.credentials.Credentials;
import io.slipway.installer.credentials.ServiceAccount;
import io.slipway.installer.fleet.Fleet;
import io.slipway.installer.fleet.Outcome;
import io.slipway.installer.inventory.HostSpec;
import io.slipway.runtime.time.Clock;
import java.net.InetSocketAddress;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * Reaches the front doors through the SSH connections to their hosts. With TLS it only trusts the masters of the
 * cluster, and logs in with the installer's account. Thread-safe.
 */
public final class TunnelledCluster implements Cluster {
    private static final Duration CONNECT = Duration.ofSeconds(5);
    private static final Duration ANSWER = Duration.ofSeconds(15);

    private static final int UNKNOWN = 401;

    private final Fleet fleet;
    private final int port;
    private final Supplier<Optional<Credentials>> credentials;
    private final Clock clock;
    private final Duration answer;
    private final Map<String, Door> doors = new ConcurrentHashMap<>();

    /** @param place the local end of the tunnel; it changes if the connection was lost */
    private record Door(String place, HttpTransport transport, SlipwayClient client) {}

    /**
     * @param port of the front doors
     * @param credentials for a cluster with TLS; requested on first use
     */
    public TunnelledCluster(Fleet fleet, int port, Supplier<Optional<Credentials>> credentials, Clock clock) {
        this(fleet, port, credentials, clock, ANSWER);
    }

    private TunnelledCluster(
            Fleet fleet, int port, Supplier<Optional<Credentials>> credentials, Clock clock, Duration answer) {
        this.answer = answer;
        this.fleet = fleet;
        this.port = port;
        this.credentials = credentials;
        this.clock = clock;
    }

    /** The same cluster with another time limit for answers. */
    public Cluster waiting(Duration limit) {
        return new TunnelledCluster(fleet, port, credentials, clock, limit);
    }

    @Override
    public SlipwayClient at(HostSpec master) {
        Outcome<InetSocketAddress> tunnel = fleet.on(master, (spec, host) -> host.tunnel("127.0.0.1", port));
        String place = "127.0.0.1:" + tunnel.orThrow().getPort();
        Door known = doors.get(master.address());
        if (known != null && known.place().equals(place)) {
            return known.client();
        }
        HttpTransport transport = credentials
                .get()
                .map(own -> secure(place, own))
                .orElseGet(() -> new NetworkTransport(URI.create("http://" + place), CONNECT, answer));
        SlipwayClient client = client(transport);
        doors.put(master.address(), new Door(place, transport, client));
        return client;
    }

    /** The connection behind a client that {@link #at} has returned, with its login. */
    public HttpTransport transport(SlipwayClient client) {
        return doors.values().stream()
                .filter(door -> door.client().equals(client))
                .findFirst()
                .orElseThrow(
                        () -> new RolloutException("the connection to the masters was lost; run the command again"))
                .transport();
    }

    private HttpTransport secure(String place, Credentials own) {
        URI door = URI.create("https://" + place);
        NetworkTransport transport = new NetworkTransport(door, CONNECT, answer, Optional.of(own.trust()));
        return new LoginTransport(transport, () -> login(client(transport), own.account()));
    }

    /** Without signing keys no login is possible, and attempts would count as failed logins. */
    private String login(SlipwayClient stranger, ServiceAccount account) {
        if (!stranger.accounts().ready()) {
            throw new RolloutException("there has been no leader yet");
        }
        try {
            return stranger.accounts().loginByKey(account.uid(), account.token(clock.now()));
        } catch (ClientException e) {
            // The account exists before the signing keys do.
            throw e.status() == UNKNOWN ? account.refused() : e;
        }
    }

    private SlipwayClient client(HttpTransport transport) {
        return new SlipwayClient(transport, CONNECT.plus(answer), warning -> {});
    }
}
