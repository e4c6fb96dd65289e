package io.slipway.cli.packages;

import io.slipway.client.ClientException;
import io.slipway.client.Node;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.marathonapi.JdkRange;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds out within seconds whether a package would wait for a version of Java that no agent can get. */
public record JavaCheck(SlipwayClient client) {
    /** Each may take some seconds, and the agents of a cluster usually have the same source. */
    private static final int AGENTS_ASKED = 2;

    /**
     * What is missing, and what to do; empty if nothing is, or the cluster does not tell.
     *
     * @param name of the package
     * @param definitions its apps or groups
     */
    public Optional<String> problem(String name, List<Json> definitions) {
        return definitions.stream()
                .flatMap(JavaCheck::versions)
                .distinct()
                .flatMap(versions -> problemWith(versions)
                        .map(why -> name + " needs Java " + versions.replaceFirst("-$", " or newer") + ". " + why + ".")
                        .stream())
                .findFirst();
    }

    private static Stream<String> versions(Json definition) {
        Stream<Json> members = Stream.of("apps", "groups").flatMap(kind -> definition.get(kind).items().stream());
        return Stream.concat(
                definition.at("labels", "SLIPWAY_JDK").text().stream(), members.flatMap(JavaCheck::versions));
    }

    private Optional<String> problemWith(String versions) {
        try {
            JdkRange range = JdkRange.parse(versions);
            List<Node> agents = client.nodes().list();
            if (agents.stream().anyMatch(agent -> has(agent, "jdk", range))) {
                return Optional.empty();
            }
            List<Node> asked = agents.stream()
                    .filter(Node::active)
                    .sorted(Comparator.comparing(agent -> !has(agent, "jdk_fetch", range)))
                    .limit(AGENTS_ASKED)
                    .toList();
            Optional<String> problem = Optional.empty();
            for (Node agent : asked) {
                problem = client.nodes()
                        .javaProblem(agent.id(), versions)
                        .map(why -> "Agent " + agent.hostname() + " " + why);
                if (problem.isEmpty()) {
                    break;
                }
            }
            return problem;
        } catch (ClientException | IllegalArgumentException e) {
            return Optional.empty(); // it is only advice, and the scheduler reports an invalid label
        }
    }

    private static boolean has(Node agent, String attribute, JdkRange range) {
        Json value = agent.attributes().get(attribute);
        return value != null
                && Stream.of(value.toString().split("[^0-9]+"))
                        .anyMatch(major -> major.matches("[0-9]{1,3}") && range.contains(Integer.parseInt(major)));
    }
}
