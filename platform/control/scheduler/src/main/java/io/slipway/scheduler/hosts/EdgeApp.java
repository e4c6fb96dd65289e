package io.slipway.scheduler.hosts;

import io.slipway.endpoints.Proxies;
import io.slipway.marathonapi.AppDefinition;
import io.slipway.marathonapi.EnvValue;
import java.util.List;

/** An installation of edge, with the reports of its instances. Its settings are the variables of its definition. */
record EdgeApp(AppDefinition app, List<Proxies.EdgeReport> reports) {
    static final String GROUP = "EDGE_GROUP";

    private String setting(String name, String otherwise) {
        return app.env().get(name) instanceof EnvValue.Text text
                        && !text.value().isEmpty()
                ? text.value()
                : otherwise;
    }

    String group() {
        return setting(GROUP, "external");
    }

    boolean serves(HostRoute route) {
        return route.groups().contains(group())
                || route.groups().contains("*")
                || (group().equals("*") && !route.groups().isEmpty());
    }

    boolean denies(HostRoute route) {
        return reports.stream().anyMatch(route::isDeniedBy);
    }

    private boolean isOnLoopback() {
        return reports.stream()
                .allMatch(report -> setting("EDGE_ADDRESS", report.host()).matches("localhost|127(\\.[0-9]+){3}|::1"));
    }

    /** Behind another proxy, clients do not use the ports at which edge listens. */
    String url(HostRoute route) {
        boolean proxied = !setting("EDGE_TRUSTED_PROXIES", "").isEmpty();
        boolean https = route.toHttps() || (route.hasLogin() && (proxied || !isOnLoopback()));
        String usual = https ? "443" : "80";
        String port = https
                ? setting(proxied ? "EDGE_PROXY_HTTPS_PORT" : "EDGE_HTTPS_PORT", usual)
                : proxied ? usual : setting("EDGE_HTTP_PORT", usual);
        return (https ? "https://" : "http://")
                + route.host()
                + (port.equals(usual) ? "" : ":" + port)
                + (route.path().isEmpty() ? "/" : route.path());
    }
}
