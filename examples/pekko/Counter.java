import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.concurrent.Executors;
import org.apache.pekko.actor.ActorSystem;
import org.apache.pekko.cluster.Cluster;
import org.apache.pekko.cluster.MemberStatus;
import org.apache.pekko.cluster.ddata.DistributedData;
import org.apache.pekko.cluster.ddata.GCounter;
import org.apache.pekko.cluster.ddata.GCounterKey;
import org.apache.pekko.cluster.ddata.Key;
import org.apache.pekko.cluster.ddata.Replicator;
import org.apache.pekko.management.cluster.bootstrap.ClusterBootstrap;
import org.apache.pekko.management.javadsl.PekkoManagement;
import org.apache.pekko.pattern.Patterns;

/** A member of a Pekko cluster that keeps a counter in memory. POST adds one, GET reads it. */
public final class Counter {
    private static final Key<GCounter> KEY = GCounterKey.create("count");
    private static final Duration LIMIT = Duration.ofSeconds(20);

    private final ActorSystem system = ActorSystem.create("counter");
    private final Cluster cluster = Cluster.get(system);
    private final DistributedData data = DistributedData.get(system);

    public static void main(String[] arguments) throws IOException {
        Counter counter = new Counter();
        PekkoManagement.get(counter.system).start();
        ClusterBootstrap.get(counter.system).start();

        int port = Integer.parseInt(System.getenv("PORT_HTTP"));
        HttpServer server = HttpServer.create(new InetSocketAddress(System.getenv("HOST"), port), 0);
        server.createContext("/", counter::serve);
        server.setExecutor(Executors.newCachedThreadPool());
        server.start();
    }

    private void serve(HttpExchange exchange) throws IOException {
        if (!cluster.selfMember().status().equals(MemberStatus.up())) {
            respond(exchange, 503, "not a member of the cluster");
        } else if (exchange.getRequestMethod().equals("POST")) {
            add(exchange);
        } else {
            read(exchange);
        }
    }

    private void add(HttpExchange exchange) throws IOException {
        Object reply = ask(new Replicator.Update<>(
                KEY,
                GCounter.create(),
                new Replicator.WriteMajority(LIMIT),
                count -> count.increment(data.selfUniqueAddress(), 1)));
        boolean stored = reply instanceof Replicator.UpdateSuccess;
        respond(exchange, stored ? 200 : 503, stored ? "added" : "no majority");
    }

    /** This is also the readiness check: a read from a majority gives a new member its copy of the counter. */
    private void read(HttpExchange exchange) throws IOException {
        Object reply = ask(new Replicator.Get<>(KEY, new Replicator.ReadMajority(LIMIT)));
        if (reply instanceof Replicator.GetFailure) {
            respond(exchange, 503, "no majority");
            return;
        }
        GCounter count = reply instanceof Replicator.GetSuccess<?> found ? found.get(KEY) : GCounter.create();
        respond(
                exchange,
                200,
                "{\"count\":%d,\"members\":%d,\"version\":\"%s\"}"
                        .formatted(count.getValue(), cluster.state().members().size(), System.getenv("VERSION")));
    }

    private Object ask(Object request) {
        return Patterns.ask(data.replicator(), request, LIMIT.multipliedBy(2))
                .toCompletableFuture()
                .join();
    }

    private static void respond(HttpExchange exchange, int status, String text) throws IOException {
        try (exchange) {
            byte[] body = (text + "\n").getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, body.length);
            exchange.getResponseBody().write(body);
        }
    }
}
