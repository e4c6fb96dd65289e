package io.slipway.topology.network.leader;

import io.slipway.http.Headers;
import io.slipway.http.HttpHandler;
import io.slipway.http.HttpRequest;
import io.slipway.http.HttpResponse;
import io.slipway.http.LoopbackTransport;
import io.slipway.json.Json;
import io.slipway.master.view.AgentView;
import io.slipway.mesosapi.agent.AgentInfo;
import io.slipway.runtime.text.Cidr;
import io.slipway.runtime.time.Clock;
import io.slipway.runtime.time.Retry;
import io.slipway.topology.network.plan.NetworkPlan;
import io.slipway.topology.network.plan.NetworkSettings;
import io.slipway.topology.network.plan.NodeReport;
import io.slipway.topology.network.plan.Peer;
import io.slipway.topology.network.plan.Tenant;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Asks agents about the network, and gives them subnets. Every method blocks.
 *
 * @param routes finds the API of an agent by its id
 */
record Survey(ClusterNetwork network, Function<String, CompletionStage<Optional<HttpHandler>>> routes, Clock clock) {
    /** @param busy whether the agent is only slow, and has found no fault */
    record Lag(String host, String why, boolean busy) {
        static Lag of(Answer answer) {
            Optional<String> fault =
                    answer.report().flatMap(report -> report.faults().stream().findFirst());
            boolean busy = answer.report().isPresent() && fault.isEmpty();
            return new Lag(
                    answer.host(), busy ? "it has not applied the change yet" : fault.orElse(answer.failure()), busy);
        }

        static List<String> lines(List<Lag> all) {
            return all.stream().map(one -> one.host + ": " + one.why).toList();
        }
    }

    private static final long ANSWER_SECONDS = 8;
    private static final Duration APPLY_LIMIT = Duration.ofSeconds(10);
    /** Each agent tries so many of the following ones, which finds a closed firewall on any host. */
    private static final int NEIGHBOURS = 3;

    /**
     * What one agent has answered.
     *
     * @param failure why there is no report
     * @param unable whether it has answered, but does not know the network
     */
    record Answer(AgentInfo agent, String address, Optional<NodeReport> report, String failure, boolean unable) {
        String host() {
            return agent.hostname();
        }

        List<String> obstacles() {
            return report.map(NodeReport::obstacles).orElse(List.of(failure));
        }
    }

    /** Returns the registered agents. */
    List<AgentInfo> agents() {
        return network.cluster().view().join().agents().stream()
                .map(AgentView::info)
                .sorted(Comparator.comparing(AgentInfo::hostname))
                .toList();
    }

    String address(String host) {
        return network.cluster().zone().addresses(host).stream()
                .filter(Cidr::isAddress)
                .findFirst()
                .orElse("");
    }

    /** Asks these agents at once. With {@code probe} they send packets to each other. */
    List<Answer> ask(List<AgentInfo> agents, NetworkSettings settings, boolean probe, boolean refusals) {
        return IntStream.range(0, agents.size())
                .mapToObj(i -> ask(
                        agents.get(i),
                        new NodeReport.Question(
                                settings,
                                address(agents.get(i).hostname()),
                                IntStream.rangeClosed(1, probe ? Math.min(NEIGHBOURS, agents.size() - 1) : 0)
                                        .mapToObj(step -> agents.get((i + step) % agents.size())
                                                .hostname())
                                        .toList(),
                                List.of(),
                                refusals)))
                .toList()
                .stream()
                .map(CompletableFuture::join)
                .toList();
    }

    /** The same, but once more if an agent has not answered: one that is busy can miss a question. */
    List<Answer> askTwice(List<AgentInfo> agents, NetworkSettings settings, boolean probe) {
        List<Answer> answers = ask(agents, settings, probe, false);
        return answers.stream().allMatch(one -> one.report().isPresent() || one.unable())
                ? answers
                : ask(agents, settings, probe, false);
    }

    CompletableFuture<Answer> ask(AgentInfo agent, NodeReport.Question question) {
        HttpRequest request = HttpRequest.of(
                "POST",
                NodeReport.PATH,
                Headers.of("Content-Type", "application/json"),
                NetworkPlan.JSON.bytes(question));
        return routes.apply(String.valueOf(agent.id()))
                .thenCompose(found -> new LoopbackTransport(found.orElseThrow()).send(request))
                .toCompletableFuture()
                .thenApply(response -> read(agent, question.address(), response))
                .orTimeout(ANSWER_SECONDS, TimeUnit.SECONDS)
                .exceptionally(failure ->
                        new Answer(agent, question.address(), Optional.empty(), "its agent does not answer", false));
    }

    private static Answer read(AgentInfo agent, String address, HttpResponse.Full response) {
        boolean unable = response.status() == 404 || response.status() == 405;
        return response.status() == 200
                ? new Answer(
                        agent,
                        address,
                        Optional.of(NetworkPlan.JSON.read(response.body(), NodeReport.class)),
                        "",
                        false)
                : new Answer(
                        agent,
                        address,
                        Optional.empty(),
                        unable
                                ? "its agent is a part of 'slipway up'"
                                : "its agent does not answer: "
                                        + Json.parse(response.body())
                                                .path("message")
                                                .asText(),
                        unable);
    }

    /** Waits until these agents have applied the present plan or cannot, and returns what is wrong. */
    List<Lag> awaitPlan(List<AgentInfo> agents) {
        List<AgentInfo> left = new ArrayList<>(agents);
        Map<String, Lag> wrong = new TreeMap<>();
        boolean _ = Retry.doubling(Duration.ofMillis(100), Duration.ofSeconds(1))
                .within(clock, APPLY_LIMIT)
                .poll(
                        () -> {
                            for (Answer answer : ask(List.copyOf(left), network.settings(), false, false)) {
                                wrong.remove(answer.host());
                                if (!isCurrent(answer)) {
                                    wrong.put(answer.host(), Lag.of(answer));
                                }
                                if (isCurrent(answer) || answer.report().isEmpty()) {
                                    left.remove(answer.agent());
                                }
                            }
                            return left.isEmpty();
                        },
                        done -> done);
        return List.copyOf(wrong.values());
    }

    boolean isCurrent(Answer answer) {
        return answer.report()
                .filter(report -> report.version().equals(network.version()))
                .isPresent();
    }

    /** Returns what is wrong on each host. That a host is down is no fault of those that cannot reach it. */
    Map<String, List<String>> problems(List<Answer> answers) {
        Set<String> up = answers.stream()
                .filter(one -> one.report().isPresent())
                .map(Answer::host)
                .collect(Collectors.toSet());
        Set<String> joined = network.peers().stream().map(Peer::host).collect(Collectors.toSet());
        Map<String, List<String>> problems = new TreeMap<>();
        for (Answer answer : answers) {
            List<String> own = new ArrayList<>(answer.obstacles());
            answer.report().ifPresent(report -> {
                own.addAll(report.faults());
                report.silent().entrySet().stream()
                        .filter(peer -> up.contains(peer.getKey()))
                        .forEach(peer -> own.add(peer.getValue()));
            });
            if (own.isEmpty() && !joined.isEmpty() && !joined.contains(answer.host())) {
                own.add("it has no subnet: it is new, another agent has its address, or the range "
                        + network.settings().range() + " is used up");
            }
            problems.put(answer.host(), own);
        }
        return problems;
    }

    /** Returns the state with those of these agents that can have the network. Those that had a subnet come first. */
    static NetworkState admitted(NetworkState before, List<Answer> answers) {
        NetworkState state = before;
        for (Answer answer : answers.stream()
                .filter(one -> one.obstacles().isEmpty())
                .sorted(Comparator.comparing(
                        one -> one.report().flatMap(NodeReport::subnet).isEmpty()))
                .toList()) {
            NodeReport report = answer.report().orElseThrow();
            Optional<Cidr> subnet = state.subnetFor(answer.host(), report.subnet());
            if (subnet.isPresent()
                    && state.peers().values().stream()
                            .noneMatch(peer -> peer.address().equals(answer.address())
                                    && !peer.host().equals(answer.host()))) {
                state = state.withPeers(Stream.concat(
                        state.peers().values().stream(),
                        Stream.of(new Peer(
                                answer.host(),
                                answer.address(),
                                answer.agent().port(),
                                subnet.get(),
                                report.key(),
                                Tenant.privatePorts(answer.agent().resources()).ranges()))));
            }
        }
        return state;
    }
}
