package io.slipway.agent.task;

import io.slipway.runtime.text.ClusterDomains;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/** The agent's proxy, for a task. Pure. */
final class ProxyVariables {
    private static final List<String> PROXIES = List.of("http_proxy", "https_proxy");
    private static final String DIRECT = "no_proxy";
    private static final Pattern ON_LOOPBACK = Pattern.compile("(\\w+://)?(localhost|127[0-9.]+|\\[::1])([:/].*)?");
    private static final Pattern HOST = Pattern.compile("://([^/:\\[]+)");

    private ProxyVariables() {}

    /**
     * Nothing for a task that names a proxy itself. A proxy with a login is left out: whoever starts a task could read
     * it.
     *
     * @param given the task's own variables
     * @param ownNetwork whether it cannot reach the machine's loopback address
     */
    static Map<String, String> of(Map<String, String> agent, Map<String, String> given, boolean ownNetwork) {
        Map<String, String> variables = new LinkedHashMap<>();
        if (PROXIES.stream().anyMatch(name -> find(given, name).isPresent())) {
            return variables;
        }
        for (String name : PROXIES) {
            find(agent, name)
                    .filter(url -> !url.isBlank() && !url.contains("@"))
                    .filter(url -> !(ownNetwork && ON_LOOPBACK.matcher(url).matches()))
                    .ifPresent(url -> put(variables, name, url));
        }
        if (!variables.isEmpty() && find(given, DIRECT).isEmpty()) {
            put(variables, DIRECT, direct(agent, given));
        }
        return variables;
    }

    private static String direct(Map<String, String> agent, Map<String, String> given) {
        Set<String> hosts = new LinkedHashSet<>();
        find(agent, DIRECT).ifPresent(list -> hosts.addAll(List.of(list.split("[,\\s]+", -1))));
        hosts.addAll(ClusterDomains.NO_PROXY);
        hosts.add(given.getOrDefault("HOST", ""));
        HOST.matcher(given.getOrDefault("SLIPWAY_URL", "")).results().forEach(url -> hosts.add(url.group(1)));
        hosts.remove("");
        return hosts.contains("*") ? "*" : String.join(",", hosts);
    }

    private static Optional<String> find(Map<String, String> variables, String name) {
        return Optional.ofNullable(variables.getOrDefault(name, variables.get(name.toUpperCase(Locale.ROOT))));
    }

    private static void put(Map<String, String> variables, String name, String value) {
        variables.put(name, value);
        variables.put(name.toUpperCase(Locale.ROOT), value);
    }
}
