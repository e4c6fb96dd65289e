package io.slipway.marathonapi;

import io.slipway.marathonapi.catalogue.Labels;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;

/**
 * The labels that make an app a service at the front door, below {@code /service/NAME/}. The labels {@value #NAME},
 * {@value #SCHEME} and {@value #PORT_INDEX} are required.
 *
 * @param name name without slashes at the beginning or end
 * @param scheme {@code http} or {@code https}
 * @param portIndex index of the port in the ports of its tasks
 * @param stripped whether {@code /service/NAME} is removed from the paths of requests
 * @param ownLogin whether the service has its own login
 * @param sticky whether all requests of a client go to the same instance
 * @see <a href="https://docs.d2iq.com/mesosphere/dcos/2.2/overview/architecture/components/">DC/OS: Admin Router</a>
 */
public record ServiceLabels(
        String name, String scheme, int portIndex, boolean stripped, boolean ownLogin, boolean sticky) {
    /** The label that names the service. */
    public static final String NAME = "DCOS_SERVICE_NAME";

    /** The label with an ending that its name may also have, if that name is free. An extension of Slipway. */
    public static final String SUFFIX = "SLIPWAY_SERVICE_SUFFIX";

    /** The label for {@code http} or {@code https}. */
    public static final String SCHEME = "DCOS_SERVICE_SCHEME";

    /** The label for the index of the port. */
    public static final String PORT_INDEX = "DCOS_SERVICE_PORT_INDEX";

    /** The label that keeps {@code /service/NAME} in the paths of requests if it is {@code false}. */
    public static final String REWRITE = "DCOS_SERVICE_REWRITE_REQUEST_URLS";

    /** The label for a service with its own login, if it is {@code own}. An extension of Slipway. */
    public static final String LOGIN = "SLIPWAY_SERVICE_LOGIN";

    /**
     * The label that sends all requests of a client to the same instance if it is {@code true}. An extension of
     * Slipway.
     */
    public static final String STICKY = "SLIPWAY_SERVICE_STICKY";

    /**
     * The label that names the app's secret with which the front door vouches for requests. An extension of Slipway.
     */
    public static final String PROOF = "SLIPWAY_SERVICE_PROOF";

    /** The label that names the app's secret with the password that its clients need. An extension of Slipway. */
    public static final String PASSWORD = "SLIPWAY_SERVICE_PASSWORD";

    /** The label of an app that still serves clients without that password. An extension of Slipway. */
    public static final String PASSWORD_OPTIONAL = "SLIPWAY_SERVICE_PASSWORD_OPTIONAL";

    /** The label with the plans of a stateful service. An extension of Slipway. */
    public static final String PLANS = "SLIPWAY_SERVICE_PLANS";

    /** With {@code true} this label gives the data of each instance a host of its own. An extension of Slipway. */
    public static final String UNIQUE_HOSTS = "SLIPWAY_UNIQUE_HOSTS";

    /** If several apps have the same name, the first in this order gets it: the one that has had it longest. */
    public static final Comparator<RunSpec> FIRST = Comparator.comparing(ServiceLabels::namedSince)
            .thenComparing(app -> app.id().toString());

    /** Reads the labels of an app; empty if it is not a service. */
    public static Optional<ServiceLabels> of(Map<String, String> labels) {
        String name = labels.getOrDefault(NAME, "").replaceAll("^/+|/+$", "");
        String scheme = labels.getOrDefault(SCHEME, "");
        String index = labels.getOrDefault(PORT_INDEX, "");
        if (name.isEmpty() || !List.of("http", "https").contains(scheme) || !index.matches("\\d{1,3}")) {
            return Optional.empty();
        }
        return Optional.of(new ServiceLabels(
                name,
                scheme,
                Integer.parseInt(index),
                !labels.getOrDefault(REWRITE, "").equalsIgnoreCase("false"),
                Labels.named(LOGIN).in(labels).equals("own"),
                Labels.named(STICKY).isOn(labels)));
    }

    /**
     * Whether a plan of the app restarts its instances when its definition changes, so that deployments do not: apps
     * with persistent volumes and the label {@value #PLANS}.
     */
    public static boolean isUpdatedByPlan(RunSpec app) {
        return app instanceof AppDefinition
                && app.isResident()
                && !app.labels().getOrDefault(PLANS, "").isBlank();
    }

    /** The name of the service; empty if the app is not a service. */
    public static String name(Map<String, String> labels) {
        return of(labels).map(ServiceLabels::name).orElse("");
    }

    /** A pod without that time has its label from when pods were not served, and must not take a name from an app. */
    private static Instant namedSince(RunSpec spec) {
        return Objects.requireNonNullElse(
                spec.versionInfo().serviceNameSince(), spec instanceof PodDefinition ? Instant.MAX : Instant.MIN);
    }
}
