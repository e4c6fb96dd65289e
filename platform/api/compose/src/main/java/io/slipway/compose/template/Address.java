package io.slipway.compose.template;

import io.slipway.compose.group.Ids;
import io.slipway.compose.group.Target;
import io.slipway.yaml.Yaml;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * Where a template wants a service to be reached from outside, by a variable such as {@code SERVICE_URL_WEB_3000}.
 * Pure.
 *
 * @param name {@code WEB} in that example; addresses with the same name have the same host
 * @param service empty if the template only uses the name, and no service is meant by it
 * @param path how the paths of its requests begin; empty for all
 */
public record Address(String name, String service, int port, String path, Yaml at) {
    private static final Pattern VARIABLE = Pattern.compile("SERVICE_(URL|FQDN)_(\\w+?)(?:_([0-9]{1,5}))?$");

    /** Whether a variable is for an address. */
    static boolean isOne(String variable) {
        return VARIABLE.matcher(variable).matches();
    }

    /** The {@link #name} in such a variable. */
    static String nameIn(String variable) {
        return VARIABLE.matcher(variable).replaceFirst("$2");
    }

    /** Those that the services declare in their environment, and then those that they only use. */
    public static List<Address> of(Template template) {
        Map<String, Yaml> services = template.document().get("services").fields();
        int usual = template.header("port")
                .map(text -> text.replaceFirst("\\D.*", ""))
                .filter(text -> text.matches("[0-9]{1,5}"))
                .map(Integer::valueOf)
                .orElse(80);
        List<Address> declared = new ArrayList<>();
        services.forEach((service, yaml) -> Variable.environment(yaml).forEach((variable, value) -> {
            if (isOne(variable)) {
                declared.add(of(variable, service, usual, value));
            }
        }));
        // Several services repeat a declaration to get its value. A port in the name says most.
        Map<String, Address> all = new LinkedHashMap<>();
        declared.forEach(one ->
                all.merge(one.name + one.path, one, (first, later) -> later.rank() > first.rank() ? later : first));
        for (Variable used : Variable.of(template)) {
            if (isOne(used.name()) && all.values().stream().noneMatch(one -> one.name.equals(nameIn(used.name())))) {
                String service = services.keySet().stream()
                        .filter(one -> isNamed(one, nameIn(used.name())))
                        .findFirst()
                        .orElse("");
                all.put(
                        nameIn(used.name()),
                        of(used.name(), service, usual, used.at().withText("")));
            }
        }
        return List.copyOf(all.values());
    }

    private static Address of(String variable, String service, int usual, Yaml value) {
        String port = VARIABLE.matcher(variable).replaceFirst("$3");
        String path = value.text().startsWith("/") ? value.text().replaceFirst("/+$", "") : "";
        return new Address(
                nameIn(variable),
                service,
                port.isEmpty() ? usual : Integer.parseInt(port),
                path,
                value.withText(variable));
    }

    private int rank() {
        return (at.text().endsWith("_" + port) ? 2 : 0) + (isNamed(service, name) ? 1 : 0);
    }

    private static boolean isNamed(String service, String name) {
        return Ids.of(service).replace("-", "").equals(Ids.of(name).replace("-", ""));
    }

    /** The port of a host such as {@code localhost:3000}, at which {@code slipway up} serves without edge. */
    public static OptionalInt loopbackPort(String host) {
        return host.matches("localhost:[0-9]{1,5}")
                ? OptionalInt.of(Integer.parseInt(host.substring(host.indexOf(':') + 1)))
                : OptionalInt.empty();
    }

    /** Whether edge should serve a host with HTTPS. Nobody issues certificates for names of the own machine. */
    static boolean hasTls(String host) {
        return !host.matches("(.*\\.)?localhost(:.*)?");
    }

    /** The URL of a host, without a path. */
    static String origin(String host, Optional<Target.Edge> edge) {
        int usual = hasTls(host) ? 443 : 80;
        int port = edge.filter(_ -> loopbackPort(host).isEmpty())
                .map(one -> hasTls(host) ? one.httpsPort() : one.httpPort())
                .orElse(usual);
        return (hasTls(host) ? "https://" : "http://") + host + (port == usual ? "" : ":" + port);
    }
}
