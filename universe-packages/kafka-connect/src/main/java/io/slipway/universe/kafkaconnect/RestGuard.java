package io.slipway.universe.kafkaconnect;

import io.slipway.client.json.Json;
import io.slipway.http.DoorProof;
import io.slipway.runtime.time.Clock;
import jakarta.ws.rs.Priorities;
import jakarta.ws.rs.container.ContainerRequestContext;
import jakarta.ws.rs.container.ContainerRequestFilter;
import jakarta.ws.rs.core.Response;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Map;
import java.util.Objects;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.regex.Pattern;
import org.apache.kafka.connect.rest.ConnectRestExtension;
import org.apache.kafka.connect.rest.ConnectRestExtensionContext;
import org.jspecify.annotations.Nullable;

/**
 * Closes the REST API for all but the front door and the other workers. Every task can reach its port, and a connector
 * can send the service's secrets anywhere. Kafka Connect creates it by its name.
 */
public final class RestGuard implements ConnectRestExtension, ContainerRequestFilter {
    /** The worker's setting with the {@link DoorProof}. */
    static final String PROOF = "slipway.rest.password";

    /** Connect checks the signature of these requests between workers itself. */
    private static final Pattern SIGNED =
            Pattern.compile("POST /?connectors/[^/;]+/tasks|PUT /?connectors/[^/;]+/fence");

    private static final String AUTHORIZATION = "Authorization";
    private static final String SCHEME = "Slipway ";

    /** Jersey says that it ignores a resource of an extension, and then serves it. */
    private static final Logger PROVIDERS = Logger.getLogger("org.glassfish.jersey.internal.inject.Providers");

    private volatile String proof = "";

    /** For Kafka Connect. */
    public RestGuard() {}

    @Override
    public void configure(Map<String, ?> settings) {
        proof = Objects.requireNonNull(settings.get(PROOF), PROOF).toString();
    }

    @Override
    public void register(ConnectRestExtensionContext context) {
        PROVIDERS.setLevel(Level.SEVERE);
        context.configurable().register(this);
        WorkerSettings worker = WorkerSettings.of(System.getenv());
        // It comes after this guard, so that no stranger's request is read.
        context.configurable().register(new HeartbeatDefaults(worker.group()), Priorities.USER + 1);
        WorkerProbe probe = WorkerProbe.of(worker, proof);
        StallWatch stalls = StallWatch.start(probe, System.getenv(), Clock.system());
        context.configurable().register(new StatusResource(probe, stalls, new RetryLog(Path.of(""), Clock.system())));
    }

    @Override
    public void filter(ContainerRequestContext request) {
        if (same(proof, request.getHeaderString(DoorProof.FIELD))
                || same(SCHEME + proof, request.getHeaderString(AUTHORIZATION))) {
            // The only field that a worker passes on when it forwards a request to another one.
            request.getHeaders().putSingle(AUTHORIZATION, SCHEME + proof);
        } else if (!SIGNED.matcher(
                        request.getMethod() + " " + request.getUriInfo().getPath(false))
                .matches()) {
            String message = request.getHeaderString(DoorProof.FIELD) == null
                    ? "this service only takes requests through the cluster's API port, at /service/NAME/"
                    : "the secret rest-key of this service has changed since it started; restart its app";
            request.abortWith(Response.status(403)
                    .type("application/json")
                    .entity(Json.object()
                            .with("error_code", 403)
                            .with("message", message)
                            .toString())
                    .build());
        }
    }

    private static boolean same(String expected, @Nullable String shown) {
        return shown != null
                && MessageDigest.isEqual(
                        expected.getBytes(StandardCharsets.UTF_8), shown.getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public String version() {
        return "1";
    }

    @Override
    public void close() {}
}
