package io.slipway.universe.edge.tls;

import io.slipway.universe.edge.route.Grants;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A certificate that edge is to have.
 *
 * @param name a host or a wildcard
 * @param byDns whether a DNS challenge may prove the name
 * @param owners the apps or the team whose problem a failure is
 */
public record Wish(String name, boolean byDns, Set<String> owners) {
    /**
     * Wildcards come first, so that their hosts need no certificates. Pure.
     *
     * <p>A DNS challenge proves nothing about an app, because the key is the operator's. So a team gets one only for
     * the hosts that are reserved for it; its other hosts must lead to edge.
     *
     * @param hosts the apps of each host
     * @param domains those that the key of the DNS provider is for
     */
    public static List<Wish> all(Map<String, Set<String>> hosts, Grants grants, List<String> domains) {
        Predicate<String> inDomains = name -> domains.stream().anyMatch(domain -> ("." + name).endsWith("." + domain));
        Map<String, Wish> wishes = new TreeMap<>();
        grants.teams()
                .forEach((team, names) -> names.stream()
                        .filter(name -> name.startsWith("*.") && inDomains.test(name))
                        .forEach(name -> wishes.merge(name, new Wish(name, true, Set.of(team)), Wish::with)));
        hosts.forEach((host, apps) -> {
            Wish wildcard = wishes.get(host.replaceFirst("^[^.]+", "*"));
            if (wildcard == null || !wildcard.byDns()) {
                boolean owned = apps.stream().allMatch(app -> grants.owns(app, host));
                wishes.put(host, new Wish(host, owned && inDomains.test(host), apps));
            }
        });
        return List.copyOf(wishes.values());
    }

    private Wish with(Wish other) {
        return new Wish(
                name,
                byDns,
                Stream.concat(owners.stream(), other.owners.stream()).collect(Collectors.toSet()));
    }

    boolean isWildcard() {
        return name.startsWith("*");
    }

    /** Its name among the secrets. */
    String secret() {
        return "acme-" + name.replace('*', '_');
    }
}
