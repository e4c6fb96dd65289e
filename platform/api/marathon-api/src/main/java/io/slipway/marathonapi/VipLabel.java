package io.slipway.marathonapi;

import io.slipway.runtime.text.ShortNames;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The value of a port's label such as {@code VIP_0}.
 *
 * @param target a name, or an IPv4 address
 */
public record VipLabel(String target, int port) {
    /** Begins a value whose name is a {@link ShortNames short name}. */
    public static final String IN_GROUP = "group:";

    private static final int PORT_MAX = 65_535;
    private static final int OCTET_MAX = 255;
    private static final Pattern FORM = Pattern.compile("(.+):([0-9]{1,5})");
    private static final Pattern OWN_NAMES = Pattern.compile(IN_GROUP + ":([0-9]{1,5})");
    private static final Pattern NUMERIC = Pattern.compile("[0-9]+(\\.[0-9]+)+");
    private static final Pattern ADDRESS = Pattern.compile("(0|[1-9][0-9]{0,2})(\\.(0|[1-9][0-9]{0,2})){3}");

    /** The values of those labels of a port that ask for a virtual IP. */
    public static List<String> in(Map<String, String> labels) {
        return labels.entrySet().stream()
                .filter(label ->
                        label.getKey().startsWith("VIP") || label.getKey().startsWith("vip"))
                .map(Map.Entry::getValue)
                .sorted()
                .toList();
    }

    /** Whether a value has a short name. {@code group:80} is an ordinary name with its port. */
    public static boolean isInGroup(String value) {
        return value.startsWith(IN_GROUP) && value.indexOf(':', IN_GROUP.length()) >= 0;
    }

    /** All that a port of a definition asks for: by its labels, and as a mapped port of a container. */
    public static List<String> of(RunSpec spec, PortRequest port) {
        Integer inside = port.containerPort();
        Stream<String> asked = in(port.labels()).stream().flatMap(value -> named(spec.id(), spec.labels(), value));
        return inside == null || inside == 0 || port.hostPort() == null || spec.usesHostNetwork()
                ? asked.toList()
                : Stream.concat(asked, shortNames(spec.id(), spec.labels(), inside))
                        .toList();
    }

    /** Returns the short names that lead to all ports of an app or pod, where the cluster has that. */
    public static List<String> wholeNames(RunSpec spec) {
        return spec.usesHostNetwork()
                ? List.of()
                : ShortNames.of(spec.id().toString(), spec.labels().get(ShortNames.LABEL));
    }

    /** The value itself; for {@code group::80}, one for each short name of the app or pod with these labels. */
    public static Stream<String> named(PathId id, Map<String, String> labels, String value) {
        Matcher own = OWN_NAMES.matcher(value);
        return own.matches() ? shortNames(id, labels, Integer.parseInt(own.group(1))) : Stream.of(value);
    }

    /** The values that give a port the short names of the app or pod with these labels. */
    public static Stream<String> shortNames(PathId id, Map<String, String> labels, int port) {
        return ShortNames.of(id.toString(), labels.get(ShortNames.LABEL)).stream()
                .map(name -> IN_GROUP + name + ":" + port);
    }

    /** @throws IllegalArgumentException says what is wrong */
    public static VipLabel parse(String value) {
        Matcher parts = FORM.matcher(value.strip());
        int port = parts.matches() ? Integer.parseInt(parts.group(2)) : 0;
        if (port < 1 || port > PORT_MAX) {
            throw new IllegalArgumentException(
                    "expected a name or an address, and a port from 1 to 65535, such as /web:80");
        }
        VipLabel label = new VipLabel(parts.group(1), port);
        if (label.target.contains(":")) {
            throw new IllegalArgumentException("expected one colon, as in /web:80; IPv6 is not supported");
        }
        if (label.isAddress()
                && !(ADDRESS.matcher(label.target).matches()
                        && Stream.of(label.target.split("\\.", -1))
                                .allMatch(part -> Integer.parseInt(part) <= OCTET_MAX))) {
            throw new IllegalArgumentException(label.target + " is not an IPv4 address");
        }
        return label;
    }

    /** Whether it has an address and not a name. */
    public boolean isAddress() {
        return NUMERIC.matcher(target).matches();
    }

    /**
     * Who holds the virtual IPs of an app. The apps of a deployment group share theirs, but not with other folders:
     * those may be another team's.
     */
    public static String owner(PathId app, Map<String, String> labels) {
        String group = labels.get("HAPROXY_DEPLOYMENT_GROUP");
        return group == null ? app.toString() : "the deployment group " + group + " in " + app.parent();
    }

    /** The path of the app or group in an {@link #owner}; empty for the root, and for tasks of other frameworks. */
    public static String path(String owner) {
        String last = owner.substring(owner.lastIndexOf(' ') + 1);
        return last.startsWith("/") && last.length() > 1 ? last : "";
    }
}
