package io.slipway.marathonapi;

import io.slipway.marathonapi.NetworkName.Kind;
import io.slipway.marathonapi.catalogue.Label;
import io.slipway.marathonapi.catalogue.Labels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** What the {@code HAPROXY_} labels of an app take from load balancers that all apps share: edge and Marathon-LB. */
public final class EdgeLabels {
    private static final String PREFIX = AppDefinition.BALANCER_LABELS;
    private static final Pattern OWN_ROUTE = Pattern.compile(Labels.all().stream()
            .map(Label::name)
            .filter(name -> name.startsWith(PREFIX))
            .map(name -> name.replace("_0_", "_[0-9]+_").replace("*", "\\w+"))
            .collect(Collectors.joining("|")));

    private static final Pattern PLAIN = Pattern.compile("[\\w .,:/@~+=*-]*");
    /** A star that begins no wildcard, or an option of an ACL such as {@code -m reg}, matches hosts of any owner. */
    private static final Pattern OTHER_HOSTS = Pattern.compile("[^, ]\\*|\\*(?!\\.\\w)|(^|[, ])-");

    private EdgeLabels() {}

    /** Its hosts and service ports. */
    static List<NameUse> names(RunSpec app) {
        Map<String, String> labels = app.labels();
        List<NameUse> uses = new ArrayList<>();
        List<Integer> ports = app.servicePorts();
        for (int i = 0; i < ports.size(); i++) {
            String prefix = PREFIX + i + "_";
            String paths = labels.getOrDefault(prefix + "PATH", "");
            for (String host : labels.getOrDefault(prefix + "VHOST", "").split("[,\\s]", -1)) {
                uses.add(new NameUse(NetworkName.of(Kind.HOST, host), prefix + "VHOST", host + paths));
            }
            if ((labels.containsKey(PREFIX + "GROUP") || labels.containsKey(prefix + "GROUP"))
                    && !labels.getOrDefault(prefix + "ENABLED", "").matches("(?i)false|f|no|n")) {
                String port = labels.getOrDefault(prefix + "PORT", ports.get(i).toString());
                uses.add(NameUse.of(Kind.PORT, prefix + "PORT", port.replaceAll("[^0-9]", "")));
            }
        }
        uses.removeIf(use -> use.name().value().isEmpty());
        return uses;
    }

    /** The ports that its labels give it instead of its service ports. */
    public static List<Integer> ports(RunSpec app) {
        return app.labels().entrySet().stream()
                .filter(label -> label.getKey().startsWith(PREFIX)
                        && label.getKey().matches(PREFIX + "[0-9]+_PORT")
                        && label.getValue().matches("[0-9]{1,5}"))
                .map(label -> Integer.valueOf(label.getValue()))
                .toList();
    }

    /**
     * The labels whose effect need not stay within the app's own names, because Marathon-LB copies them into its
     * configuration. Edge does not serve an app that has one.
     */
    public static List<String> configuring(RunSpec app) {
        return app.labels().entrySet().stream()
                .filter(label -> label.getKey().startsWith(PREFIX) && !isOfOwnRoute(label.getKey(), label.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    private static boolean isOfOwnRoute(String name, String value) {
        return OWN_ROUTE.matcher(name).matches()
                && PLAIN.matcher(value).matches()
                && !(name.endsWith("_VHOST") && OTHER_HOSTS.matcher(value).find());
    }
}
