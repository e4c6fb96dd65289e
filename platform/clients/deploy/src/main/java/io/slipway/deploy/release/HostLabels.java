package io.slipway.deploy.release;

import io.slipway.client.App;
import io.slipway.client.json.Json;
import io.slipway.definitions.DeployException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Takes hosts out of the definitions of the apps that have them. Pure.
 *
 * @param claims each a host with its path, if it has one
 */
record HostLabels(Set<String> claims) {
    private static final Pattern HOSTS = Pattern.compile("(HAPROXY_[0-9]+_)VHOST");

    /** The definitions of those of these apps and pods that give up a host. */
    List<Json> removedFrom(List<Json> definitions) {
        List<Json> changed = new ArrayList<>();
        for (Json definition : definitions) {
            App app = new App(definition);
            Map<String, String> labels = new LinkedHashMap<>(app.labels());
            app.labels().keySet().stream()
                    .map(HOSTS::matcher)
                    .filter(Matcher::matches)
                    .forEach(port -> giveUp(app.id(), port.group(1), labels));
            if (!labels.equals(app.labels())) {
                Map<String, Json> written = new LinkedHashMap<>();
                labels.forEach((name, value) -> written.put(name, Json.of(value)));
                changed.add(definition.with("labels", Json.object(written)));
            }
        }
        return changed;
    }

    /** @param port the beginning of the names of its labels */
    private void giveUp(String id, String port, Map<String, String> labels) {
        boolean passesTls = labels.getOrDefault(port + "TLS_PASSTHROUGH", "").matches("(?i)true|t|yes|y");
        List<String> paths = words(labels.getOrDefault(port + "PATH", "/"));
        List<String> hosts = words(labels.getOrDefault(port + "VHOST", ""));
        List<String> kept = new ArrayList<>();
        for (String host : hosts) {
            String name = host.toLowerCase(Locale.ROOT);
            List<String> own = passesTls
                    ? List.of("tls://" + name)
                    : paths.stream()
                            .map(path -> name + (path.equals("/") ? "" : path))
                            .toList();
            if (own.stream().noneMatch(claims::contains)) {
                kept.add(host);
            } else if (!claims.containsAll(own)) {
                throw DeployException.invalid(id + " has " + String.join(", ", own)
                        + " at one port, so only all of them can move; deploy both apps in one file instead.");
            }
        }
        if (kept.isEmpty() && !hosts.isEmpty()) {
            labels.keySet().removeIf(name -> name.startsWith(port));
            if (labels.containsKey("HAPROXY_GROUP")) {
                labels.put(port + "ENABLED", "false"); // else edge would serve it at its service port
            }
        } else if (kept.size() < hosts.size()) {
            labels.put(port + "VHOST", String.join(",", kept));
        }
    }

    private static List<String> words(String text) {
        return Stream.of(text.strip().split("[, ]+"))
                .filter(word -> !word.isEmpty())
                .toList();
    }
}
