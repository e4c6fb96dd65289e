package io.slipway.definitions.file;

import io.slipway.client.App;
import io.slipway.client.ClientException;
import io.slipway.client.SlipwayClient;
import io.slipway.client.json.Json;
import io.slipway.definitions.translation.Fault;
import io.slipway.definitions.translation.FieldPath;
import io.slipway.definitions.translation.Member;
import io.slipway.definitions.translation.TranslatedDefinition;
import io.slipway.runtime.words.Suggestions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Compares a definition with what a cluster has. It only reads. */
public record ClusterCheck(SlipwayClient client) {
    /** The secrets and load balancers that it names, and that are known not to exist. */
    public List<Fault> faults(TranslatedDefinition translated) {
        List<Fault> faults = new ArrayList<>();
        for (Member member : translated.members()) {
            FieldPath secrets = member.task().below("secrets");
            secrets.in(translated.json())
                    .fields()
                    .forEach((name, secret) -> secret.get("source")
                            .text()
                            .flatMap(this::checkSecret)
                            .ifPresent(text -> faults.add(fault(translated, secrets.below(name, "source"), text))));
            FieldPath labels = member.path().below("labels");
            labels.in(translated.json()).fields().forEach((name, value) -> {
                if (name.matches("HAPROXY_([0-9]+_)?GROUP")) {
                    checkGroups(value.text(""))
                            .ifPresent(text -> faults.add(fault(translated, labels.below(name), text)));
                }
            });
        }
        faults.addAll(missingCertificates(translated));
        return faults;
    }

    /** Where {@code tls} has no certificate at all. Edge itself reports one for other hosts. */
    public List<Fault> missingCertificates(TranslatedDefinition translated) {
        List<Fault> faults = new ArrayList<>();
        for (Member member : translated.members()) {
            FieldPath tls = member.path().below("tls");
            Json labels = member.path().below("labels").in(translated.json());
            if (translated.origins().containsValue(tls)
                    && tls.in(translated.written()).flag(false)) {
                List<String> groups = List.of(labels.get("HAPROXY_0_GROUP")
                        .text(labels.get("HAPROXY_GROUP").text(""))
                        .split("[, ]+"));
                edges().stream()
                        .filter(edge -> groups.contains(
                                        edge.json().at("env", "EDGE_GROUP").text(""))
                                && lacksTls(edge))
                        .forEach(edge -> faults.add(fault(
                                translated,
                                tls,
                                edge.id()
                                        + " has no certificate, so the hosts would have no HTTPS;"
                                        + " store one as a secret below "
                                        + certificates(edge) + ", or set its option tls.acme-directory")));
            }
        }
        return faults;
    }

    private List<App> edges() {
        return client.apps().withLabels("DCOS_PACKAGE_NAME==edge");
    }

    /** A trusted proxy in front of it may end TLS. */
    private boolean lacksTls(App edge) {
        return Stream.of("EDGE_ACME_DIRECTORY", "EDGE_TRUSTED_PROXIES")
                        .allMatch(name -> edge.json().at("env", name).text("").isEmpty())
                && client.secrets().list(certificates(edge)).isEmpty();
    }

    private static String certificates(App edge) {
        return edge.id().substring(1) + "/certificates";
    }

    private static Fault fault(TranslatedDefinition translated, FieldPath path, String text) {
        return new Fault(translated.origins().getOrDefault(path, path), Fault.Type.INEFFECTIVE, text);
    }

    private Optional<String> checkSecret(String path) {
        try {
            return client.secrets().describe(path).isPresent()
                    ? Optional.empty()
                    : Optional.of("you have no secret " + path
                            + "; 'slipway secret list' shows yours, 'slipway secret create' adds one");
        } catch (ClientException e) {
            if (e.status() / 100 == 4 && e.status() != 401) {
                return Optional.of("cannot look up the secret " + path + ": " + e.getMessage());
            }
            throw e;
        }
    }

    /** A developer may not see edge, and a foreign load balancer is not known. Then only a near miss counts. */
    private Optional<String> checkGroups(String groups) {
        List<String> seen = edges().stream()
                .flatMap(edge -> edge.json().at("env", "EDGE_GROUP").text().stream())
                .toList();
        List<String> known = seen.isEmpty() ? List.of("external", "internal") : seen;
        return Stream.of(groups.split("[, ]+"))
                .filter(group ->
                        !group.isEmpty() && !group.equals("*") && !known.contains(group) && !known.contains("*"))
                .filter(group ->
                        !seen.isEmpty() || Suggestions.nearest(group, known).isPresent())
                .findFirst()
                .map(group -> "no edge is known for the group '" + group + "'; expected " + String.join(" or ", known));
    }
}
