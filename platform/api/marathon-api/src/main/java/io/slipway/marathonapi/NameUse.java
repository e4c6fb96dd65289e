package io.slipway.marathonapi;

import io.slipway.marathonapi.NetworkName.Kind;
import io.slipway.runtime.text.DnsLabels;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A name in the network that a definition asks for.
 *
 * @param field the label or field that asks for it
 * @param text as written, with the paths of a host and the port of a VIP
 */
public record NameUse(NetworkName name, String field, String text) {
    private static final Pattern OLD_VIP = Pattern.compile("vip_PORT[0-9]{1,2}");

    /** All names of an app or pod. */
    public static List<NameUse> of(RunSpec spec) {
        List<NameUse> uses = new ArrayList<>(vips(spec));
        uses.addAll(EdgeLabels.names(spec));
        String service = ServiceLabels.name(spec.labels());
        if (!service.isEmpty()) {
            uses.add(of(Kind.SERVICE, ServiceLabels.NAME, service));
        }
        if (spec.portRequests().stream().anyMatch(port -> port.labels().containsKey(FixedName.LABEL))) {
            // The ids of two teams can give the same domain. A name has one owner for all its ports.
            uses.add(new NameUse(
                    NetworkName.of(Kind.VIP, FixedName.domain(spec.id())), FixedName.LABEL, spec.id() + ":1"));
        }
        String dotted = spec.id().reversed();
        Stream.of(DnsLabels.label(dotted, DnsLabels.MAX), dotted)
                .distinct()
                .forEach(name -> uses.add(of(Kind.DNS, "id", name)));
        return uses;
    }

    /** A use without paths or a port. */
    public static NameUse of(Kind kind, String field, String text) {
        return new NameUse(NetworkName.of(kind, text), field, text);
    }

    /** The virtual IPs of an app, a pod, or a job as an app. */
    public static List<NameUse> vips(RunSpec spec) {
        List<NameUse> uses = new ArrayList<>(vipsOfTask(spec.labels()));
        spec.portRequests().forEach(port -> uses.addAll(vipsOfPort(port.labels())));
        if (spec instanceof PodDefinition pod) {
            pod.containers().forEach(container -> uses.addAll(vipsOfTask(container.labels())));
        }
        return uses;
    }

    /** The virtual IPs in the labels of a port. */
    public static List<NameUse> vipsOfPort(Map<String, String> labels) {
        return VipLabel.in(labels).stream()
                .flatMap(value -> vip("VIP label", value))
                .toList();
    }

    /** The virtual IPs in the labels of a task, which is the old form. */
    public static List<NameUse> vipsOfTask(Map<String, String> labels) {
        return labels.entrySet().stream()
                .filter(label -> OLD_VIP.matcher(label.getKey()).matches())
                .flatMap(label -> vip(label.getKey(), label.getValue().replaceFirst("^(tcp|udp)://", "")))
                .toList();
    }

    private static Stream<NameUse> vip(String field, String value) {
        try {
            return Stream.of(
                    new NameUse(NetworkName.of(Kind.VIP, VipLabel.parse(value).target()), field, value));
        } catch (IllegalArgumentException e) {
            return Stream.empty(); // such a label has no effect, and the table of virtual IPs says why
        }
    }
}
