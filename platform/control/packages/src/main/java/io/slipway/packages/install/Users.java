package io.slipway.packages.install;

import com.fasterxml.jackson.databind.JsonNode;
import io.slipway.json.Json;
import io.slipway.packages.options.Dependency;
import io.slipway.packages.render.PackageLabels;
import io.slipway.runtime.text.DnsLabels;
import io.slipway.runtime.text.ShortNames;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the apps and pods whose definitions refer to the apps at a path. Pure. */
final class Users {
    private static final List<String> TEXTS = List.of("cmd", "args", "env", "environment", "containers");

    private Users() {}

    /**
     * Their ids, or those of their packages.
     *
     * @param all definitions of apps and pods
     */
    static List<String> of(String path, List<JsonNode> all) {
        List<JsonNode> servers =
                all.stream().filter(one -> isWithin(id(one), path)).toList();
        if (servers.isEmpty()) {
            return List.of();
        }
        Pattern hosts = Pattern.compile(
                "(?<![\\w-])" + anyOf(servers.stream().flatMap(Users::hosts).toList()));
        List<String> own = servers.stream()
                .filter(one -> id(one).equals(path))
                .flatMap(one -> ShortNames.of(
                        path, one.path("labels").path(ShortNames.LABEL).textValue())
                        .stream())
                .toList();
        Pattern shortNames = Pattern.compile("(^|//|[@=, ])" + anyOf(own) + "($|[:/, ])");
        return all.stream()
                .filter(one -> !isWithin(id(one), path))
                .filter(one -> declared(one).anyMatch(id -> isWithin(id, path))
                        || mentions(one, hosts)
                        || (!own.isEmpty()
                                && ShortNames.groupOf(path).equals(ShortNames.groupOf(id(one)))
                                && mentions(one, shortNames)))
                .map(one -> one.path("labels").path(PackageLabels.GROUP).asText(id(one)))
                .distinct()
                .sorted()
                .toList();
    }

    static boolean isWithin(String id, String path) {
        return (id + "/").startsWith(path + "/");
    }

    /** The paths of its dependencies, of the apps in the options of its package, and of its secrets. */
    private static Stream<String> declared(JsonNode user) {
        JsonNode labels = user.path("labels");
        JsonNode options = PackageLabels.options(labels).orElseGet(Json::object);
        Stream<String> packages = PackageLabels.definition(labels).stream()
                .flatMap(definition -> Dependency.in(definition.path("config")).stream())
                .filter(needed -> needed.isInCluster(options))
                .map(needed -> needed.app(options));
        return Stream.of(
                        packages,
                        texts(user.path("dependencies")),
                        user.path("secrets").findValuesAsText("source").stream(),
                        Stream.of(labels.path("SLIPWAY_NEEDS_APPS").asText().split(",")))
                .flatMap(some -> some)
                .map(id -> "/" + id.strip().replaceFirst("^/", ""));
    }

    /** The parts by which its names in DNS differ from those of others. */
    private static Stream<String> hosts(JsonNode server) {
        String domain = DnsLabels.label(id(server), DnsLabels.MAX);
        String reversed =
                String.join(".", List.of(id(server).substring(1).split("/")).reversed());
        Stream<String> virtual = server.findValues("labels").stream()
                .flatMap(JsonNode::propertyStream)
                .filter(label -> label.getKey().startsWith("VIP_")
                        && label.getValue().asText().startsWith("/"))
                .map(label -> DnsLabels.dotted(label.getValue().asText().replaceFirst(":[0-9]+$", "")) + ".marathon");
        return Stream.concat(Stream.of(domain + ".l4lb", domain + ".autoip", reversed + ".marathon"), virtual);
    }

    private static boolean mentions(JsonNode user, Pattern names) {
        return TEXTS.stream().flatMap(field -> texts(user.path(field))).anyMatch(names.asPredicate());
    }

    private static String anyOf(List<String> names) {
        return names.stream().map(Pattern::quote).collect(Collectors.joining("|", "(", ")"));
    }

    private static Stream<String> texts(JsonNode json) {
        return json.isTextual() ? Stream.of(json.asText()) : json.valueStream().flatMap(Users::texts);
    }

    private static String id(JsonNode definition) {
        return definition.path("id").asText();
    }
}
