package io.slipway.universe.edge.haproxy;

import io.slipway.universe.edge.route.Route;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/** Writes the configuration of HAProxy 2.6 or later. Files are relative to its working folder. Pure. */
final class ConfigText {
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
              option http-server-close
              option idle-close-on-response
              timeout connect 2s
              timeout client 50s
              timeout server 50s
              timeout queue 30s
              timeout http-request 15s
              timeout http-keep-alive 15s
              timeout tunnel 1h
            """.formatted(SOCKET);

    private final StringBuilder text = new StringBuilder(HEAD);

    private ConfigText() {}

    /** @param servers the lines of a route's servers */
    static String of(Front front, List<Route> routes, Function<Route, List<String>> servers) {
        ConfigText config = new ConfigText();
        config.hosts(front, routes);
        for (Route route : routes) {
            if (route.port() > 0) {
                config.section("frontend port:" + route.port());
                config.line("bind " + front.address() + ":" + route.port());
                config.line(mode(route));
                config.line("default_backend " + route.name());
            }
            config.backend(front, route);
            servers.apply(route).forEach(config::line);
        }
        return config.text.toString();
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
        routes.stream()
                .flatMap(route -> route.rules().stream().map(rule -> Map.entry(rule, route.name())))
                .sorted(Comparator.comparing(rule -> -rule.getKey().path().length()))
                .forEach(rule -> line("use_backend " + rule.getValue() + " if { var(txn.host) -m str -- "
                        + rule.getKey().host() + " }"
                        + (rule.getKey().path().isEmpty()
                                ? ""
                                : " { path_beg " + rule.getKey().path() + " }")));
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
        line("default-server check inter 2s fall 3 rise 1" + (options.h2() ? " proto h2" : ""));
        options.networks().forEach(network -> line("acl allowed src " + network));
        if (!options.networks().isEmpty()) {
            line(options.http() ? "http-request deny unless allowed" : "tcp-request content reject unless allowed");
        }
        if (options.http()) {
            http(front, options);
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
