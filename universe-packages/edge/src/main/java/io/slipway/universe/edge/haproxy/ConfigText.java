package io.slipway.universe.edge.haproxy;

import io.slipway.universe.edge.route.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes the configuration of HAProxy 2.6 or later. Files are relative to its working folder. Pure. */
final class ConfigText {
    static final String TASK_AUTHORITY = "tasks.crt";
    static final String SOCKET = "admin.sock";
    static final String CERTIFICATES = "certificates.list";

    /**
     * The variable with HAProxy's folder. Its sockets have absolute paths, because a successor takes over each socket
     * that has the same address as one of its own.
     */
    static final String FOLDER = "EDGE_FOLDER";

    /** Lets a successor take over the listening sockets, with the connections that wait in them. */
    private static final String EXPOSED = "expose-fd listeners";

    /** Below its folder: all that a worker sees if edge runs as root. */
    static final String JAIL = "jail";

    private static final int NOBODY = 65_534;
    private static final String OWN_TLS = JAIL + "/https.sock";
    private static final String IS_PASSED = "{ var(txn.passed) -m found }";

    private static final String IS_UNCERTIFIED = "{ var(txn.uncertified) -m found }";

    private static final String HEAD = """
            global
              stats socket %s mode 600 level admin %s
              hard-stop-after 10m
              ssl-default-bind-options ssl-min-ver TLSv1.2
            defaults
              retries 3
              option redispatch 1
              option abortonclose
              option idle-close-on-response
              timeout queue 30s
              timeout http-request 15s
            """.formatted(socket(SOCKET), EXPOSED);

    private final StringBuilder text = new StringBuilder(HEAD);

    private ConfigText() {}

    /** @param servers the lines of a route's servers */
    static String of(Front front, List<Route> routes, Function<Route, List<String>> servers) {
        ConfigText config = new ConfigText();
        config.timeouts(front.settings().timeouts());
        config.line(front.settings().reuses() ? "http-reuse safe" : "option http-server-close");
        if (front.settings().floats()) {
            config.section("global");
            List.of("uid " + NOBODY, "gid " + NOBODY, "chroot " + JAIL).forEach(config::line);
        }
        config.hosts(front, routes);
        routes.stream()
                .filter(route -> route.port() > 0)
                .collect(Collectors.groupingBy(Route::port, TreeMap::new, Collectors.toList()))
                .forEach((port, versions) -> config.port(front, port, versions));
        for (Route route : routes) {
            config.backend(front, route, routes);
            servers.apply(route).forEach(config::line);
        }
        return config.text.toString();
    }

    private static String socket(String path) {
        return "\"unix@${" + FOLDER + "}/" + path + "\"";
    }

    private void timeouts(Settings.Timeouts timeouts) {
        timeout("connect", timeouts.connect());
        timeout("client", timeouts.client());
        timeout("server", timeouts.server());
        timeout("http-keep-alive", timeouts.keepAlive());
        timeout("tunnel", timeouts.tunnel());
    }

    private void timeout(String name, Duration time) {
        line("timeout " + name + " " + time.toSeconds() + "s");
    }

    private void frontend(String name, Front front, int port, boolean http) {
        section("frontend " + name);
        front.binds(port).forEach(bind -> line("bind " + bind));
        line(http ? "mode http" : "mode tcp");
        ClientRules.of(front.settings().proxies(), http).forEach(this::line);
        if (front.settings().accessLog()) {
            AccessLog.rules(http).forEach(this::line);
        }
    }

    private void port(Front front, int port, List<Route> versions) {
        frontend(
                "port:" + port,
                front,
                port,
                versions.stream().allMatch(route -> route.options().http()));
        divide(versions, "");
    }

    /** Divides the requests that meet a condition by the weights of the versions, as far as their tasks answer. */
    private void divide(List<Route> versions, String condition) {
        if (versions.size() > 1) {
            boolean byClient = versions.stream()
                    .map(Route::options)
                    .anyMatch(options -> options.sticky() || options.balance().equals("source"));
            int rest = versions.stream().mapToInt(Route::weight).sum();
            for (Route route : versions) {
                if (route.weight() > 0) {
                    String draw = byClient ? "src,crc32(1),mod(" + rest + ")" : "rand(" + rest + ")";
                    use(route, condition + isUp(route) + " { " + draw + " -m int lt " + route.weight() + " }");
                    rest -= route.weight();
                }
            }
            versions.forEach(route -> use(route, condition + isUp(route)));
        }
        use(versions.get(0), condition);
    }

    private static String isUp(Route route) {
        return " { nbsrv(" + route.name() + ") gt 0 }";
    }

    private void use(Route route, String condition) {
        line(
                condition.isEmpty()
                        ? "default_backend " + route.name()
                        : "use_backend " + route.name() + " if" + condition);
    }

    private static Map<Route.Rule, List<Route>> byRule(List<Route> routes) {
        Map<Route.Rule, List<Route>> rules = new TreeMap<>(
                Comparator.comparingInt((Route.Rule rule) -> -rule.path().length())
                        .thenComparing(Route.Rule::toString));
        routes.forEach(route -> route.rules()
                .forEach(rule ->
                        rules.computeIfAbsent(rule, any -> new ArrayList<>()).add(route)));
        return rules;
    }

    /** Takes the port for HTTPS, and chooses by the name in a client's first message. Edge ends TLS for other names. */
    private void passthrough(Front front, Map<Route.Rule, List<Route>> rules) {
        frontend("tls", front, front.httpsPort(), false);
        line("tcp-request inspect-delay 15s");
        line("tcp-request content reject unless { req.ssl_hello_type 1 }");
        line("tcp-request content set-var(txn.host) req.ssl_sni,lower");
        wildcards("tcp-request content", rules.keySet());
        rules.forEach((rule, versions) -> {
            if (rule.passesTls()) {
                divide(versions, isHost(rule));
            }
        });
        if (!front.certificates().isEmpty()) {
            line("default_backend own-tls");
            section("backend own-tls");
            line("mode tcp");
            line("no option abortonclose");
            line("timeout tunnel 24d"); // the limits of the routes apply behind it
            line("tcp-request content set-log-level silent");
            line("server hosts unix@" + (front.settings().floats() ? OWN_TLS.substring(JAIL.length()) : OWN_TLS)
                    + " send-proxy-v2");
        }
    }

    private void hosts(Front front, List<Route> routes) {
        Map<Route.Rule, List<Route>> rules = byRule(routes);
        List<Route.Rule> passed =
                rules.keySet().stream().filter(Route.Rule::passesTls).toList();
        if (!passed.isEmpty()) {
            passthrough(front, rules);
        }
        frontend("hosts", front, front.httpPort(), true);
        if (!front.certificates().isEmpty()) {
            (passed.isEmpty() ? front.binds(front.httpsPort()) : List.of(socket(OWN_TLS) + " mode 666 accept-proxy"))
                    .forEach(bind -> line("bind " + bind + " ssl crt-list " + CERTIFICATES + " alpn h2,http/1.1"));
        }
        line("http-request set-var(txn.host) req.hdr(host),field(1,:),lower");
        wildcards("http-request", rules.keySet());
        passed.forEach(rule -> line("http-request set-var(txn.passed) bool(true) if" + isHost(rule)));
        if (!passed.isEmpty()) { // a browser may reuse the connection of another host with the same certificate
            line("http-request return status 421 if { ssl_fc } " + IS_PASSED);
        }
        if (!front.thumbprint().isEmpty()) {
            line("http-request return status 200 content-type text/plain lf-string \"%[path,field(-1,/)]."
                    + front.thumbprint() + "\" if { path_reg '^/[.]well-known/acme-challenge/[-_a-zA-Z0-9]+$' } !"
                    + IS_PASSED);
        }
        passed.forEach(rules::remove);
        rules.forEach((rule, versions) ->
                divide(versions, isHost(rule) + (rule.path().isEmpty() ? "" : " { path_beg " + rule.path() + " }")));
        line("default_backend unknown");
        section("backend unknown");
        line("mode http");
        line("acl probe path /_haproxy_health_check");
        line("http-request set-log-level silent if probe");
        line("http-request return status 200 content-type text/plain string \"OK\\n\" if probe");
        line("http-request return status 404 content-type text/plain string \"No app has this host and path.\\n\"");
    }

    /** A host that a route names gets nothing from a wildcard, whatever the path: that may be another team's. */
    private void wildcards(String phase, Set<Route.Rule> rules) {
        Set<String> domains = rules.stream()
                .filter(Route.Rule::isWildcard)
                .map(Route.Rule::domain)
                .collect(Collectors.toSet());
        if (!domains.isEmpty()) {
            line(phase + " set-var(txn.domain) var(txn.host),field(2,.,0)");
        }
        rules.stream()
                .filter(rule -> !rule.isWildcard() && domains.contains(rule.domain()))
                .map(ConfigText::isHost)
                .distinct()
                .forEach(named -> line(phase + " unset-var(txn.domain) if" + named));
    }

    private static String isHost(Route.Rule rule) {
        return rule.isWildcard()
                ? " { var(txn.domain) -m str -- " + rule.domain() + " }"
                : " { var(txn.host) -m str -- " + rule.host() + " }";
    }

    private static String tls(Route.Tls tls, boolean h2) {
        return " ssl inter 2s" // its checks include a handshake
                + (h2 ? " alpn h2 check-alpn h2" : "")
                + (tls.name().isEmpty() ? "" : " sni str(" + tls.name() + ") check-sni " + tls.name())
                + (tls.verified()
                        ? " verify required ca-file " + TASK_AUTHORITY + " verifyhost " + tls.name()
                        : " verify none");
    }

    private void backend(Front front, Route route, List<Route> all) {
        Route.Options options = route.options();
        section("backend " + route.name());
        line(mode(route));
        // These two ignore weights while servers have few connections.
        boolean inTurn = route.isDivided() && List.of("leastconn", "first").contains(options.balance());
        line("balance " + (inTurn ? "roundrobin" : options.balance()));
        line("hash-type consistent");
        // A check waits as long as its interval, so a silent server is out after 2.5 s at most.
        line("default-server check inter 800ms fastinter 100ms fall 2 rise 1"
                + " pool-purge-delay 250ms" // so that no task closes an idle connection just as a request goes out
                + (options.h2() ? " proto h2" : "")
                + options.tls().map(tls -> tls(tls, options.h2())).orElse(""));
        options.serverTimeout().ifPresent(time -> timeout("server", time));
        options.tunnelTimeout().ifPresent(time -> timeout("tunnel", time));
        options.networks().forEach(network -> line("acl allowed src " + network));
        if (!options.networks().isEmpty()) {
            line(options.http() ? "http-request deny unless allowed" : "tcp-request content reject unless allowed");
        }
        if (options.http()) {
            http(front, options, front.uncertified(route, all));
        } else {
            line("no option abortonclose"); // clients of other protocols may close their side and still read
        }
    }

    /** Marks the requests for hosts without a certificate. A wildcard may have hosts with their own. */
    private void uncertified(Front front, Route.Rule rule) {
        line("http-request set-var(txn.uncertified) bool(true) if" + isHost(rule));
        front.certified().stream()
                .filter(name -> rule.isWildcard() && name.matches("[-a-z0-9_]+[.]" + Pattern.quote(rule.domain())))
                .sorted()
                .forEach(name ->
                        line("http-request unset-var(txn.uncertified) if" + isHost(new Route.Rule(name, "", false))));
    }

    private void http(Front front, Route.Options options, List<Route.Rule> uncertified) {
        line("acl secure var(txn.proto) -m str https");
        uncertified.forEach(rule -> uncertified(front, rule));
        if (!uncertified.isEmpty() && options.login().isPresent()) {
            line("http-request return status 503 content-type text/plain string \"This host needs a login, and has no"
                    + " certificate for HTTPS yet.\\n\" if !secure " + IS_UNCERTIFIED);
        }
        if (front.wantsHttps(options)) {
            line("http-request redirect code 301 location https://%[var(txn.host)]"
                    + (front.publicHttpsPort() == 443 ? "" : ":" + front.publicHttpsPort())
                    + "%[pathq] if !secure { var(txn.host) -m found }"
                    + (uncertified.isEmpty() ? "" : " !" + IS_UNCERTIFIED));
        }
        if (options.login().isPresent() && !front.settings().local()) { // at a service port
            line("http-request return status 403 content-type text/plain string \"This app needs a login, and so"
                    + " HTTPS. Use its host name.\\n\" if !secure");
        }
        options.login().ifPresent(this::login);
        line("http-request set-header X-Forwarded-For %[src]");
        line("http-request set-header X-Forwarded-Port %[dst_port]");
        line("http-request set-header X-Forwarded-Port %[var(txn.port)] if { var(txn.port) -m found }");
        line("http-request set-header X-Forwarded-Proto %[var(txn.proto,http)]");
        if (!options.strip().isEmpty()) {
            line("http-request replace-path '^\\Q" + options.strip() + "\\E(?:/|$)(.*)' '/\\1'");
        }
        if (options.hsts()) {
            line("http-response set-header Strict-Transport-Security max-age=15768000 if secure");
        }
        if (options.sticky()) { // by the task's address, so that all instances agree
            line("cookie slipway_task insert indirect nocache httponly dynamic");
            line("dynamic-cookie-key slipway");
        }
    }

    /** Digests cost a request next to nothing, unlike crypt(3). Tasks never get the password. */
    private void login(Route.Login login) {
        String digest = ",sha2(256),hex -m str -i ";
        line("http-request set-var(txn.password) http_auth_pass");
        login.pairs().forEach(pair -> line("acl known http_auth_user,concat(:,txn.password)" + digest + pair));
        login.passwords().forEach(password -> line("acl known http_auth_pass" + digest + password));
        line("http-request auth realm restricted unless known");
        line("http-request del-header Authorization");
    }

    private static String mode(Route route) {
        return route.options().http() ? "mode http" : "mode tcp";
    }

    private void section(String head) {
        text.append(head).append('\n');
    }

    private void line(String line) {
        text.append("  ").append(line).append('\n');
    }
}
