package io.slipway.universe.edge.haproxy;

import io.slipway.universe.edge.route.Route;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Writes the configuration of HAProxy 2.6 or later. Files are relative to its working folder. Pure. */
final class ConfigText {
    static final Duration KEEP_ALIVE = Duration.ofSeconds(15);
    static final String SOCKET = "admin.sock";
    static final String CERTIFICATES = "certificates.list";

    private static final String HEAD = """
            global
              stats socket unix@%s mode 600 level admin
              hard-stop-after 10m
              ssl-default-bind-options ssl-min-ver TLSv1.2
            defaults
              retries 3
              option redispatch 1
              option abortonclose
              option http-server-close
              option idle-close-on-response
              timeout connect 2s
              timeout client 50s
              timeout server 50s
              timeout queue 30s
              timeout http-request 15s
              timeout http-keep-alive %ds
              timeout tunnel 1h
            """.formatted(SOCKET, KEEP_ALIVE.toSeconds());

    private final StringBuilder text = new StringBuilder(HEAD);

    private ConfigText() {}

    /** @param servers the lines of a route's servers */
    static String of(Front front, List<Route> routes, Function<Route, List<String>> servers) {
        ConfigText config = new ConfigText();
        config.hosts(front, routes);
        routes.stream()
                .filter(route -> route.port() > 0)
                .collect(Collectors.groupingBy(Route::port, TreeMap::new, Collectors.toList()))
                .forEach((port, versions) -> config.port(front, port, versions));
        for (Route route : routes) {
            config.backend(front, route);
            servers.apply(route).forEach(config::line);
        }
        return config.text.toString();
    }

    private void port(Front front, int port, List<Route> versions) {
        section("frontend port:" + port);
        line("bind " + front.address() + ":" + port);
        line(versions.stream().allMatch(route -> route.options().http()) ? "mode http" : "mode tcp");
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

    private void hosts(Front front, List<Route> routes) {
        section("frontend hosts");
        line("mode http");
        line("bind " + front.address() + ":" + front.httpPort());
        if (!front.certificates().isEmpty()) {
            line("bind " + front.address() + ":" + front.httpsPort() + " ssl crt-list " + CERTIFICATES
                    + " alpn h2,http/1.1");
        }
        line("http-request set-var(txn.host) req.hdr(host),field(1,:),lower");
        if (!front.thumbprint().isEmpty()) {
            line("http-request return status 200 content-type text/plain lf-string \"%[path,field(-1,/)]."
                    + front.thumbprint() + "\" if { path_reg '^/[.]well-known/acme-challenge/[-_a-zA-Z0-9]+$' }");
        }
        Map<Route.Rule, List<Route>> rules = new TreeMap<>(
                Comparator.comparing((Route.Rule rule) -> -rule.path().length()).thenComparing(Route.Rule::toString));
        routes.forEach(route -> route.rules()
                .forEach(rule ->
                        rules.computeIfAbsent(rule, any -> new ArrayList<>()).add(route)));
        rules.forEach((rule, versions) -> divide(
                versions,
                " { var(txn.host) -m str -- " + rule.host() + " }"
                        + (rule.path().isEmpty() ? "" : " { path_beg " + rule.path() + " }")));
        line("default_backend unknown");
        section("backend unknown");
        line("mode http");
        line("http-request return status 404 content-type text/plain string \"No app has this host and path.\\n\"");
    }

    private void backend(Front front, Route route) {
        Route.Options options = route.options();
        section("backend " + route.name());
        line(mode(route));
        // These two ignore weights while servers have few connections.
        boolean inTurn = route.isDivided() && List.of("leastconn", "first").contains(options.balance());
        line("balance " + (inTurn ? "roundrobin" : options.balance()));
        line("hash-type consistent");
        // A check waits as long as its interval, so a silent server is out after 2.5 s at most.
        line("default-server check inter 800ms fastinter 100ms fall 2 rise 1" + (options.h2() ? " proto h2" : ""));
        options.networks().forEach(network -> line("acl allowed src " + network));
        if (!options.networks().isEmpty()) {
            line(options.http() ? "http-request deny unless allowed" : "tcp-request content reject unless allowed");
        }
        if (options.http()) {
            http(front, options);
        } else {
            line("no option abortonclose"); // clients of other protocols may close their side and still read
        }
    }

    private void http(Front front, Route.Options options) {

        if (options.toHttps()) {
            line("http-request redirect code 301 location https://%[var(txn.host)]"
                    + (front.httpsPort() == 443 ? "" : ":" + front.httpsPort())
                    + "%[pathq] if !{ ssl_fc } { var(txn.host) -m found }");
        }
        line("http-request set-header X-Forwarded-For %[src]");
        line("http-request set-header X-Forwarded-Port %[dst_port]");
        line("http-request set-header X-Forwarded-Proto %[ssl_fc,iif(https,http)]");
        if (!options.strip().isEmpty()) {
            line("http-request replace-path '^\\Q" + options.strip() + "\\E(?:/|$)(.*)' '/\\1'");
        }
        if (options.hsts()) {
            line("http-response set-header Strict-Transport-Security max-age=15768000 if { ssl_fc }");
        }
        if (options.sticky()) { // by the task's address, so that all instances agree
            line("cookie slipway_task insert indirect nocache httponly dynamic");
            line("dynamic-cookie-key slipway");
        }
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
