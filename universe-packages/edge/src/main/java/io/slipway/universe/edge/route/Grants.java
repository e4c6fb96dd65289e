package io.slipway.universe.edge.route;

import io.slipway.client.Balancers;
import io.slipway.runtime.files.Sha256;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What {@code /net/v1/grants} has: the logins of routes, and the hosts of teams.
 *
 * @param teams the reserved hosts by the path of their team
 * @param lack why the cluster has not told them; empty if it has
 */
public record Grants(List<Secret> logins, Map<String, List<String>> teams, String lack) {
    /** Of a cluster without logins of routes and without teams. */
    public static final Grants NONE = new Grants(List.of(), Map.of(), "");

    /** A secret that a version of an app names, with its logins or with what is wrong. */
    public record Secret(String app, String configuredAt, String name, Route.Login login, String problem) {}

    /** Takes those of the response. */
    public static Grants of(Balancers.Grants response) {
        return new Grants(
                response.logins().stream()
                        .map(one -> new Secret(
                                one.app(),
                                one.configuredAt(),
                                one.name(),
                                new Route.Login(digests(one.pairs()), digests(one.passwords())),
                                one.problem()))
                        .toList(),
                response.teams().stream()
                        .collect(Collectors.toMap(Balancers.TeamHosts::path, Balancers.TeamHosts::hosts)),
                "");
    }

    private static List<String> digests(List<String> list) {
        return list.stream().filter(Sha256::isOne).toList();
    }

    /** @throws IllegalArgumentException if nobody could log in; the version is then left out */
    Route.Login login(App version, String name) {
        Secret secret = logins.stream()
                .filter(one -> one.app().equals(version.id())
                        && one.configuredAt().equals(version.configuredAt())
                        && one.name().equals(name))
                .findFirst()
                .orElseThrow(() -> new IllegalArgumentException(
                        "its login is not known: " + (lack.isEmpty() ? "the cluster has not sent it" : lack)));
        if (!secret.problem().isEmpty()) {
            throw new IllegalArgumentException("its login cannot be used: " + secret.problem());
        }
        return secret.login();
    }

    /** The path of the team to which an app belongs. */
    public Optional<String> teamOf(String app) {
        return teams.keySet().stream()
                .filter(path -> (app + "/").startsWith(path + "/"))
                .findFirst();
    }

    /**
     * Whether a host is reserved for the team of an app. Apps outside teams are those of operators, and own all.
     */
    public boolean owns(String app, String host) {
        return lack.isEmpty()
                && teamOf(app)
                        .map(team -> teams.getOrDefault(team, List.of()).stream()
                                .anyMatch(name -> name.equals(host)
                                        || (name.startsWith("*") && host.endsWith(name.substring(1)))))
                        .orElse(true);
    }
}
