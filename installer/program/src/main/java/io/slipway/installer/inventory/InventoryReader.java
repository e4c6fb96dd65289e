package io.slipway.installer.inventory;

import io.slipway.runtime.text.Cidr;
import io.slipway.runtime.words.Suggestions;
import io.slipway.yaml.Yaml;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Reads {@code cluster.yaml}, which can also have the keys of DC/OS's {@code config.yaml}. Pure. */
public final class InventoryReader {
    private static final int ODD_MAX = 5;

    private final List<Problem> problems = new ArrayList<>();
    private final List<Problem> notes = new ArrayList<>();
    private final Map<Key, Named> given = new EnumMap<>(Key.class);
    private final Values values = new Values(problems);

    /** Agent settings from keys of DC/OS. */
    private final Map<String, String> translated = new TreeMap<>();

    private record Named(String name, Yaml value, int line) {}

    /**
     * The result.
     *
     * @param inventory present if there are no problems
     * @param problems sorted by line
     * @param notes keys that are accepted but have no effect
     */
    public record Reading(Optional<Inventory> inventory, List<Problem> problems, List<Problem> notes) {}

    private InventoryReader() {}

    /** Reads the text of the file. */
    public static Reading read(String text) {
        return new InventoryReader().reading(text);
    }

    private Reading reading(String text) {
        Map<String, Yaml> root = InventoryYaml.keys(text, problems);
        root.forEach(this::take);
        boolean readable = problems.isEmpty() || !root.isEmpty();
        Inventory inventory = inventory(readable);
        Optional<Inventory> usable = problems.isEmpty() ? Optional.of(inventory) : Optional.empty();
        return new Reading(usable, byLine(problems), byLine(notes));
    }

    private static List<Problem> byLine(List<Problem> found) {
        return found.stream().sorted(Comparator.comparingInt(Problem::line)).toList();
    }

    private void take(String name, Yaml field) {
        Optional<Key> key = Key.named(name);
        if (key.isEmpty()) {
            unknown(name, field);
            return;
        }
        Named earlier = given.putIfAbsent(key.get(), new Named(name, field, field.line()));
        if (earlier != null) {
            problems.add(new Problem(
                    field.line(),
                    name + " has the same meaning as " + earlier.name() + " in line " + earlier.line()
                            + "; remove one"));
        }
    }

    private void unknown(String name, Yaml field) {
        Optional<DcosKeys.Setting> setting = DcosKeys.Setting.named(name);
        if (setting.isPresent()) {
            translate(setting.get(), field);
        } else if (name.equals("ip_detect_contents")) {
            problems.add(
                    new Problem(field.line(), name + " is not supported; put the script itself under ip-detect: |"));
        } else if (name.equals("master_discovery")
                && Values.isText(field)
                && !field.text().equals("static")) {
            problems.add(new Problem(
                    field.line(), "master_discovery is '" + field.text() + "'; expected static, with master_list"));
        } else if (DcosKeys.why(name).isPresent()) {
            notes.add(new Problem(
                    field.line(),
                    name + " has no effect: " + DcosKeys.why(name).get().replace("`", "")));
        } else {
            List<String> known = Arrays.stream(Key.values())
                    .flatMap(key -> Stream.of(key.text(), key.dcos()))
                    .filter(one -> !one.isEmpty())
                    .toList();
            String hint = Suggestions.nearest(name, known)
                    .map(near -> "did you mean " + near + "?")
                    .orElse("see docs/reference/cluster-yaml.md for all keys");
            problems.add(new Problem(field.line(), "there is no key '" + name + "'; " + hint));
        }
    }

    private void translate(DcosKeys.Setting setting, Yaml field) {
        values.text(
                        setting.dcos(),
                        field,
                        setting.expected(),
                        text -> setting.value(text).isPresent())
                .flatMap(setting::value)
                .ifPresent(value -> translated.put(setting.setting(), value));
    }

    private Inventory inventory(boolean readable) {
        HostLists lists = new HostLists(problems);
        hosts(Key.MASTERS, Role.MASTER, lists);
        hosts(Key.AGENTS, Role.AGENT, lists);
        hosts(Key.PUBLIC_AGENTS, Role.PUBLIC_AGENT, lists);
        List<HostSpec> hosts = lists.hosts();
        if (readable) {
            checkHosts(lists, hosts);
        }
        return new Inventory(
                text(Key.CLUSTER_NAME, "1 to 40 letters, digits and dashes", InventoryReader::isName)
                        .orElse("slipway"),
                hosts,
                ssh(),
                ports(),
                proxy(),
                text(Key.IP_DETECT, "a shell script", text -> !text.isBlank()),
                ipDetectFile(),
                file(Key.ARCHIVE),
                text(Key.RELEASE_KEY, Key.RELEASE_KEY.expected(), text -> text.matches("RW[A-Za-z0-9+/]{54}")),
                text(Key.JAVA_HOME, "a folder such as /usr/lib/jvm/java-25", text -> text.startsWith("/")),
                settings(Key.MASTER_SETTINGS, io.slipway.settings.Role.MASTER),
                agentSettings(),
                flag(Key.TLS_AND_LOGIN),
                text(Key.ADMIN_USER, "a user id other than " + Inventory.OWN_ACCOUNT, InventoryReader::isAdmin)
                        .orElse("admin"),
                certificate(),
                texts(Key.RESOLVERS, "an IP address", Addresses::isIp),
                docker(),
                flag(Key.BUILDAH).orElse(false),
                flag(Key.DOCKER_REGISTRY).orElse(false),
                flag(Key.HAPROXY).orElse(false),
                flag(Key.POSTGRESQL).orElse(false),
                text(Key.FOLDER, "the name of a folder", text -> !text.isBlank()),
                flag(Key.DNS).map(on -> on ? Inventory.Names.HOSTS : Inventory.Names.NOBODY),
                network(),
                flag(Key.SEAL_LOG_KEY).orElse(false),
                text(
                        Key.MASTERS_ADDRESS,
                        "an IPv4 address that no host has",
                        text -> Cidr.isAddress(text)
                                && hosts.stream()
                                        .noneMatch(host -> host.address().equals(text))));
    }

    /** Reads the {@link NetworkSettings#lines} that the installer has saved. */
    public static NetworkSettings readNetwork(String text) {
        InventoryReader reader = new InventoryReader();
        InventoryYaml.keys(text, reader.problems).forEach(reader::take);
        return reader.network();
    }

    private NetworkSettings network() {
        Optional<Boolean> on = flag(Key.NETWORK);
        boolean off = on.equals(Optional.of(false));
        return new NetworkSettings(
                on,
                text(
                        Key.NETWORK_RANGE,
                        "a private network from /10 to /23, such as 10.200.0.0/14",
                        InventoryReader::isRange),
                value(
                        Key.NETWORK_MTU,
                        named -> values.whole(named.name(), named.value(), NetworkSettings.LEAST_MTU, 9000, 1500)),
                flag(Key.NETWORK_WIREGUARD),
                mode(Key.NETWORK_TEAMS, off),
                mode(Key.NETWORK_PORTS, off),
                value(
                        Key.OPEN_PORTS,
                        any -> texts(Key.OPEN_PORTS, Key.OPEN_PORTS.expected(), InventoryReader::isPorts).stream()
                                .distinct()
                                .toList()));
    }

    private Optional<NetworkSettings.Teams> mode(Key key, boolean off) {
        return text(
                        key,
                        off ? "open with 'network: false'" : key.expected(),
                        text -> text.matches(off ? "open" : "open|report|closed"))
                .map(NetworkSettings.Teams::of);
    }

    private static boolean isPorts(String text) {
        return !text.contains("/") && PortText.isValid(text);
    }

    private static boolean isRange(String text) {
        return Cidr.read(text)
                .filter(range -> range.isAligned() && range.bits() >= 10 && range.bits() <= 23)
                .filter(range -> Stream.of("10.0.0.0/8", "172.16.0.0/12", "192.168.0.0/16", "100.64.0.0/10")
                        .map(Cidr::of)
                        .anyMatch(block -> block.overlaps(range) && block.bits() <= range.bits()))
                .isPresent();
    }

    private Optional<Inventory.Docker> docker() {
        boolean on = flag(Key.DOCKER).orElse(false);
        List<String> insecure = texts(
                Key.INSECURE_REGISTRIES,
                on ? "host:port without http://, or a network such as 10.0.0.0/16" : "none without 'docker: true'",
                text -> on && text.matches("[A-Za-z0-9.-]+(:[0-9]{1,5}|/[0-9]{1,2})?"));
        return on ? Optional.of(new Inventory.Docker(insecure)) : Optional.empty();
    }

    private void hosts(Key key, Role role, HostLists lists) {
        Named named = given.get(key);
        if (named != null) {
            lists.add(named.name(), role, named.value());
        }
    }

    private void checkHosts(HostLists lists, List<HostSpec> hosts) {
        int line = line(Key.MASTERS);
        long masters = hosts.stream().filter(HostSpec::isMaster).count();
        if (lists.isUnclear()) {
            return; // the number of hosts and duplicates are unknown
        }
        if (masters == 0) {
            problems.add(new Problem(line, "there are no masters; expected, for example, masters: [10.0.0.1]"));
        } else if (masters > ODD_MAX || masters % 2 == 0) {
            problems.add(new Problem(
                    line, "there are " + masters + " masters; expected 1, 3 or 5, so that a majority can decide"));
        }
        if (hosts.stream().noneMatch(HostSpec::runsTasks)) {
            notes.add(new Problem(0, "there are no agents, so no tasks can run; add some under agents"));
        }
        lists.duplicates().forEach(both -> problems.add(new Problem(line, both + " are the same host; remove one")));
    }

    private Optional<Boolean> flag(Key key) {
        return text(key, "true or false", text -> text.matches("(?i)true|false"))
                .map(Boolean::valueOf);
    }

    private SshSettings ssh() {
        SshSettings defaults = SshSettings.DEFAULTS;
        return new SshSettings(
                text(Key.SSH_USER, "a user", InventoryReader::isUser).orElse(defaults.user()),
                port(Key.SSH_PORT, defaults.port()),
                file(Key.SSH_KEY),
                text(
                        Key.SSH_JUMP_HOST,
                        "a host such as admin@bastion.example:22",
                        text -> text.matches("([^@\\s]+@)?[^@\\s:]+(:[0-9]{1,5})?")),
                file(Key.SSH_KNOWN_HOSTS),
                value(
                                Key.SSH_CONNECT_TIMEOUT,
                                named -> values.span(named.name(), named.value(), defaults.connectTimeout()))
                        .orElse(defaults.connectTimeout()),
                value(Key.COMMAND_TIMEOUT, named -> values.span(named.name(), named.value(), defaults.commandTimeout()))
                        .orElse(defaults.commandTimeout()),
                value(Key.PARALLEL, named -> values.whole(named.name(), named.value(), 1, 200, defaults.parallel()))
                        .orElse(defaults.parallel()),
                flag(Key.SSH_FORWARD_AGENT).orElse(defaults.forwardAgent()));
    }

    private Ports ports() {
        Map<Integer, Key> taken = new LinkedHashMap<>();
        Ports defaults = Ports.DEFAULTS;
        return new Ports(
                ownPort(Key.FRONT_DOOR_PORT, defaults.frontDoor(), taken),
                ownPort(Key.LOG_PORT, defaults.log(), taken),
                ownPort(Key.AGENT_PORT, defaults.agent(), taken),
                ownPort(Key.TASK_PORT, defaults.task(), taken));
    }

    private int ownPort(Key key, int defaultValue, Map<Integer, Key> taken) {
        int port = port(key, defaultValue);
        Key other = taken.putIfAbsent(port, key);
        if (other != null) {
            problems.add(new Problem(
                    Math.max(line(key), line(other)),
                    other.text() + " and " + key.text() + " are both " + port + "; expected different ports"));
        }
        return port;
    }

    private Optional<String> ipDetectFile() {
        Optional<String> file = file(Key.IP_DETECT_FILE);
        if (file.isPresent() && given.containsKey(Key.IP_DETECT)) {
            problems.add(new Problem(
                    Math.max(line(Key.IP_DETECT), line(Key.IP_DETECT_FILE)),
                    "ip-detect and ip-detect-file are both set; remove one"));
        }
        return file;
    }

    /** Settings with the agent's own names take precedence over those with DC/OS names. */
    private Map<String, String> agentSettings() {
        Map<String, String> settings = new TreeMap<>(translated);
        settings.putAll(settings(Key.AGENT_SETTINGS, io.slipway.settings.Role.AGENT));
        if (settings.getOrDefault("log-syslog", "").startsWith("udp:")) {
            notes.add(new Problem(
                    line(Key.AGENT_SETTINGS), "log-syslog: UDP loses lines, and nothing can report that; use tcp://"));
        }
        return settings;
    }

    private Proxy proxy() {
        Proxy named = namedProxy();
        Optional<Boolean> used = flag(Key.USE_PROXY);
        if (used.filter(Boolean::booleanValue).isPresent() && !named.isSet()) {
            problems.add(new Problem(line(Key.USE_PROXY), "use-proxy is true, but there is no proxy; set http-proxy"));
        }
        return used.orElse(true) ? named : Proxy.NONE;
    }

    private Proxy namedProxy() {
        String expected = "a URL such as http://proxy.example:3128";
        return new Proxy(
                text(Key.HTTP_PROXY, expected, text -> text.matches("https?://\\S+"))
                        .orElse(""),
                text(Key.HTTPS_PROXY, expected, text -> text.matches("https?://\\S+"))
                        .orElse(""),
                texts(Key.NO_PROXY, "a name or an address", text -> !text.contains(" ")));
    }

    private Optional<Inventory.Certificate> certificate() {
        Optional<String> chain = file(Key.CERTIFICATE);
        Optional<String> key = file(Key.CERTIFICATE_KEY);
        if (chain.isPresent() != key.isPresent()) {
            problems.add(new Problem(
                    Math.max(line(Key.CERTIFICATE), line(Key.CERTIFICATE_KEY)),
                    "tls-certificate and tls-key have to be set together"));
        }
        return chain.flatMap(one -> key.map(other -> new Inventory.Certificate(one, other)));
    }

    private Optional<String> text(Key key, String expected, java.util.function.Predicate<String> fits) {
        return value(key, named -> values.text(named.name(), named.value(), expected, fits))
                .flatMap(Function.identity());
    }

    private Optional<String> file(Key key) {
        return text(key, "the name of a file", text -> !text.isBlank());
    }

    private int port(Key key, int defaultValue) {
        return value(key, named -> values.port(named.name(), named.value(), defaultValue))
                .orElse(defaultValue);
    }

    private List<String> texts(Key key, String expected, java.util.function.Predicate<String> fits) {
        return value(key, named -> values.texts(named.name(), named.value(), expected, fits))
                .orElse(List.of());
    }

    private Map<String, String> settings(Key key, io.slipway.settings.Role role) {
        Map<String, String> settings = new TreeMap<>();
        value(key, named -> values.map(named.name(), named.value()))
                .orElse(Map.of())
                .forEach((name, one) -> {
                    settings.put(name, one.text());
                    DaemonSettings.wrong(role, name, one.text())
                            .ifPresent(why -> problems.add(new Problem(one.line(), key.text() + ": " + why)));
                });
        return settings;
    }

    private <T> Optional<T> value(Key key, Function<Named, T> read) {
        @Nullable Named named = given.get(key);
        return named == null ? Optional.empty() : Optional.of(read.apply(named));
    }

    private int line(Key key) {
        @Nullable Named named = given.get(key);
        return named == null ? 0 : named.line();
    }

    static boolean isUser(String text) {
        return text.matches("[A-Za-z_][A-Za-z0-9_.@-]{0,63}");
    }

    private static boolean isAdmin(String text) {
        return isUser(text) && !text.startsWith("_") && !text.equals(Inventory.OWN_ACCOUNT);
    }

    private static boolean isName(String text) {
        return text.matches("[A-Za-z0-9]([A-Za-z0-9-]{0,38}[A-Za-z0-9])?");
    }
}
