package io.slipway.topology.network.leader;

import io.slipway.client.Network;
import io.slipway.http.paths.Sight;
import io.slipway.marathonapi.ApiError;
import io.slipway.master.view.AgentView;
import io.slipway.master.view.MasterView;
import io.slipway.mesosapi.AgentId;
import io.slipway.mesosapi.DiscoveryInfo;
import io.slipway.mesosapi.TaskInfo;
import io.slipway.mesosapi.TaskOwner;
import io.slipway.mesosapi.TaskState;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.runtime.text.Cidr;
import io.slipway.topology.network.plan.Audience;
import io.slipway.topology.network.plan.NetworkPlan;
import io.slipway.topology.network.plan.NodeReport;
import io.slipway.topology.network.plan.Party;
import io.slipway.topology.network.plan.Peer;
import io.slipway.topology.network.plan.Share;
import io.slipway.topology.network.plan.TeamMode;
import io.slipway.topology.network.plan.Tenant;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says who reaches whom at one moment, as far as a caller may know. For one thread; blocks. */
final class Explanations {
    private static final int TRIED_MAX = 16;

    private final Survey survey;
    private final Sight sight;
    private final NetworkPlan plan;
    private final List<Placed> tasks;

    /** A running task. Its node's address is {@code node}, and its own may be empty. */
    private record Placed(Tenant tenant, AgentInfo agent, String node, String address, Set<Integer> onlyUdp) {}

    Explanations(Survey survey, Sight sight) {
        this.survey = survey;
        this.sight = sight;
        this.plan = survey.network().plan();
        MasterView view = survey.network().cluster().view().join();
        Map<AgentId, AgentInfo> agents =
                view.agents().stream().collect(Collectors.toMap(AgentView::id, AgentView::info));
        this.tasks = view.frameworks().stream()
                .flatMap(framework -> framework.tasks().stream())
                .filter(task -> task.state() == TaskState.TASK_RUNNING)
                .flatMap(task -> Stream.ofNullable(agents.get(task.agentId()))
                        .map(agent -> new Placed(
                                Tenant.of(task.info()),
                                agent,
                                survey.address(agent.hostname()),
                                task.address(),
                                onlyUdp(task.info()))))
                .sorted(Comparator.comparing(one -> one.tenant().path()))
                .toList();
    }

    private static Set<Integer> onlyUdp(TaskInfo task) {
        Map<Boolean, Set<Integer>> byUdp = Stream.ofNullable(task.discovery())
                .flatMap(all -> all.ports().stream())
                .collect(Collectors.partitioningBy(
                        port -> port.protocol().equals("udp"),
                        Collectors.mapping(DiscoveryInfo.Port::number, Collectors.toSet())));
        return byUdp.getOrDefault(true, Set.of()).stream()
                .filter(port -> !byUdp.getOrDefault(false, Set.of()).contains(port))
                .collect(Collectors.toSet());
    }

    /**
     * Judges by the plan, and has an agent try what is allowed.
     *
     * @param from a path, a team or {@code OUTSIDE}
     * @param to a path or an address, with a port after a colon or without
     */
    Network.Check check(String from, String to) {
        String[] target = (to + ":").split(":", 3);
        List<Placed> servers = tasks.stream()
                .filter(task -> Cidr.isAddress(target[0])
                        ? isAt(task, target[0], target[1])
                        : task.tenant().isWithin(path(target[0])))
                .toList();
        if (servers.isEmpty()) {
            throw new ApiError(
                    404,
                    "no task runs at '" + to
                            + "'; expected the path of a running app, pod, job"
                            + " or group, or an address, such as /bank/db:5432");
        }
        Optional<Placed> client = tasks.stream()
                .filter(task -> task.tenant().isWithin(path(from)))
                .min(Comparator.comparing(task -> !plan.party(from)
                        .map(Party::uid)
                        .equals(Optional.of(task.tenant().uid()))));
        int sender = sender(from, client);
        if (!sight.sees(path(from.split(":", 2)[0]))
                && !sight.sees(servers.get(0).tenant().path())) {
            throw new ApiError(403, Sight.hidden("the way from " + from + " to " + to));
        }
        List<List<Network.Way>> judged = servers.stream()
                .map(server -> ports(server, target[1]).stream()
                        .map(port -> judge(sender, server, port))
                        .toList())
                .toList();
        Map<String, String> silent = tried(
                client.orElse(servers.get(0)),
                judged.stream()
                        .flatMap(List::stream)
                        .filter(Network.Way::reaches)
                        .map(Network.Way::address)
                        .filter(address -> address.matches(".*:[1-9][0-9]*"))
                        .limit(TRIED_MAX)
                        .toList());
        List<List<Network.Way>> ways = judged.stream()
                .map(ofTask -> ofTask.stream()
                        .map(way -> silent.containsKey(way.address())
                                ? new Network.Way(
                                        way.to(),
                                        way.node(),
                                        way.port(),
                                        way.address(),
                                        false,
                                        "it is allowed, but " + silent.get(way.address()),
                                        "")
                                : way)
                        .toList())
                .toList();
        return new Network.Check(
                from,
                to,
                ways.stream().allMatch(ofTask -> ofTask.stream().anyMatch(Network.Way::reaches)),
                servers.stream()
                        .flatMap(server -> ports(server, target[1]).stream())
                        .anyMatch(Tenant.Port::routed),
                ways.stream().flatMap(List::stream).toList());
    }

    private int sender(String from, Optional<Placed> client) {
        return from.equals(Share.OUTSIDE)
                ? Party.OUTSIDE
                : client.map(task -> new Audience(plan, task.tenant()).id())
                        .or(() -> plan.party(from).map(Party::id))
                        .orElseThrow(() -> new ApiError(
                                404,
                                "'" + from + "' is in no team and has no running task;"
                                        + " expected a team, a path such as /shop/api, or OUTSIDE"));
    }

    private Map<String, String> tried(Placed client, List<String> addresses) {
        return plan.peers().isEmpty()
                ? Map.of()
                : survey.ask(
                                client.agent(),
                                new NodeReport.Question(plan.settings(), client.node(), List.of(), addresses, false))
                        .join()
                        .report()
                        .map(NodeReport::silent)
                        .orElse(Map.of());
    }

    private static String path(String given) {
        return TaskOwner.ofApp(given).path();
    }

    private static boolean isAt(Placed task, String address, String port) {
        return task.address().equals(address)
                || (task.node().equals(address)
                        && task.tenant().ports().stream()
                                .anyMatch(one -> String.valueOf(one.host()).equals(port)));
    }

    private List<Tenant.Port> ports(Placed task, String word) {
        List<Tenant.Port> named = new Audience(plan, task.tenant())
                .ports().stream()
                        .filter(port -> word.isEmpty() || port.isCalled(word))
                        .toList();
        if (named.isEmpty() && !(word.matches("[0-9]{0,5}") && Integer.parseInt("0" + word) <= Character.MAX_VALUE)) {
            throw new ApiError(
                    404, task.tenant().path() + " has no port '" + word + "'; expected the name of one, or a number");
        }
        return named.isEmpty() ? List.of(Tenant.Port.undeclared(Integer.parseInt("0" + word))) : named;
    }

    private Network.Way judge(int sender, Placed server, Tenant.Port port) {
        Tenant tenant = server.tenant();
        boolean direct = !server.address().isEmpty() && sender != Party.OUTSIDE;
        int number = direct || port.host() == 0 ? port.inside() : port.host();
        String address = (direct ? server.address() : server.node())
                + (number == 0 ? "" : ":" + number)
                + (server.onlyUdp().contains(port.host() > 0 ? port.host() : port.inside()) ? "/udp" : "");
        String node = server.agent().hostname();
        if (!direct && !tenant.isOnHost() && port.host() == 0) {
            return new Network.Way(
                    tenant.path(),
                    node,
                    port.inside(),
                    "",
                    false,
                    sender == Party.OUTSIDE
                            ? "only its container has the port; publish it"
                            : "only its container has the port, and that is not on the container network;"
                                    + " give the port a hostPort, or restart the app while the network is on",
                    "");
        }
        Audience audience = new Audience(plan, tenant);
        Optional<String> allowed = audience.reason(sender, port);
        boolean undeclared = tenant.isOnHost() && port.host() == 0;
        Optional<String> refusal =
                plan.peer(node).filter(any -> allowed.isEmpty()).flatMap(peer -> refuser(peer, audience, sender, port));
        String why = undeclared
                ? ", and only a port that its definition declares can be shared"
                : ", and has not shared the port with " + plan.guestName(sender)
                        + (port.routed() ? "; but its route at edge is open to all" : "");
        return new Network.Way(
                tenant.path(),
                node,
                port.inside(),
                address,
                refusal.isEmpty(),
                allowed.or(() -> refusal.map(who -> who + why))
                        .orElse((sender == Party.OUTSIDE ? "its agent's ports" : "teams")
                                + " are not closed; if they were, it would be refused"),
                allowed.isPresent() || undeclared ? "" : fix(tenant, port, sender));
    }

    /** Returns what refuses a connection that nobody has allowed; empty if it passes all the same. */
    private Optional<String> refuser(Peer node, Audience audience, int sender, Tenant.Port port) {
        if (audience.isClosed() && plan.settings().teams() == TeamMode.CLOSED) {
            return Optional.of("its team is closed");
        }
        return Optional.of("it is closed to machines outside")
                .filter(any -> sender == Party.OUTSIDE
                        && plan.settings().ports().mode() == TeamMode.CLOSED
                        && !node.isPublic()
                        && audience.opening(port).isEmpty());
    }

    /** Returns the agents with tasks at a path. */
    List<AgentInfo> agentsOf(String path) {
        return tasks.stream()
                .filter(task -> task.tenant().isWithin(path))
                .map(Placed::agent)
                .distinct()
                .toList();
    }

    /** Returns warnings for a share whose path or ports no running task has. */
    List<String> misses(String path, List<String> ports) {
        List<Audience> shared = tasks.stream()
                .filter(task -> task.tenant().isWithin(path))
                .map(task -> new Audience(plan, task.tenant()))
                .toList();
        return shared.isEmpty()
                ? List.of("no task runs at " + path + " now; the share is for later ones")
                : ports.stream()
                        .filter(word -> shared.stream()
                                .flatMap(one -> one.ports().stream())
                                .noneMatch(port -> port.isCalled(word)))
                        .map(word ->
                                "no task at " + path + " has the port " + word + "; use the name of a declared port")
                        .toList();
    }

    /** The number of a host port changes with each task, so a share needs its name. */
    private String fix(Tenant server, Tenant.Port port, int sender) {
        Optional<String> lasting = !server.isOnHost()
                        && port.inside() != port.host()
                        && (port.host() > 0 || server.ports().stream().allMatch(one -> one.host() == 0))
                ? Optional.of(String.valueOf(port.inside()))
                : port.names().stream().filter(name -> !name.isEmpty()).sorted().findFirst();
        return "slipway network share " + server.path() + " --with " + plan.guestName(sender)
                + lasting.map(word -> " --port " + word).orElse("");
    }

    /** Returns what agents have noted, without what has been allowed or removed since. The latest come first. */
    Network.Refusals refusals() {
        List<Survey.Answer> answers =
                plan.peers().isEmpty() ? List.of() : survey.ask(survey.agents(), plan.settings(), false, true);
        Set<List<Object>> seen = new HashSet<>();
        return new Network.Refusals(
                plan.settings().teams().word(),
                plan.settings().ports().mode().word(),
                answers.stream()
                        .flatMap(answer -> answer.report().stream()
                                .flatMap(report -> report.refusals().stream())
                                .flatMap(one -> refusal(answer, one).stream()))
                        .filter(one -> sight.sees(path(one.from())) || sight.sees(one.to()))
                        .sorted(Comparator.comparing(Network.Refused::last).reversed())
                        .filter(one -> seen.add(List.of(
                                one.from(),
                                one.from().equals(Share.OUTSIDE) ? one.source() : "",
                                one.to(),
                                one.port(),
                                one.protocol())))
                        .toList(),
                answers.stream()
                        .filter(answer -> answer.report().isEmpty())
                        .map(Survey.Answer::host)
                        .toList());
    }

    private Optional<Network.Refused> refusal(Survey.Answer noted, NodeReport.Refusal one) {
        String number = String.valueOf(one.port());
        boolean remote = plan.peers().stream()
                .anyMatch(peer ->
                        peer.address().equals(one.destination()) && !peer.host().equals(noted.host()));
        List<Placed> candidates = tasks.stream()
                .filter(task -> remote
                        ? isAt(task, one.destination(), number)
                        : task.tenant().path().equals(one.path()))
                .toList();
        Optional<Placed> server = candidates.stream()
                .filter(task -> task.tenant().ports().stream().anyMatch(port -> port.isCalled(number)))
                .findFirst()
                .or(() -> candidates.stream().findFirst());
        boolean gone = (one.sender() > Party.OUTSIDE && plan.party(one.sender()).isEmpty())
                || (server.isEmpty() && (remote || !one.path().isEmpty()));
        if (gone || server.filter(task -> isAllowed(one.sender(), task, number)).isPresent()) {
            return Optional.empty();
        }
        String guest = plan.guestName(one.sender());
        String from = tasks.stream()
                .filter(task ->
                        task.address().equals(one.source()) && new Audience(plan, task.tenant()).id() == one.sender())
                .map(task -> task.tenant().path())
                .findFirst()
                .orElse(one.sender() == Party.OPERATOR ? "a container outside teams" : guest);
        return Optional.of(new Network.Refused(
                from,
                one.source(),
                server.map(task -> task.tenant().path()).orElse(one.destination()),
                one.port(),
                one.protocol(),
                server.filter(any -> remote)
                        .map(task -> task.agent().hostname())
                        .orElse(noted.host()),
                one.last(),
                server.map(task -> fix(task.tenant(), ports(task, number).get(0), one.sender()))
                        .orElse("")));
    }

    /** A task that has replaced the one with that host port has other numbers, so then all of its ports count. */
    private boolean isAllowed(int sender, Placed task, String number) {
        boolean replaced =
                task.tenant().isOnHost() && task.tenant().ports().stream().noneMatch(port -> port.isCalled(number));
        return ports(task, replaced ? "" : number).stream()
                .allMatch(port ->
                        new Audience(plan, task.tenant()).reason(sender, port).isPresent());
    }
}
