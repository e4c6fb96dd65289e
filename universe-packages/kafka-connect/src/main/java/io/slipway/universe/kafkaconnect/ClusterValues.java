package io.slipway.universe.kafkaconnect;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.ServiceReports;
import io.slipway.client.SlipwayClient;
import io.slipway.runtime.id.Ids;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.universe.discovery.TaskConnection;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Supplier;

/**
 * The secrets and addresses that a worker reads from the cluster. While no master answers it returns the last values,
 * so that connectors can restart. Thread-safe.
 */
final class ClusterValues {
    private final SlipwayClient client;
    private final String name;
    private final Retry retry;
    private final Reach reach;
    private final Map<String, String> last = new ConcurrentHashMap<>();

    /** @param name the id of the worker's app, without its first slash */
    ClusterValues(SlipwayClient client, String name, Retry retry, Reach reach) {
        this.reach = reach;
        this.client = client;
        this.name = name;
        this.retry = retry;
    }

    static ClusterValues ofTask(Map<String, String> environment) {
        return new ClusterValues(
                new SlipwayClient(TaskConnection.of(withAccount(environment))),
                WorkerSettings.of(environment).name(),
                Retry.every(Duration.ofSeconds(1)).within(Clock.system(), Duration.ofSeconds(20)),
                Reach.NETWORK);
    }

    /** With logins but without TLS, tasks have no token of their own. */
    static Map<String, String> withAccount(Map<String, String> environment) {
        Map<String, String> all = new HashMap<>(environment);
        Optional.ofNullable(environment.get("SLIPWAY_ACCOUNT_TOKEN"))
                .ifPresent(token -> all.put("SLIPWAY_TOKEN", token.strip()));
        return all;
    }

    /** The secret that the workers share with the front door. The first worker creates it. */
    String restKey() {
        String path = name + "/rest-key";
        return read("the secret " + path, () -> {
            try {
                if (client.secrets().find(path).isEmpty()) {
                    client.secrets().create(path, Ids.secure().hex(32));
                }
            } catch (ClientException e) {
                if (e.status() != 409) {
                    throw e;
                }
            }
            return secret(path);
        });
    }

    /** Only those below the service's name, also without logins: what works on a laptop then works on a cluster. */
    String secret(String written) {
        String path = written.replaceFirst("^/", "");
        if (!path.startsWith(name + "/") || path.contains("..")) {
            throw new IllegalStateException(
                    "connectors can only use secrets below " + name + "/. Copy this one: slipway secret get " + path
                            + " | slipway secret create " + name + "/" + path.substring(path.lastIndexOf('/') + 1));
        }
        return read(
                "the secret " + path,
                () -> client.secrets()
                        .find(path)
                        .orElseThrow(() -> new IllegalStateException("there is no secret '" + path
                                + "'. Create it with 'slipway secret create " + path + "'")));
    }

    /**
     * @param path an app and the name of its port, such as {@code shop/db/sql}
     * @param part "host" or "port" of its {@link #address}, or all "addresses"
     */
    String endpoint(String path, String part) {
        if (path.lastIndexOf('/') < 1 || !part.matches("host|port|addresses")) {
            throw new IllegalStateException("'" + path + ":" + part
                    + "' is no endpoint; expected APP/PORT:host, :port or :addresses, such as postgresql/sql:host");
        }
        if (part.equals("addresses")) {
            return read(
                    "the addresses of " + path,
                    () -> String.join(",", running(path).address()));
        }
        String one = address(path);
        return part.equals("host") ? one.substring(0, one.lastIndexOf(':')) : one.substring(one.lastIndexOf(':') + 1);
    }

    /** The only node of the app, or else its virtual IP. Without the cluster's DNS, it is the node behind that. */
    String address(String path) {
        String what = "the address of " + path;
        return read(what, () -> {
            ServiceReports.Endpoint endpoint = running(path);
            List<String> addresses = endpoint.address();
            App app = client.apps().get(appOf(path));
            String before = Optional.ofNullable(last.get(what))
                    .filter(addresses::contains)
                    .orElse(addresses.get(0));
            return app.instances() == 1
                    ? before
                    : endpoint.vip()
                            .flatMap(vip -> reach.of(vip, app, addresses))
                            .orElse(before);
        });
    }

    private ServiceReports.Endpoint running(String path) {
        String app = appOf(path);
        ServiceReports.Endpoint endpoint = client.service(app).endpoint(path.substring(app.length() + 1));
        if (endpoint.address().isEmpty()) {
            throw new IllegalStateException("no node of " + app + " runs; see 'slipway app status " + app + "'");
        }
        return endpoint;
    }

    private static String appOf(String path) {
        return path.substring(0, path.lastIndexOf('/'));
    }

    private String read(String what, Supplier<String> source) {
        String known = last.get(what);
        try {
            String value = retry.call(
                    source::get, e -> known == null && e instanceof ClientException failure && isOutage(failure));
            last.put(what, value);
            return value;
        } catch (ClientException e) {
            if (known != null && isOutage(e)) {
                return known;
            }
            throw new IllegalStateException(
                    "cannot read " + what + ": "
                            + switch (e.status()) {
                                case 401 ->
                                    "the cluster wants a login; without TLS, set the option service.account-token";
                                case 404 ->
                                    "no such app runs with a port of this name; see 'slipway service APP endpoints'";
                                default -> e.getMessage();
                            },
                    e);
        }
    }

    private static boolean isOutage(ClientException e) {
        return e.status() < 400 || e.status() == 429 || e.status() >= 500;
    }
}
