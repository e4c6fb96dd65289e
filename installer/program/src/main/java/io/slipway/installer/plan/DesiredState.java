package io.slipway.installer.plan;

import io.slipway.installer.inventory.Inventory;
import io.slipway.installer.inventory.Proxy;
import io.slipway.installer.inventory.Role;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** The desired state of the hosts. Pure. */
public final class DesiredState {
    private static final String MASTER_USER = "slipway";
    private static final String LOOPBACK = "127.0.0.1";
    private static final String ALLOW_HOST = "allow-host";

    private final Inventory inventory;
    private final List<Node> nodes;
    private final ReleaseId release;
    private final Secrets secrets;
    private final Set<String> joined;
    private final Map<String, String> numbers;

    /**
     * @param nodes all hosts of the cluster, including those that are not changed now
     * @param joined masters that joined the cluster later, as named in {@code cluster.yaml}
     * @param numbers the IPv4 addresses of hosts that have names
     */
    public DesiredState(
            Inventory inventory,
            List<Node> nodes,
            ReleaseId release,
            Secrets secrets,
            Set<String> joined,
            Map<String, String> numbers) {
        this.numbers = Map.copyOf(numbers);
        this.joined = Set.copyOf(joined);
        this.inventory = inventory;
        this.nodes = List.copyOf(nodes);
        this.release = release;
        this.secrets = secrets;
    }

    /** The items for one host, in order of their dependencies. */
    public List<Item> on(Node node) {
        List<Item> items = new ArrayList<>();
        if (node.spec().isMaster()) {
            items.add(new Item.User(MASTER_USER, Layout.LIB + "/master"));
        }
        items.add(new Item.Folder(Layout.LIB, "root", "755"));
        items.add(new Item.Folder(Layout.ETC, "root", "755"));
        items.add(new Item.Folder(Layout.OPT, "root", "755"));
        items.add(new Item.Folder(Layout.OPT + "/releases", "root", "755"));
        items.add(proxy());
        items.add(new Item.Release(Layout.release(release.id()), release.archive()));
        items.add(new Item.TextFile(
                "/etc/systemd/journald.conf.d/slipway.conf", "root", "644", Units.journal(), false, false));
        List<Item> services = new ArrayList<>();
        if (node.spec().isMaster()) {
            services.add(daemon(items, "master", MASTER_USER, masterSettings(node), node));
            items.add(address(node));
            if (sealsLogKey()) {
                services.add(new Item.NoFile(Layout.LOG_KEY));
            }
        }
        if (node.spec().runsTasks()) {
            inventory.docker().map(this::engine).ifPresent(items::add);
            if (inventory.buildah()) {
                items.add(Item.Program.BUILDAH);
            }
            if (inventory.dockerRegistry()) {
                items.add(Item.Program.REGISTRY);
            }
            if (inventory.haproxy() && inventory.edgeHosts().contains(node.spec())) {
                items.add(Item.Program.HAPROXY);
            }
            services.add(daemon(items, "agent", "root", agentSettings(node), node));
        }
        items.add(new Item.Resolver(inventory.dns() ? nameServers(node) : List.of()));
        items.add(new Item.Link(Layout.CURRENT, Layout.release(release.id())));
        items.addAll(services);
        return List.copyOf(items);
    }

    /** Its own, and a master's for the time of a restart. A resolver has room for three, and keeps an earlier one. */
    private List<String> nameServers(Node node) {

        List<String> others = masters().stream()
                .map(Node::address)
                .filter(address -> !address.equals(node.address()))
                .toList();
        List<String> servers = others.isEmpty()
                ? List.of(node.address())
                : List.of(
                        node.address(), others.get(Math.floorMod(node.address().hashCode(), others.size())));
        return servers.stream()
                .map(server -> numbers.getOrDefault(server, server))
                .toList();
    }

    private Item address(Node node) {
        UnaryOperator<String> number = name -> numbers.getOrDefault(name, name);
        return inventory
                .mastersAddress()
                .map(shared -> new Item.Address(
                        shared,
                        number.apply(node.address()),
                        masters().stream()
                                .map(Node::address)
                                .filter(other -> !other.equals(node.address()))
                                .map(number)
                                .toList(),
                        (tls() ? "https://" : "http://") + LOOPBACK + ":"
                                + inventory.ports().frontDoor()))
                .orElse(Item.Address.NONE);
    }

    private Item engine(Inventory.Docker docker) {
        String insecure =
                docker.insecureRegistries().stream().map(one -> '"' + one + '"').collect(Collectors.joining(", "));
        // Only a change of the first line restarts the engine, so that a new host does not restart all others.
        Proxy proxy = inventory.proxy();
        String variables = proxy.isSet()
                ? "# " + Item.sha256(proxy.http() + " " + proxy.https() + " " + proxy.none()) + "\n"
                        + Units.environment(proxyVariables())
                : "";
        return new Item.Engine("{\"live-restore\": true, \"insecure-registries\": [" + insecure + "]}\n", variables);
    }

    private Item daemon(List<Item> items, String role, String owner, Map<String, String> settings, Node node) {
        List<Item> inputs = new ArrayList<>();
        // Tasks of other users reach their sandboxes through the agent's folder.
        items.add(new Item.Folder(Layout.LIB + "/" + role, owner, role.equals("agent") ? "711" : "700"));
        secrets.tls().ifPresent(tls -> certificates(items, tls, role, owner, settings, node));
        if (role.equals("master") && sealsLogKey()) {
            inputs.add(
                    new Item.SealedFile(Layout.SEALED_LOG_KEY, secrets.logKeys().text()));
        } else if (role.equals("master") && !secrets.logKeys().isEmpty()) { // it reads new keys without a restart
            items.add(new Item.TextFile(
                    Layout.LOG_KEY, owner, "600", secrets.logKeys().text(), true, false));
            settings.put("log-key-file", Layout.LOG_KEY);
        }
        inputs.add(new Item.TextFile(Layout.settings(role), owner, "600", conf(settings), true, true));
        inputs.add(new Item.TextFile(
                Layout.unitFile(role),
                "root",
                "644",
                role.equals("master")
                        ? Units.master(
                                node,
                                inventory.ports(),
                                inventory.containerDns(),
                                inventory.proxy().isSet(),
                                sealsLogKey())
                        : Units.agent(node, inventory.proxy().isSet()),
                false,
                true));
        items.addAll(inputs);
        List<Item> all = new ArrayList<>(inputs);
        if (inventory.proxy().isSet()) {
            all.add(proxy());
        }
        if (role.equals("agent")) { // it looks for an engine when it starts
            inventory.docker().map(this::engine).ifPresent(all::add);
            if (inventory.buildah()) {
                all.add(Item.Program.BUILDAH);
            }
        }
        all.add(new Item.Link(Layout.CURRENT, Layout.release(release.id())));
        return new Item.Service(Layout.unit(role), Item.digest(all));
    }

    /** Daemons reload certificates themselves, so a new certificate does not restart them. */
    private static void certificates(
            List<Item> items, Secrets.Tls tls, String role, String owner, Map<String, String> settings, Node node) {
        String folder = Layout.tls(role);
        settings.put("tls-folder", folder);
        items.add(new Item.Folder(Layout.ETC + "/tls", "root", "755"));
        items.add(new Item.Folder(folder, owner, "700"));
        tls.of(role, node).forEach(file -> items.add(certificate(folder, owner, file)));
        if (role.equals("agent")) {
            settings.put("join-token-file", Layout.JOIN_TOKEN);
            return;
        }
        String admin = Layout.ETC + "/initial-admin";
        settings.put("initial-admin-file", admin);
        items.add(new Item.TextFile(admin, owner, "600", tls.firstAdmin() + "\n", true, false));
        tls.frontDoor().ifPresent(door -> {
            settings.put("tls-certificate", folder + "/" + door.chain().name());
            settings.put("tls-key", folder + "/" + door.key().name());
            items.add(certificate(folder, owner, door.chain()));
            items.add(certificate(folder, owner, door.key()));
            settings.merge(ALLOW_HOST, String.join(",", door.names()), (one, other) -> one + "," + other);
        });
    }

    private static Item certificate(String folder, String owner, Secrets.TlsFile file) {
        return new Item.TextFile(
                folder + "/" + file.name(), owner, file.secret() ? "600" : "644", file.content(), file.secret(), false);
    }

    private boolean sealsLogKey() {
        return inventory.sealLogKey() && !secrets.logKeys().isEmpty();
    }

    private boolean tls() {
        return secrets.tls().isPresent();
    }

    private Map<String, String> masterSettings(Node node) {
        Map<String, String> settings = listening("master", node);
        settings.put("port", String.valueOf(inventory.ports().frontDoor()));
        settings.put("cluster-id", secrets.clusterId());
        settings.put("cluster-name", inventory.clusterName());
        settings.put("member-id", node.memberId());
        settings.put(
                "members",
                masters().stream()
                        .map(master -> master.memberId() + "@" + master.address() + ":"
                                + inventory.ports().log())
                        .collect(Collectors.joining(",")));
        inventory
                .mastersAddress()
                .ifPresent(shared -> settings.merge(ALLOW_HOST, shared, (one, more) -> one + "," + more));
        if (joined.contains(node.spec().address())) {
            settings.put("join", "true");
        }
        return with(inventory.masterSettings(), settings);
    }

    private Map<String, String> agentSettings(Node node) {
        Map<String, String> settings = listening("agent", node);
        settings.put("port", String.valueOf(inventory.ports().agent()));
        String scheme = tls() ? "https://" : "http://";
        settings.put(
                "masters",
                masters().stream()
                        .map(master -> scheme + master.address() + ":"
                                + inventory.ports().frontDoor())
                        .collect(Collectors.joining(",")));
        if (tls()) {
            settings.put("task-port", String.valueOf(inventory.ports().task()));
        }
        if (inventory.containerDns() && !node.address().equals(LOOPBACK)) {
            settings.put("container-dns", String.join(",", nameServers(node)));
        }
        if (node.spec().is(Role.PUBLIC_AGENT)) {
            settings.put("public", "true");
        }
        node.spec().resources().ifPresent(resources -> settings.put("resources", resources));
        if (!node.spec().attributes().isEmpty()) {
            settings.put(
                    "attributes",
                    new TreeMap<>(node.spec().attributes())
                            .entrySet().stream()
                                    .map(entry -> entry.getKey() + ":" + entry.getValue())
                                    .collect(Collectors.joining(";")));
        }
        return with(inventory.agentSettings(), settings);
    }

    /** Settings of the user take precedence; additional names of a host are added to those that it needs. */
    private static Map<String, String> with(Map<String, String> own, Map<String, String> settings) {
        own.forEach((key, value) ->
                settings.merge(key, value, (one, other) -> key.equals(ALLOW_HOST) ? one + "," + other : other));
        return settings;
    }

    private Map<String, String> listening(String role, Node node) {
        Map<String, String> settings = new TreeMap<>();
        settings.put("role", role);
        settings.put("home", Layout.LIB + "/" + role);
        settings.put("host", node.address().equals(LOOPBACK) ? LOOPBACK : "0.0.0.0");
        settings.put("hostname", node.address());
        if (!node.spec().address().equals(node.address())) {
            settings.put(ALLOW_HOST, node.spec().address());
        }
        if (!tls()) {
            settings.put("join-token", secrets.joinToken());
        }
        if (inventory.containerDns()) {
            settings.put("dns", "true");
        }
        if (inventory.containerDns() && !inventory.resolvers().isEmpty()) {
            settings.put("dns-upstream", String.join(",", inventory.resolvers()));
        }
        return settings;
    }

    private static String conf(Map<String, String> settings) {
        StringBuilder text =
                new StringBuilder("# Written by slipway install; changes are lost. Change cluster.yaml.\n");
        settings.forEach(
                (key, value) -> text.append(key).append(" = ").append(value).append('\n'));
        return text.toString();
    }

    private List<Node> masters() {
        return nodes.stream().filter(node -> node.spec().isMaster()).toList();
    }

    /** The file always exists: without a proxy it is empty, so that it does not keep an old password. */
    private Item proxy() {
        return new Item.TextFile(
                Layout.PROXY,
                "root",
                "600",
                Units.environment(proxyVariables()),
                true,
                inventory.proxy().isSet());
    }

    private Map<String, String> proxyVariables() {
        return inventory.proxyVariables(masters().stream().map(Node::address).toList());
    }
}
