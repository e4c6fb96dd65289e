package io.slipway.universe.edge.route;

import io.slipway.runtime.text.IpNetworks;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Marathon-LB's labels of one port. Methods throw {@link IllegalArgumentException} with the label and what it expects.
 */
record PortLabels(App app, int index) {
    private static final int PORT_MAX = 65_535;
    private static final int RULES_MAX = 1000;
    private static final Pattern OF_PORT = Pattern.compile("HAPROXY_(0|[1-9][0-9]{0,3})_(.+)");
    private static final Set<String> KNOWN = Set.of(
            "GROUP",
            "ENABLED",
            "VHOST",
            "PATH",
            "PORT",
            "MODE",
            "BALANCE",
            "STICKY",
            "REDIRECT_TO_HTTPS",
            "USE_HSTS",
            "BACKEND_NETWORK_ALLOWED_ACL",
            "LOGIN",
            "HTTP_BACKEND_PROXYPASS_PATH",
            "BACKEND_PROTOCOL",
            "BACKEND_TLS",
            "BACKEND_TLS_NAME",
            "SERVER_TIMEOUT",
            "TUNNEL_TIMEOUT",
            "TLS_PASSTHROUGH",
            "BACKEND_WEIGHT");
    private static final Pattern HOST = Pattern.compile("(?=.{1,253}$)[a-zA-Z0-9_-]{1,63}(\\.[a-zA-Z0-9_-]{1,63})*");
    private static final Pattern HOSTS = Pattern.compile("(\\*\\.)?" + HOST.pattern());
    private static final Pattern PATH = Pattern.compile("/[A-Za-z0-9._~/@:+=-]{0,200}");

    /** An unknown label may be one that protects the app, so it is not ignored. */
    static void checkNames(App app) {
        for (String name : app.labels().keySet()) {
            Matcher parts = OF_PORT.matcher(name);
            if (Set.of("HAPROXY_GROUP", "HAPROXY_APP_ID").contains(name) || name.startsWith("HAPROXY_DEPLOYMENT_")) {
                continue;
            }
            if (!parts.matches() || !KNOWN.contains(parts.group(2))) {
                throw new IllegalArgumentException("the label " + name + " is not supported; remove it");
            }
            if (Integer.parseInt(parts.group(1)) >= app.servicePorts().size()) {
                throw new IllegalArgumentException(
                        name + " is for a port that the app does not have; they count from 0");
            }
        }
    }

    /** @param group of this load balancer; {@code *} for all */
    boolean isFor(String group) {
        List<String> groups =
                words(app.labels().getOrDefault(name("GROUP"), app.labels().getOrDefault("HAPROXY_GROUP", "")));
        return groups.contains(group) || groups.contains("*") || (group.equals("*") && !groups.isEmpty());
    }

    boolean isEnabled() {
        return flag("ENABLED", true);
    }

    /**
     * Without servers.
     *
     * @param verifies whether the load balancer knows an authority for tasks
     */
    Route route(boolean verifies, Grants grants) {
        List<String> hosts = list("VHOST", HOSTS, "names such as shop.example.com or *.example.com");
        List<String> paths = list("PATH", PATH, "paths such as /api");
        check("PATH", paths.isEmpty() || !hosts.isEmpty(), name("VHOST") + " too");
        check(
                "VHOST",
                hosts.size() * Math.max(1, paths.size()) <= RULES_MAX,
                "at most " + RULES_MAX + " pairs of host and path");
        boolean passes = passesTls(hosts);
        List<Route.Rule> rules = hosts.stream()
                .flatMap(host -> (paths.isEmpty() ? Stream.of("") : paths.stream())
                        .map(path ->
                                new Route.Rule(host.toLowerCase(Locale.ROOT), path.equals("/") ? "" : path, passes)))
                .distinct()
                .toList();
        one("BACKEND_WEIGHT", "-?[0-9]{1,9}", "0", "a whole number");
        int port = Integer.parseInt(
                one("PORT", "[0-9]{1,5}", app.servicePorts().get(index).toString(), "a port"));
        check("PORT", port <= PORT_MAX, "a port");
        Route.Options options = options(hosts, passes, grants);
        check(
                "BACKEND_TLS",
                verifies || options.tls().filter(Route.Tls::verified).isEmpty(),
                "unverified, or that edge has the option tls.task-ca");
        // Versions with other labels get other backends, and a backend never changes its meaning.
        UUID meaning = UUID.nameUUIDFromBytes((port + " " + rules + options).getBytes(StandardCharsets.UTF_8));
        return new Route(
                backendName() + ":" + Long.toHexString(meaning.getMostSignificantBits()),
                app.service(),
                port,
                rules,
                options,
                List.of());
    }

    /** Ids have no underscores, so no two apps get the same. */
    String backendName() {
        String service = app.service();
        String own = service.equals(app.id())
                ? service.substring(1).replace('/', '_')
                : "group:" + UUID.nameUUIDFromBytes(service.getBytes(StandardCharsets.UTF_8));
        return own + ":" + index;
    }

    /** Edge does not see the requests of such a port, so labels about them would have no effect. */
    private boolean passesTls(List<String> hosts) {
        if (!flag("TLS_PASSTHROUGH", false)) {
            return false;
        }
        check("TLS_PASSTHROUGH", !hosts.isEmpty(), name("VHOST") + " too");
        for (String label : List.of(
                "PATH",
                "LOGIN",
                "STICKY",
                "REDIRECT_TO_HTTPS",
                "USE_HSTS",
                "HTTP_BACKEND_PROXYPASS_PATH",
                "BACKEND_PROTOCOL",
                "BACKEND_TLS")) {
            one(label, "false", "", "no such label beside " + name("TLS_PASSTHROUGH"));
        }
        one("MODE", "tcp", "", "tcp beside " + name("TLS_PASSTHROUGH"));
        return true;
    }

    private Route.Options options(List<String> hosts, boolean passes, Grants grants) {
        Optional<Route.Login> login =
                Optional.ofNullable(app.labels().get(name("LOGIN"))).map(secret -> grants.login(app, secret));
        boolean h2 = one("BACKEND_PROTOCOL", "h1|h2", "h1", "h1 or h2").equals("h2");
        String usual = h2 || login.isPresent() || app.httpPorts().contains(index) ? "http" : "tcp";
        boolean http = !passes && (one("MODE", "http|tcp", usual, "http or tcp").equals("http") || !hosts.isEmpty());
        Route.Options options = new Route.Options(
                http,
                h2,
                one(
                        "BALANCE",
                        "roundrobin|leastconn|random|first|source",
                        "roundrobin",
                        "roundrobin, leastconn, random, first or source"),
                flag("STICKY", false),
                flag("REDIRECT_TO_HTTPS", false),
                flag("USE_HSTS", false),
                networks(),
                one("HTTP_BACKEND_PROXYPASS_PATH", PATH.pattern(), "", "a path such as /api")
                        .replaceAll("/+$", ""),
                seconds("SERVER_TIMEOUT"),
                seconds("TUNNEL_TIMEOUT"),
                tls(hosts),
                login);
        check(
                "MODE",
                http
                        || !(h2
                                || login.isPresent()
                                || options.sticky()
                                || !options.strip().isEmpty()),
                "http, for the other labels of this port");
        return options;
    }

    private List<String> networks() {
        String label = "BACKEND_NETWORK_ALLOWED_ACL";
        List<String> written = words(app.labels().getOrDefault(name(label), ""));
        List<String> networks = written.stream()
                .flatMap(word -> IpNetworks.plain(word).stream())
                .toList();
        check(label, networks.size() == written.size(), "networks such as 10.0.0.0/8 or 2001:db8::/32");
        return networks;
    }

    private Optional<Duration> seconds(String label) {
        return Optional.of(one(label, "[1-9][0-9]{0,5}", "", "seconds from 1 to 999999"))
                .filter(text -> !text.isEmpty())
                .map(text -> Duration.ofSeconds(Long.parseLong(text)));
    }

    private Optional<Route.Tls> tls(List<String> hosts) {
        String mode = one("BACKEND_TLS", "true|false|unverified", "false", "true, false or unverified");
        String first =
                hosts.stream().filter(HOST.asMatchPredicate()).findFirst().orElse("");
        String expected = "the name in the certificate of the tasks";
        String name = one("BACKEND_TLS_NAME", HOST.pattern(), first, expected);
        check("BACKEND_TLS_NAME", !mode.equals("true") || !name.isEmpty(), expected);
        check(
                "BACKEND_TLS_NAME",
                !app.labels().containsKey(name("BACKEND_TLS_NAME"))
                        || app.labels().containsKey(name("BACKEND_TLS")),
                name("BACKEND_TLS") + " too");
        return mode.equals("false") ? Optional.empty() : Optional.of(new Route.Tls(mode.equals("true"), name));
    }

    private String name(String label) {
        return "HAPROXY_" + index + "_" + label;
    }

    private String one(String label, String form, String otherwise, String expected) {
        String value = app.labels().get(name(label));
        check(label, value == null || value.matches(form), expected);
        return value == null ? otherwise : value;
    }

    private boolean flag(String label, boolean otherwise) {
        return one(label, "(?i)true|t|yes|y|false|f|no|n", String.valueOf(otherwise), "true or false")
                .matches("(?i)[ty].*");
    }

    private List<String> list(String label, Pattern form, String expected) {
        List<String> words = words(app.labels().getOrDefault(name(label), ""));
        check(label, words.stream().allMatch(form.asMatchPredicate()), expected);
        return words;
    }

    private static List<String> words(String text) {
        return Stream.of(text.split("[, ]", -1)).filter(word -> !word.isEmpty()).toList();
    }

    private void check(String label, boolean holds, String expected) {
        if (!holds) {
            throw new IllegalArgumentException(
                    name(label) + " is '" + app.labels().getOrDefault(name(label), "") + "': expected " + expected);
        }
    }
}
