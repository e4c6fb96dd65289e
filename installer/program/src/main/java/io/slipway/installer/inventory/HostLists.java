package io.slipway.installer.inventory;

import io.slipway.runtime.words.Suggestions;
import io.slipway.yaml.Yaml;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.stream.Stream;

/** Reads the lists of hosts. A host in several lists has several roles. */
final class HostLists {
    static final Set<String> FIELDS = Set.of("address", "ssh-user", "ssh-port", "zone", "attributes", "resources");
    private static final String EXPECTED = "the name or address of a host such as 10.0.0.1";

    private final List<Problem> problems;
    private final Values values;
    private final Map<String, HostSpec> hosts = new LinkedHashMap<>();
    private boolean unclear;

    HostLists(List<Problem> problems) {
        this.problems = problems;
        this.values = new Values(problems);
    }

    /** Reads one list. */
    void add(String key, Role role, Yaml value) {
        if (Values.isText(value) && !value.text().isEmpty()) {
            for (String part : value.text().split(",", -1)) {
                host(key, value.withText(part.strip()), role);
            }
        } else if (value.isList()) {
            value.items().forEach(item -> host(key, item, role));
        } else if (value.isMap()) {
            values.invalid(key, value, "a list such as [10.0.0.1, 10.0.0.2]");
        }
    }

    /** All hosts, masters first. */
    List<HostSpec> hosts() {
        return Stream.concat(
                        hosts.values().stream().filter(HostSpec::isMaster),
                        hosts.values().stream().filter(host -> !host.isMaster()))
                .toList();
    }

    /** Whether some entries could not be read or contradict each other. */
    boolean isUnclear() {
        return unclear;
    }

    private void host(String key, Yaml value, Role role) {
        if (value.isMap()) {
            described(key, value, role);
        } else {
            address(key, value)
                    .ifPresent(address -> put(
                            key,
                            new HostSpec(
                                    address,
                                    Set.of(role),
                                    Optional.empty(),
                                    OptionalInt.empty(),
                                    Map.of(),
                                    Optional.empty(),
                                    value.line())));
        }
    }

    private Optional<String> address(String key, Yaml value) {
        Optional<String> address = readAddress(key, value);
        unclear |= address.isEmpty();
        return address;
    }

    private Optional<String> readAddress(String key, Yaml value) {
        if (Values.isText(value) && Addresses.isIpv6(value.text())) {
            problems.add(new Problem(
                    value.line(),
                    key + " is '" + value.text()
                            + "', an IPv6 address; nodes communicate over IPv4: expected the IPv4 address of"
                            + " the host, or a name that has one"));
            return Optional.empty();
        }
        return values.checked(
                key,
                value,
                EXPECTED,
                text -> Addresses.isHost(text) ? Optional.empty() : Optional.of(EXPECTED + Addresses.hint(text)));
    }

    private void described(String key, Yaml fields, Role role) {
        for (Map.Entry<String, Yaml> entry : fields.fields().entrySet()) {
            if (!FIELDS.contains(entry.getKey())) {
                String hint = Suggestions.nearest(entry.getKey(), FIELDS)
                        .map(near -> "did you mean " + near + "?")
                        .orElse("expected one of " + String.join(", ", new java.util.TreeSet<>(FIELDS)));
                problems.add(new Problem(entry.getValue().line(), "a host has no '" + entry.getKey() + "'; " + hint));
            }
        }
        Yaml address = fields.fields().get("address");
        if (address == null) {
            problems.add(new Problem(fields.line(), "a host of " + key + " has no address; expected " + EXPECTED));
            unclear = true;
            return;
        }
        address(key + ".address", address).ifPresent(text -> put(key, described(fields, text, role)));
    }

    private HostSpec described(Yaml fields, String address, Role role) {
        Map<String, Yaml> all = fields.fields();
        Yaml user = all.get("ssh-user");
        Yaml port = all.get("ssh-port");

        Yaml resources = all.get("resources");
        return new HostSpec(
                address,
                Set.of(role),
                user == null ? Optional.empty() : values.text("ssh-user", user, "a user", InventoryReader::isUser),
                port == null ? OptionalInt.empty() : OptionalInt.of(values.port("ssh-port", port, 22)),
                attributesWithZone(all),
                resources == null ? Optional.empty() : resources(resources),
                fields.line());
    }

    /** The field {@code zone} is short for the attribute of that name. */
    private Map<String, String> attributesWithZone(Map<String, Yaml> all) {
        Yaml given = all.get("attributes");
        Yaml zone = all.get("zone");
        Map<String, String> attributes = given == null ? new LinkedHashMap<>() : attributes(given);
        if (zone != null) {
            values.checked("zone", zone, "a name such as rack-1", text -> DaemonSettings.wrongAttribute("zone", text))
                    .ifPresent(name -> {
                        String other = attributes.putIfAbsent("zone", name);
                        if (other != null && !other.equals(name)) {
                            problems.add(new Problem(
                                    zone.line(),
                                    "zone is '" + name + "', but attributes.zone is '" + other + "'; remove one"));
                        }
                    });
        }
        return attributes;
    }

    /** A value that the agent would refuse is reported but kept: editing the file in the form must not lose it. */
    private Map<String, String> attributes(Yaml value) {
        Map<String, String> attributes = new LinkedHashMap<>();
        values.map("attributes", value).forEach((name, one) -> {
            attributes.put(name, one.text());
            values.checked("attributes." + name, one, "a text", text -> DaemonSettings.wrongAttribute(name, text));
        });
        return attributes;
    }

    private Optional<String> resources(Yaml value) {
        Optional<String> right =
                values.checked("resources", value, "such as cpus:4;mem:8192", DaemonSettings::wrongResources);
        return Values.isText(value) ? Optional.of(value.text()) : right;
    }

    private void put(String key, HostSpec host) {
        HostSpec earlier = hosts.get(host.address());
        if (earlier == null) {
            hosts.put(host.address(), host);
            return;
        }
        Set<Role> roles = EnumSet.copyOf(earlier.roles());
        boolean agentBefore = earlier.runsTasks();
        boolean fresh = roles.addAll(host.roles());
        unclear |= !fresh || (agentBefore && host.runsTasks());
        if (!fresh) {
            problems.add(new Problem(
                    host.line(),
                    "host " + host + " is in " + key + " twice, first in line " + earlier.line() + "; remove one"));
        } else if (agentBefore && host.runsTasks()) {
            problems.add(new Problem(
                    host.line(),
                    "host " + host + " is both an agent and a public agent (line " + earlier.line()
                            + "); expected only one"));
        } else {
            hosts.put(host.address(), merged(earlier, host, roles));
        }
    }

    private static HostSpec merged(HostSpec earlier, HostSpec host, Set<Role> roles) {
        Map<String, String> attributes = new LinkedHashMap<>(earlier.attributes());
        attributes.putAll(host.attributes());
        return new HostSpec(
                host.address(),
                roles,
                earlier.sshUser().or(host::sshUser),
                earlier.sshPort().isPresent() ? earlier.sshPort() : host.sshPort(),
                attributes,
                earlier.resources().or(host::resources),
                earlier.line());
    }

    /** Host names are case-insensitive. */
    List<String> duplicates() {
        List<String> alike = new ArrayList<>();
        List<String> names = List.copyOf(hosts.keySet());
        for (int i = 0; i < names.size(); i++) {
            for (int j = i + 1; j < names.size(); j++) {
                if (names.get(i).equalsIgnoreCase(names.get(j))) {
                    alike.add(names.get(i) + " and " + names.get(j));
                }
            }
        }
        return alike;
    }
}
