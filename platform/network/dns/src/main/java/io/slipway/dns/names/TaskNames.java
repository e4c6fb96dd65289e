package io.slipway.dns.names;

import io.slipway.runtime.text.DnsLabels;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/** The names of a task, and its SRV records. */
final class TaskNames {
    static final String ON_AGENT = ".slave";
    static final List<String> PROTOCOLS = List.of("tcp", "udp");

    /** What a label has room for before {@link Entry.Task#unique}. */
    private static final int SHORT = DnsLabels.SHORT;

    /** What a name has room for, beside a port, a protocol and the zone. */
    private static final int LONGEST = 160;

    private TaskNames() {}

    /** What stands before its framework: its name as a label; also with its dots if it has announced it. */
    static Set<String> stems(Entry.Task task) {
        Set<String> stems = new LinkedHashSet<>();
        String raw = task.name().toLowerCase(Locale.ROOT);
        stems.add(Labels.label(raw));
        if (task.announced() != null && Labels.isUsable(raw)) {
            stems.add(raw);
        }
        if (stems.stream().anyMatch(stem -> !fits(stem, task))) {
            stems.add(DnsLabels.label(raw, SHORT));
        }
        stems.removeIf(stem -> stem.isEmpty()
                || task.framework().isEmpty()
                || stem.length() + task.framework().length() > LONGEST);
        return stems;
    }

    private static boolean fits(String stem, Entry.Task task) {
        return stem.length() - stem.lastIndexOf('.') + task.unique().length() <= Labels.MAX;
    }

    /** The name of this task alone. */
    static String canonical(String stem, Entry.Task task) {
        return (fits(stem, task) ? stem : DnsLabels.label(task.name(), SHORT)) + "-" + task.unique() + "."
                + task.framework();
    }

    /**
     * Its SRV records of one name.
     *
     * @param port the name of a port; empty for all
     * @param onAgent whether the name ends with {@link #ON_AGENT}
     */
    static Stream<Answer> services(String stem, Entry.Task task, String port, String protocol, boolean onAgent) {
        String canonical = canonical(stem, task);
        List<Entry.Port> announced = task.announced();
        if (onAgent || announced == null) {
            return task.hostPorts().stream()
                    .filter(any -> port.isEmpty())
                    .map(number -> new Answer.Service(canonical + ON_AGENT, number));
        }
        return announced.stream()
                .filter(one -> one.protocol().isEmpty() || one.protocol().equalsIgnoreCase(protocol))
                .filter(one -> port.isEmpty() || Labels.label(one.name()).equals(port))
                .map(one -> new Answer.Service(canonical, one.number()));
    }

    /** All names under which it may have records. */
    static Set<String> all(Entry.Task task) {
        Set<String> names = new LinkedHashSet<>();
        List<Entry.Port> announced = Objects.requireNonNullElse(task.announced(), List.of());
        for (String stem : stems(task)) {
            List<String> both = new ArrayList<>(List.of(stem + "." + task.framework(), canonical(stem, task)));
            for (String protocol : PROTOCOLS) {
                String service = "_" + stem + "._" + protocol + "." + task.framework();
                both.add(service);
                announced.stream()
                        .map(port -> Labels.label(port.name()))
                        .filter(port -> !port.isEmpty())
                        .forEach(port -> names.add("_" + port + "." + service));
            }
            both.forEach(name -> names.addAll(List.of(name, name + ON_AGENT)));
        }
        names.removeIf(name -> Stream.of(name.split("\\.", -1)).anyMatch(label -> label.length() > Labels.MAX));
        return names;
    }
}
