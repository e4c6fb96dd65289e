package io.slipway.marathonapi;

import io.slipway.runtime.text.DnsLabels;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A virtual IP in the domain of its own app, as the services of DC/OS have them: {@code broker:9092} of {@code /kafka}
 * is {@code broker.kafka.l4lb.thisdcos.directory:9092}. It does not delay the stop of a task, because clients of data
 * services keep their connections for ever.
 *
 * @param text a name and a port. With <code>{index}</code> in it, each instance has a name of its own
 */
public record FixedName(String text) {
    /** The label of a port with such names, separated by commas. */
    public static final String LABEL = "SLIPWAY_NAMES";

    private static final String INDEX = "{index}";
    private static final Pattern FORM =
            Pattern.compile("[a-z][a-z0-9-]{0,29}(\\{index}[a-z0-9-]{0,24})?(?<!-):[0-9]{1,5}");
    private static final Set<String> FRAMEWORKS = Set.of("marathon", "metronome");

    /** Those in the labels of a port, also invalid ones. */
    public static List<FixedName> in(Map<String, String> labels) {
        String value = labels.get(LABEL);
        return value == null
                ? List.of()
                : Stream.of(value.split(",", -1))
                        .map(text -> new FixedName(text.strip()))
                        .toList();
    }

    /** What follows the names of an app: its id without slashes. */
    public static String domain(PathId app) {
        return DnsLabels.label(app.toString(), DnsLabels.MAX);
    }

    /** Why an app cannot have it. */
    public Optional<String> problem(PathId app) {
        if (!FORM.matcher(text).matches()) {
            return Optional.of(LABEL + " expects names with ports, such as db:5432,db-{index}:5432");
        }
        return FRAMEWORKS.contains(domain(app))
                ? Optional.of("the domain " + domain(app) + " belongs to the cluster; give the app another id")
                : Optional.empty();
    }

    /** Whether each instance has its own. */
    public boolean isPerInstance() {
        return text.contains(INDEX);
    }

    /** Name and port for an instance, in the form of a {@link VipLabel}. */
    public String of(int index) {
        return text.replace(INDEX, Integer.toString(index));
    }

    /** What clients connect to, in the zone that DC/OS uses for it. */
    public String address(PathId app, int index) {
        return of(index)
                .replace(
                        ":", "." + domain(app) + (isPerInstance() ? ".autoip.dcos" : ".l4lb") + ".thisdcos.directory:");
    }
}
