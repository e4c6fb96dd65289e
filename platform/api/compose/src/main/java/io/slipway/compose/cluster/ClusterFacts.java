package io.slipway.compose.cluster;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.InstalledPackage;
import io.slipway.client.Job;
import io.slipway.client.Node;
import io.slipway.client.Policies;
import io.slipway.client.SlipwayClient;
import io.slipway.client.Task;
import io.slipway.client.Volumes;
import io.slipway.client.json.Json;
import io.slipway.compose.group.GroupVolumes;
import io.slipway.compose.group.HostNames;
import io.slipway.compose.group.Target;
import io.slipway.compose.group.Translation;
import java.nio.charset.StandardCharsets;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * What a Compose application finds in a cluster. See {@link Target} for the meanings.
 *
 * @param present the apps that an earlier deployment has put into the group
 * @param jobs the ids of all jobs
 * @param registry host and port of the package {@code registry}
 * @param nodeWith finds the host whose engine has a volume
 */
public record ClusterFacts(
        String group,
        boolean isAssumed,
        boolean local,
        boolean confined,
        boolean allPorts,
        List<App> present,
        List<String> jobs,
        Optional<Target.Edge> edge,
        List<String> hostOption,
        Optional<String> registry,
        List<Node> nodes,
        GroupVolumes volumes,
        Function<String, Optional<String>> nodeWith) {
    private static final String LOOPBACK = "localhost|127(\\.[0-9]+){3}";

    /** Those of an installed cluster with edge and without policies. */
    public static ClusterFacts assumed(String group, List<String> hostOption, boolean allPorts) {
        return new ClusterFacts(
                group,
                true,
                false,
                false,
                allPorts,
                List.of(),
                List.of(),
                Optional.of(edge(Json.object(), hostOption)),
                hostOption,
                Optional.empty(),
                List.of(),
                GroupVolumes.NONE,
                any -> Optional.empty());
    }

    /**
     * Asks a cluster.
     *
     * @param isLimited whether the user may only create things below some paths
     */
    public static ClusterFacts of(SlipwayClient client, String group, boolean isLimited, List<String> hostOption) {
        List<Node> nodes = client.nodes().list();

        Optional<Policies.Effective> policy =
                ifOffered(() -> Optional.of(client.policies().show(group)), Optional.empty());
        List<App> present = client.apps().withLabels(Translation.SERVICE_LABEL).stream()
                .filter(app -> app.id().matches(Pattern.quote(group) + "/[^/]+"))
                .toList();
        List<InstalledPackage> packages = client.packages().list();
        boolean local = !nodes.isEmpty()
                && nodes.stream().allMatch(node -> node.hostname().matches(LOOPBACK));
        boolean virtual = local && attribute(nodes, "container-vm").contains("lima");
        return new ClusterFacts(
                group,
                false,
                local,
                policy.filter(one -> one.enforce() && (one.confined() || isLimited))
                        .isPresent(),
                client.network().status().allPorts(),
                present,
                client.jobs().list().stream().map(Job::id).toList(),
                installed(client, packages, "edge")
                        .map(app -> edge(app.json().get("env"), hosts(hostOption, present, app))),
                hostOption,
                installed(client, packages, "registry")
                        .flatMap(app -> app.tasks().stream()
                                .filter(task -> !task.ports().isEmpty())
                                .map(task -> task.host() + ":" + task.ports().get(0))
                                .findFirst()),
                nodes,
                new GroupVolumes(client.volumes().list(group, false).volumes(), Set.of(), virtual),
                name -> client.volumes().findInEngines(group, name).volumes().stream()
                        .map(Volumes.EngineVolume::host)
                        .findFirst());
    }

    /** Returns a copy in which the group has to obey a policy. */
    public ClusterFacts asConfined() {
        return new ClusterFacts(
                group,
                isAssumed,
                local,
                true,
                allPorts,
                present,
                jobs,
                edge,
                hostOption,
                registry,
                nodes,
                volumes,
                nodeWith);
    }

    /** Those of the nodes' engines, such as {@code linux/amd64}. */
    public List<String> platforms() {
        return attribute(nodes, "container-platform");
    }

    private static List<String> attribute(List<Node> nodes, String name) {
        return nodes.stream()
                .flatMap(node -> node.attributes().getOrDefault(name, Json.MISSING).text().stream())
                .distinct()
                .sorted()
                .toList();
    }

    /** A cluster without logins has no users (404) and no policies (409), and one with them may hide things. */
    public static <T> T ifOffered(Supplier<T> request, T otherwise) {
        try {
            return request.get();
        } catch (ClientException e) {
            if (e.status() == 403 || e.status() == 404 || e.status() == 409) {
                return otherwise;
            }
            throw e;
        }
    }

    /** Whether an instance of edge works now. */
    public static boolean edgeServes(SlipwayClient client) {
        return installed(client, client.packages().list(), "edge").stream()
                .flatMap(edge -> edge.tasks().stream()
                        .filter(task -> task.running() && task.healthy().orElse(!edge.hasHealthChecks())))
                .findAny()
                .isPresent();
    }

    private static Optional<App> installed(SlipwayClient client, List<InstalledPackage> packages, String name) {
        return Stream.concat(
                        Stream.of("/" + name),
                        packages.stream().filter(one -> one.name().equals(name)).map(InstalledPackage::appId))
                .flatMap(id -> ifOffered(() -> client.apps().find(id), Optional.<App>empty()).stream())
                .findFirst();
    }

    private static Target.Edge edge(Json variables, List<String> hosts) {
        return new Target.Edge(
                variables.get("EDGE_GROUP").text("").matches("[\\w.-]+")
                        ? variables.get("EDGE_GROUP").text("")
                        : "external",
                port(variables.get("EDGE_HTTP_PORT"), 80),
                port(variables.get("EDGE_HTTPS_PORT"), 443),
                hosts);
    }

    private static int port(Json variable, int otherwise) {
        return variable.text()
                .filter(text -> text.matches("[0-9]{1,5}"))
                .map(Integer::valueOf)
                .orElse(otherwise);
    }

    /** Hosts stay, so that a deployment without the option does not take the site away. */
    private static List<String> hosts(List<String> hostOption, List<App> present, App edge) {
        return !hostOption.isEmpty()
                ? hostOption
                : present.stream()
                        .filter(app -> !app.labels().containsKey(HostNames.LABEL))
                        .flatMap(app -> app.labels().entrySet().stream()
                                .filter(label -> label.getKey().matches("HAPROXY_[0-9]+_VHOST"))
                                .filter(label -> "0"
                                        .equals(app.labels().get(label.getKey().replace("VHOST", "PORT")))))
                        .map(label -> List.of(label.getValue().split(",")))
                        .findFirst()
                        .orElseGet(() -> edge.tasks().stream()
                                .map(Task::host)
                                .distinct()
                                .sorted()
                                .toList());
    }

    /**
     * The node that has the data. The first choice ignores the load, so a group that was removed finds it again.
     */
    Optional<String> sharedNode(String name) {
        return present.stream()
                .filter(app -> app.json().at("container", "volumes").items().stream()
                        .anyMatch(volume -> volume.get("external").isObject()))
                .flatMap(app -> app.json().get("constraints").items().stream())
                .map(Json::texts)
                .filter(rule -> rule.size() == 3 && rule.subList(0, 2).equals(List.of("hostname", "IS")))
                .map(rule -> rule.get(2))
                .findFirst()
                .or(() -> nodeWith.apply(name))
                .or(() -> nodes.stream()
                        .filter(node -> node.state().equals("active")
                                && node.attributes().containsKey("container-engine"))
                        .max(Comparator.comparing((Node node) -> !node.isPublic())
                                .thenComparingDouble(node -> Math.rint(node.total("mem") / 1024))
                                .thenComparing(node -> UUID.nameUUIDFromBytes(
                                        (group + node.hostname()).getBytes(StandardCharsets.UTF_8))))
                        .map(Node::hostname));
    }
}
