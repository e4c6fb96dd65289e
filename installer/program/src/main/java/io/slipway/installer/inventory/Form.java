package io.slipway.installer.inventory;

import io.slipway.yaml.Yaml;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * The part of {@code cluster.yaml} that users edit in a form. The rest of the file is not changed. Pure.
 *
 * @param hosts in display order
 * @param sshKey file of the private key; empty for the SSH agent and the default files
 */
public record Form(String clusterName, List<Host> hosts, String sshUser, int sshPort, String sshKey) {
    /** Makes a defensive copy. */
    public Form {
        hosts = List.copyOf(hosts);
    }

    /** A host with its roles. */
    public record Host(String address, Set<Role> roles) {
        /** Makes a defensive copy. */
        public Host {
            roles = Set.copyOf(roles);
        }
    }

    /**
     * Reads the values from a file; missing or invalid ones get the defaults.
     *
     * @return empty if the text is not YAML
     */
    public static Optional<Form> of(String text) {
        List<Problem> problems = new ArrayList<>();
        Map<String, Yaml> root = InventoryYaml.keys(text, problems);
        if (!problems.isEmpty()) {
            return Optional.empty();
        }
        List<Host> hosts = lists(root).hosts().stream()
                .map(spec -> new Host(spec.address(), spec.roles()))
                .toList();
        return Optional.of(new Form(
                scalar(root, Key.CLUSTER_NAME).orElse("slipway"),
                hosts,
                scalar(root, Key.SSH_USER).orElse(SshSettings.DEFAULTS.user()),
                scalar(root, Key.SSH_PORT)
                        .filter(port -> port.matches("[0-9]{1,5}"))
                        .map(Integer::parseInt)
                        .orElse(SshSettings.DEFAULTS.port()),
                scalar(root, Key.SSH_KEY).orElse("")));
    }

    /** The hosts of a file, which may have other errors. */
    static HostLists lists(Map<String, Yaml> root) {
        HostLists lists = new HostLists(new ArrayList<>());
        Map<Key, Role> roles = new LinkedHashMap<>();
        roles.put(Key.MASTERS, Role.MASTER);
        roles.put(Key.AGENTS, Role.AGENT);
        roles.put(Key.PUBLIC_AGENTS, Role.PUBLIC_AGENT);
        roles.forEach((key, role) -> field(root, key).ifPresent(field -> lists.add(key.text(), role, field)));
        return lists;
    }

    private static Optional<Yaml> field(Map<String, Yaml> root, Key key) {
        return Optional.ofNullable(root.get(key.text())).or(() -> Optional.ofNullable(root.get(key.dcos())));
    }

    private static Optional<String> scalar(Map<String, Yaml> root, Key key) {
        return field(root, key).filter(Yaml::isScalar).map(Yaml::text).filter(value -> !value.isEmpty());
    }

    /**
     * Writes these values into the text of a file, whether they are valid or not.
     *
     * @return empty if the file cannot be read, or its format does not allow replacing single values
     */
    public Optional<String> into(String text) {
        Optional<Form> before = of(text);
        if (before.isEmpty()) {
            return Optional.empty();
        }
        Map<String, HostSpec> known = new LinkedHashMap<>();
        HostLists lists = lists(InventoryYaml.keys(text));
        lists.hosts().forEach(spec -> known.put(spec.address(), spec));
        String changed = text;
        for (Map.Entry<Key, String> entry :
                changes(before.get(), known, lists.isUnclear()).entrySet()) {
            changed = YamlText.replaced(changed, entry.getKey(), entry.getValue());
        }
        String fresh = changed;
        boolean wrongItself = !InventoryReader.read(fresh).problems().isEmpty();
        return of(fresh).filter(form -> wrongItself || isSame(form)).map(form -> fresh);
    }

    private boolean isSame(Form other) {
        return other.sorted().equals(sorted());
    }

    private Form sorted() {
        List<Host> all = new ArrayList<>(hosts);
        all.sort(Comparator.comparing(Host::address));
        return new Form(clusterName, all, sshUser, sshPort, sshKey);
    }

    /**
     * The changed values, as they are written after the key; empty for a key that is removed.
     *
     * @param wrong whether the file has hosts that cannot be read, and are therefore missing in the form
     */
    private Map<Key, String> changes(Form before, Map<String, HostSpec> known, boolean wrong) {
        Map<Key, String> changes = new TreeMap<>();
        if (!clusterName.equals(before.clusterName)) {
            changes.put(Key.CLUSTER_NAME, " " + YamlText.word(clusterName));
        }
        Map<Key, Role> lists =
                Map.of(Key.MASTERS, Role.MASTER, Key.AGENTS, Role.AGENT, Key.PUBLIC_AGENTS, Role.PUBLIC_AGENT);
        lists.forEach((key, role) -> {
            if (wrong || !with(role).equals(before.with(role))) {
                changes.put(key, list(role, known));
            }
        });
        if (!sshUser.equals(before.sshUser)) {
            changes.put(Key.SSH_USER, " " + YamlText.word(sshUser));
        }
        if (!sshKey.equals(before.sshKey)) {
            changes.put(Key.SSH_KEY, sshKey.isEmpty() ? "" : " " + YamlText.word(sshKey));
        }
        if (sshPort != before.sshPort) {
            changes.put(Key.SSH_PORT, " " + sshPort);
        }
        return changes;
    }

    private List<String> with(Role role) {
        return hosts.stream()
                .filter(host -> host.roles().contains(role))
                .map(Host::address)
                .toList();
    }

    /** The other settings of a host are written where it first appears. */
    private String list(Role role, Map<String, HostSpec> known) {
        List<String> addresses = with(role);
        if (addresses.isEmpty()) {
            return " []";
        }
        return addresses.stream()
                .map(address -> "\n  - " + YamlText.host(address, Optional.ofNullable(known.get(address))))
                .collect(Collectors.joining());
    }

    /** Parses roles: {@code master}, {@code agent}, {@code public agent}. */
    public static Set<Role> roles(List<String> words) {
        Set<Role> roles = EnumSet.noneOf(Role.class);
        for (Role role : Role.values()) {
            if (words.contains(role.toString())) {
                roles.add(role);
            }
        }
        return roles;
    }
}
