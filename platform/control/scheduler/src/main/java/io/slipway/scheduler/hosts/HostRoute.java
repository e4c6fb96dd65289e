package io.slipway.scheduler.hosts;

import io.slipway.endpoints.Proxies;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.PathId;
import io.slipway.marathonapi.RunSpec;
import io.slipway.runtime.codes.FaultCode;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A host with a path that the labels of an app ask for.
 *
 * @param service what edge gives hosts to: the app, or its deployment group
 * @param port the index of the app's port
 * @param path empty for any
 * @param groups of the load balancers that are to serve it
 * @param hasLogin whether edge asks for a password
 * @param passesTls whether its tasks end TLS themselves
 */
public record HostRoute(
        PathId app,
        String service,
        int port,
        String host,
        String path,
        List<String> groups,
        boolean toHttps,
        boolean hasLogin,
        boolean passesTls) {
    /** Edge refuses a port with more. */
    private static final int PER_PORT_MAX = 1000;

    /** Reads the labels as edge does. */
    static List<HostRoute> of(RunSpec app) {
        Map<String, String> labels = app.labels();
        String shared = labels.get("HAPROXY_DEPLOYMENT_GROUP");
        String id = app.id().toString();
        String service = shared == null
                ? id
                : "the deployment group " + shared.strip() + " in " + id.substring(0, id.lastIndexOf('/') + 1);
        return IntStream.range(0, app.isBalanced() ? app.portRequests().size() : 0)
                .boxed()
                .flatMap(port -> ofPort(app, service, port))
                .toList();
    }

    private static Stream<HostRoute> ofPort(RunSpec app, String service, int port) {
        String prefix = AppDefinition.BALANCER_LABELS + port + "_";
        UnaryOperator<String> label =
                name -> app.labels().getOrDefault(prefix + name, "").strip();
        if (label.apply("ENABLED").matches("(?i)false|f|no|n")) {
            return Stream.empty();
        }
        List<String> groups =
                words(app.labels().getOrDefault(prefix + "GROUP", app.labels().getOrDefault("HAPROXY_GROUP", "")));
        List<String> paths = words(label.apply("PATH"));
        boolean passesTls = label.apply("TLS_PASSTHROUGH").matches("(?i)true|t|yes|y");
        boolean toHttps = passesTls || label.apply("REDIRECT_TO_HTTPS").matches("(?i)true|t|yes|y");
        return words(label.apply("VHOST").toLowerCase(Locale.ROOT)).stream()
                .flatMap(host -> (paths.isEmpty() ? Stream.of("") : paths.stream())
                        .map(path -> new HostRoute(
                                app.id(),
                                service,
                                port,
                                host,
                                path.equals("/") ? "" : path,
                                groups,
                                toHttps,
                                !label.apply("LOGIN").isEmpty(),
                                passesTls)))
                .limit(PER_PORT_MAX)
                .distinct();
    }

    private static List<String> words(String text) {
        return Stream.of(text.strip().split("[, ]", -1))
                .filter(word -> !word.isEmpty())
                .toList();
    }

    /** What only one service can have at a load balancer. */
    String claim() {
        return passesTls ? "tls://" + host : host + path;
    }

    /** Whether the load balancers of one group are to serve both. */
    boolean meets(HostRoute other) {
        return groups.contains("*") || other.groups.contains("*") || !Collections.disjoint(groups, other.groups);
    }

    /** Whether a load balancer reports that it sends clients to HTTPS without having a certificate for them. */
    boolean lacksCertificateAt(Proxies.EdgeReport report) {
        return report.about().faults().stream().anyMatch(fault -> fault.is(FaultCode.CERTIFICATE_MISSING, host));
    }

    /** Whether a load balancer reports that another service has it. */
    boolean isDeniedBy(Proxies.EdgeReport report) {
        return report.about().faults().stream()
                .anyMatch(fault -> fault.is(FaultCode.CLAIM_TAKEN, claim())
                        && fault.service().equals(Optional.of(service)));
    }
}
